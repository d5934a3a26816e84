//! What is known of records without reading them.

use raft_types::Millis;

use crate::command::shard::Load;

/// Records that follow each other. Rows of sealed blocks have this form.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct Summary {
    /// The index of the first one, or of the next record if there are none.
    #[prost(uint64, tag = "1")]
    pub(super) first: u64,
    #[prost(uint32, tag = "2")]
    pub(super) count: u32,
    /// When the first one arrived.
    #[prost(uint64, tag = "3")]
    oldest_ms: u64,
    /// When the last one arrived.
    #[prost(uint64, tag = "4")]
    newest_ms: u64,
    /// The bytes of their data and partition keys.
    #[prost(uint64, tag = "5")]
    pub(super) bytes: u64,
}

impl Summary {
    /// Of no records, before the one with index `next`.
    pub(super) fn before(next: u64) -> Summary {
        Summary {
            first: next,
            ..Summary::default()
        }
    }

    /// The index after the last one.
    pub(super) fn end(&self) -> u64 {
        self.first.saturating_add(u64::from(self.count))
    }

    pub(super) fn oldest(&self) -> Millis {
        Millis(self.oldest_ms)
    }

    pub(super) fn newest(&self) -> Millis {
        Millis(self.newest_ms)
    }

    /// One more record at the end.
    pub(super) fn add(&mut self, arrived: Millis, bytes: u64) {
        *self = self.with(Summary {
            first: self.end(),
            count: 1,
            oldest_ms: arrived.0,
            newest_ms: arrived.0,
            bytes,
        });
    }

    /// Adds those that came since a time, if they came evenly.
    pub(super) fn add_load(&self, since: Millis, load: Load) -> Load {
        let took = self.newest_ms - self.oldest_ms.min(self.newest_ms);
        let part = match self.newest_ms.checked_sub(since.0) {
            None => 0.0,
            Some(late) if late < took => late as f64 / took as f64,
            Some(_) => 1.0,
        };
        let part_of = |all: u64| (all as f64 * part).round() as u64;
        Load {
            records: load.records.saturating_add(part_of(u64::from(self.count))),
            bytes: load.bytes.saturating_add(part_of(self.bytes)),
        }
    }

    /// These and the records that follow them.
    pub(super) fn with(self, next: Summary) -> Summary {
        match (self.count, next.count) {
            (_, 0) => self,
            (0, _) => next,
            _ => Summary {
                first: self.first,
                count: self.count.saturating_add(next.count),
                oldest_ms: self.oldest_ms,
                newest_ms: next.newest_ms,
                bytes: self.bytes.saturating_add(next.bytes),
            },
        }
    }
}
