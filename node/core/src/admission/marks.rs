//! The watermarks of a node's disk and memory.
//!
//! Above the *high* watermark, the largest accounts are throttled until usage falls to the *low*
//! one. The gap keeps throttling from switching on and off all the time. Above the *hard*
//! watermark, nothing may grow. The space beyond it is for receives and deletes, which free space.

use raft::env::{DiskSpace, Env};

/// The operator's settings for how full a node may become.
#[derive(Clone, Copy, Debug)]
pub struct WatermarkConfig {
    /// Throttling of the largest resources starts at this file system usage, in percent.
    pub disk_high_percent: u64,
    /// Throttling ends at this file system usage, in percent.
    pub disk_low_percent: u64,
    /// The bytes that bulk data, such as video, may take. Defaults to half of the file system.
    pub bulk_disk_bytes: Option<u64>,
    /// The process's memory limit. Defaults to that of the cgroup or the machine.
    pub memory_limit_bytes: Option<u64>,
}

impl Default for WatermarkConfig {
    fn default() -> WatermarkConfig {
        WatermarkConfig {
            disk_high_percent: 90,
            disk_low_percent: 85,
            bulk_disk_bytes: None,
            memory_limit_bytes: None,
        }
    }
}

/// A busy node takes about this much with no data: its tables, the log's buffers and its threads.
const PROCESS_BYTES: u64 = 80 << 20;
/// Memory watermarks for stored data, in percent of the memory for data. The memory above the hard
/// watermark is for requests, replies, the log's cache and allocator overhead.
const MEMORY_HIGH_PERCENT: u64 = 60;
const MEMORY_LOW_PERCENT: u64 = 50;
const MEMORY_HARD_PERCENT: u64 = 70;

/// Log segments that must fit on the disk above the high watermark, because receives and deletes
/// are logged too.
const RESERVED_SEGMENTS: u64 = 4;

/// This much free space is always enough, regardless of the percentages. A tenth of a large disk
/// would be excessive.
const FREE_BYTES_ENOUGH: u64 = 8 << 30;

/// Watermarks, in bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WatermarkBytes {
    /// Above this, no resource may grow.
    pub(super) hard: u64,
    /// Above this, the largest resources may not grow.
    pub(super) high: u64,
    /// Throttling ends here.
    pub(super) low: u64,
}

impl WatermarkConfig {
    /// The process's memory limit in bytes, if it is known.
    pub fn memory_limit(&self, env: &Env) -> Option<u64> {
        self.memory_limit_bytes.or_else(|| env.host.memory_limit())
    }

    /// The watermarks of a disk, in used bytes.
    pub(super) fn disk(&self, space: DiskSpace, segment_bytes: u64) -> WatermarkBytes {
        let total = space.total_bytes;
        // On a tiny disk, cap the reserve at half of the disk.
        let reserved = (RESERVED_SEGMENTS * segment_bytes).min(total / 2);
        let percent = |percent: u64| total / 100 * percent;
        let high = percent(self.disk_high_percent)
            .max(total.saturating_sub(FREE_BYTES_ENOUGH))
            .min(total - reserved);
        let gap = percent(self.disk_high_percent.saturating_sub(self.disk_low_percent));
        let gap = gap.min(FREE_BYTES_ENOUGH / 2);
        WatermarkBytes {
            // The upper half of the reserve is for receives, deletes and the checkpoints that free
            // space.
            hard: high.midpoint(total),
            high,
            low: high.saturating_sub(gap),
        }
    }
}

/// The part of a memory limit that watermarks and the limits of accounts refer to.
pub(super) fn data_memory_bytes(limit_bytes: u64) -> u64 {
    limit_bytes - PROCESS_BYTES.min(limit_bytes / 2)
}

/// The watermarks of memory, in bytes of stored data.
pub(super) fn memory(limit_bytes: u64) -> WatermarkBytes {
    WatermarkBytes {
        hard: limit_bytes / 100 * MEMORY_HARD_PERCENT,
        high: limit_bytes / 100 * MEMORY_HIGH_PERCENT,
        low: limit_bytes / 100 * MEMORY_LOW_PERCENT,
    }
}

/// The memory usage up to which a parked replica may be opened. A replica that has been used may
/// hold messages to drain, so it may open a little beyond the hard watermark. That does not apply
/// if its account's open replicas, which take `open_bytes`, are the cause of the shortage.
pub(super) fn opening_limit(limit_bytes: u64, is_new: bool, open_bytes: u64) -> u64 {
    let WatermarkBytes { high, hard, .. } = memory(limit_bytes);
    if is_new || open_bytes > high / 2 { high } else { hard + (hard - high) / 2 }
}

/// Tracks which watermarks are exceeded. Each stays exceeded until usage is well below it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct WatermarkState {
    pub(super) full: bool,
    pub(super) hard: bool,
}

impl WatermarkState {
    /// Records the current usage. Returns whether `full` changed.
    pub(super) fn update(&mut self, used: u64, bounds: WatermarkBytes) -> bool {
        let before = self.full;
        self.full = used >= bounds.high || (before && used > bounds.low);
        self.hard = used >= bounds.hard || (self.hard && used > bounds.high.midpoint(bounds.hard));
        self.full != before
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn space(total_bytes: u64) -> DiskSpace {
        DiskSpace { total_bytes, free_bytes: 0 }
    }

    #[test]
    fn the_log_has_room_above_the_high_mark_of_a_small_disk() {
        let marks = WatermarkConfig::default();
        const GIB: u64 = 1 << 30;
        let normal = marks.disk(space(10 * GIB), 100);
        let percent = |percent| 10 * GIB / 100 * percent;
        assert_eq!((normal.high, normal.low), (percent(90), percent(85)));
        let large = marks.disk(space(1_000 * GIB), GIB / 16);
        assert_eq!((large.high, large.low), (992 * GIB, 988 * GIB));
        assert_eq!(large.hard, 996 * GIB);
        let small = marks.disk(space(10 * GIB), 500 << 20);
        let room = 10 * GIB - (2_000 << 20);
        assert_eq!((small.high, small.low), (room, room - percent(5)));
        let tiny = marks.disk(space(GIB), GIB / 2);
        assert_eq!((tiny.high, tiny.low), (GIB / 2, GIB / 2 - GIB / 100 * 5));
    }

    #[test]
    fn what_is_full_stays_so_until_the_low_mark() {
        let bounds = WatermarkBytes { hard: 98, high: 90, low: 80 };
        let mut gauge = WatermarkState::default();
        let changes: Vec<bool> =
            [89, 90, 85, 81, 80, 85, 89, 95].map(|used| gauge.update(used, bounds)).into();
        assert_eq!(changes, [false, true, false, false, true, false, false, true]);
        assert!(gauge.full);
        let hard = [97, 98, 95, 94, 97].map(|used| {
            gauge.update(used, bounds);
            gauge.hard
        });
        assert_eq!(hard, [false, true, true, false, false]);
    }
}
