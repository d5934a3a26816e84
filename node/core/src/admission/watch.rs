//! Watches this node's disk and memory.
//!
//! A log that cannot be purged needs no watermark of its own. Its files, spares included, occupy
//! their full length on the watched disk, so they count towards its high watermark. The metric
//! `millrace_raft_group_log_holds_bytes` shows which group keeps the log from shrinking.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use raft::env::{Env, Space};
use raft::group::{FreeSpace, Shortage};
use raft::groups::{Groups, Updates};
use raft::types::GroupId;
use raft::wal::LogSpace;
use tokio_util::sync::CancellationToken;

use super::marks::{self, Bounds, Gauge, Marks};
use super::video::{VideoShare, VideoUsage};
use super::{Admission, Full, largest};

/// The interval between disk checks. The disk must not be able to fill up from the high watermark
/// within one interval.
const INTERVAL: Duration = Duration::from_millis(150);
/// Disk checks per memory check. A memory check queries every updated replica.
const MEMORY_LOOKS: u32 = 6;
/// Replicas to check before yielding to other tasks on this thread.
const GROUPS_AT_ONCE: usize = 64;

/// The latest measurements.
#[derive(Clone, Default)]
pub struct Watched(Arc<Mutex<Found>>);

#[derive(Clone, Copy, Default)]
struct Found {
    space: Option<Space>,
    memory_bytes: u64,
    memory_limit_bytes: Option<u64>,
    video: VideoUsage,
}

impl Watched {
    /// How much of its share of the disk video uses.
    pub fn video(&self) -> VideoUsage {
        self.0.lock().video
    }

    /// The stored bytes in memory, and the process's memory limit in bytes.
    pub fn memory(&self) -> (u64, Option<u64>) {
        let found = *self.0.lock();
        (found.memory_bytes, found.memory_limit_bytes)
    }
}

/// Watches until `stop`. A disk or memory that the system reports nothing about is never full.
///
/// # Errors
/// Never fails. The signature matches the node's other tasks.
pub async fn watch(
    admission: Arc<Admission>,
    watched: Watched,
    marks: Marks,
    env: Env,
    data_dir: PathBuf,
    groups: Arc<Groups>,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let limit = marks.memory_limit_bytes.or_else(|| env.host.memory_limit());
    watched.0.lock().memory_limit_bytes = limit;
    // Querying free space may block on the disk.
    let (host, found) = (env.host.clone(), watched.clone());
    let look = move || {
        let space = host.space(&data_dir);
        found.0.lock().space = space;
    };
    let worker = env.workers.run("free space", Box::new(look));
    let mut interval = groups.cadence().every(INTERVAL);
    let (mut disk, mut memory, mut looks) = (Gauge::default(), Gauge::default(), 0_u32);
    let mut in_memory = InMemory::new(&groups);
    let mut video = VideoShare::default();
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        worker.wake();
        let space = watched.0.lock().space;
        if let Some(space) = space {
            let segment = groups.wal().segment_bytes();
            let bounds = marks.disk(space, segment);
            let used = space.total_bytes.saturating_sub(space.free_bytes);
            if disk.look(used, bounds) && disk.full {
                tracing::warn!(
                    used_bytes = used,
                    free_bytes = space.free_bytes,
                    "this node's disk is full"
                );
            }
            // The log's contents may have to be written once more before they can be purged.
            let log = groups.wal().used_bytes();
            groups.press(used.saturating_add(log) >= bounds.low);
            report_free(&groups, space, bounds, watched.video());
        }
        if looks.is_multiple_of(MEMORY_LOOKS) {
            video.measure(&groups).await;
            let bytes = in_memory.bytes(&groups).await;
            watched.0.lock().memory_bytes = bytes;
            if let Some(limit) = limit {
                groups.relieve_memory(bytes, limit).await;
            }
            if let Some(limit) = limit
                && memory.look(bytes, marks::memory(limit))
                && memory.full
            {
                tracing::warn!(bytes, limit, "this node's memory is full");
            }
        }
        let usage = video.look(&marks, space, groups.wal().segment_bytes());
        watched.0.lock().video = usage;
        let is_stale = looks.is_multiple_of(MEMORY_LOOKS);
        report(&admission, &groups, [disk, memory], &video, space, is_stale).await;
        looks = looks.wrapping_add(1);
    }
    Ok(())
}

/// Records what the disk can still take.
fn report_free(groups: &Groups, space: Space, bounds: Bounds, video: VideoUsage) {
    let used = space.total_bytes.saturating_sub(space.free_bytes);
    let free = FreeSpace {
        bytes: bounds.low.saturating_sub(used),
        bulk_bytes: match video.is_throttled {
            true => 0,
            false => video.limit_bytes.unwrap_or(u64::MAX).saturating_sub(video.bytes),
        },
    };
    groups.shortages().report_free(groups.me(), free);
    // A full node may need a snapshot to shrink a replica.
    let room = bounds.hard.saturating_sub(used).max(space.free_bytes / 2);
    groups.shortages().set_snapshot_room(room);
}

/// Records how short of space this node is. `is_stale` forces a new list of its largest resources.
async fn report(
    admission: &Admission,
    groups: &Groups,
    [disk, memory]: [Gauge; 2],
    video: &VideoShare,
    space: Option<Space>,
    is_stale: bool,
) {
    // The log may run out of space first, for example under a disk quota.
    let is_log_short = groups.wal().space() != LogSpace::Ample;
    let full = Full { disk: disk.full || is_log_short, memory: memory.full };
    let shortage = if disk.hard || memory.hard || is_log_short {
        let on_disk = space.map_or(u64::MAX, |space| space.free_bytes);
        let on_disk = if is_log_short { 0 } else { on_disk };
        let free_bytes = on_disk.saturating_add(groups.wal().free_bytes());
        Some(Shortage::Full { free_bytes, only_memory: !full.disk })
    } else if full.any() || video.is_throttled() {
        match groups.shortages().of(groups.me()) {
            known @ Some(Shortage::Largest(_)) if !is_stale && full == admission.own() => known,
            _ => {
                let mut throttled = largest::groups(groups, full).await;
                throttled.extend(video.throttled());
                Some(Shortage::Largest(throttled))
            }
        }
    } else {
        None
    };
    admission.set_own(full);
    groups.shortages().report(groups.me(), shortage);
}

/// Sums the memory use of the open replicas.
struct InMemory {
    updates: Updates,
    of_groups: BTreeMap<GroupId, u64>,
    bytes: u64,
}

impl InMemory {
    fn new(groups: &Groups) -> InMemory {
        InMemory { updates: groups.updates(), of_groups: BTreeMap::new(), bytes: 0 }
    }

    async fn bytes(&mut self, groups: &Groups) -> u64 {
        let look = self.updates.look(groups);
        for id in &look.closed {
            self.bytes -= self.of_groups.remove(id).unwrap_or(0);
        }
        for some in look.open.chunks(GROUPS_AT_ONCE) {
            for group in some {
                let bytes = group.memory_bytes();
                self.bytes -= self.of_groups.insert(group.id(), bytes).unwrap_or(0);
                self.bytes += bytes;
            }
            tokio::task::yield_now().await;
        }
        self.bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{open, send, start};

    #[tokio::test]
    async fn memory_is_that_of_all_open_replicas_whether_they_are_quiet_or_not() {
        let dir = tempfile::tempdir().unwrap();
        let (_, groups) = start(dir.path());
        let (quiet, busy) = (open(&groups, 1).await, open(&groups, 2).await);
        send(&quiet, 5, "").await;
        let mut in_memory = InMemory::new(&groups);
        let before = in_memory.bytes(&groups).await;
        send(&busy, 3, "").await;
        let [of_quiet, of_busy] = [&quiet, &busy].map(|g| g.memory_bytes());
        assert!(before < of_quiet + of_busy);
        assert_eq!(in_memory.bytes(&groups).await, of_quiet + of_busy);
        groups.close(quiet.id()).await;
        assert_eq!(in_memory.bytes(&groups).await, of_busy);
    }
}
