//! Reads the next records for a reader that is far behind, while it receives the previous ones.
//!
//! Only an answer that is full is used, because later writes cannot change its records.

use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use raft::command::shard::{ReadRecords, RecordsPage};
use raft::types::GroupId;
use tokio::sync::oneshot;
use tokio::time::Instant;

/// A node reads ahead for this many readers. Each takes up to 10 MiB.
const READS_MAX: usize = 4;
/// How long records wait for their reader. They may be returned this long after their expiry.
const LIFETIME: Duration = Duration::from_millis(500);

/// A shard, the version of its stream's settings, and a read of it.
pub(crate) type ReadAheadKey = (GroupId, u64, ReadRecords);

/// The reads that no reader has asked for yet.
#[derive(Default)]
pub(crate) struct ReadAhead(Arc<Mutex<Vec<Pending>>>);

struct Pending {
    key: ReadAheadKey,
    until: Instant,
    records: oneshot::Receiver<RecordsPage>,
}

impl ReadAhead {
    /// Starts `read`, unless too many are pending.
    pub(crate) fn start(
        &self,
        key: ReadAheadKey,
        read: impl Future<Output = Option<RecordsPage>> + Send + 'static,
    ) {
        let mut pending = self.0.lock();
        if pending.len() >= READS_MAX {
            return;
        }
        let ((sender, records), until) = (oneshot::channel(), Instant::now() + LIFETIME);
        pending.push(Pending { key, until, records });
        let pending = self.0.clone();
        tokio::spawn(async move {
            let read = tokio::time::timeout_at(until, read).await.ok().flatten();
            match read.filter(|read| read.next_arrived_ms != 0) {
                Some(full) => drop(sender.send(full)),
                None => drop(sender),
            }
            tokio::time::sleep_until(until).await;
            pending.lock().retain(|read| read.until > until);
        });
    }

    /// The answer to a read, if it was started ahead and is full.
    pub(crate) async fn take(&self, key: ReadAheadKey) -> Option<RecordsPage> {
        let read = {
            let mut pending = self.0.lock();
            let index = pending.iter().position(|read| read.key == key)?;
            pending.swap_remove(index)
        };
        let records = read.records.await.ok()?;
        (Instant::now() < read.until).then_some(records)
    }
}

#[cfg(test)]
mod tests {
    use std::future::{pending, ready};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_a_recent_full_answer_to_the_same_read_is_used() {
        let key = |shard| (GroupId(shard), 0, ReadRecords::default());
        let answer =
            |next_arrived_ms| Some(RecordsPage { next_arrived_ms, ..RecordsPage::default() });
        let ahead = ReadAhead::default();
        ahead.start(key(1), ready(answer(7)));
        ahead.start(key(2), ready(answer(0)));
        ahead.start(key(3), pending());
        ahead.start(key(4), ready(answer(7)));
        ahead.start(key(5), ready(answer(7)));
        assert_eq!(ahead.take(key(1)).await, answer(7));
        for (shard, why) in
            [(1, "taken"), (5, "too many"), (2, "not full"), (3, "slow"), (4, "old")]
        {
            assert_eq!(ahead.take(key(shard)).await, None, "{why}");
        }
    }
}
