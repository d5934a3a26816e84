//! Tracks the readers of the shards that this node leads. It enforces the read limit shared by
//! readers without a subscription, and knows each consumer's active subscription.
//!
//! Only the leader's node holds this state, and a new leader rebuilds it. Subscriptions register
//! again with their next read, which comes within seconds.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use raft::command::envelope::plain_bytes;
use raft::command::shard::{ReadRecords, RecordsPage, ShardRejection, ShardSubscription};
use raft::env::RateLimiter;
use raft::types::GroupId;
use tokio::time::Instant;

/// The calls that the readers without a subscription share at one shard.
const CALLS_PER_SECOND: u32 = 5;
/// The bytes that they share. One call may return more, which delays the following calls.
const BYTES_PER_SECOND: u64 = 2 << 20;
/// ShardReaders may be this far ahead of their rates.
pub const BURST: Duration = Duration::from_secs(1);
/// On AWS, a consumer can take over its own subscription once that is this old.
const TAKEOVER_AGE_MS: u64 = 5_000;
/// The state of a subscription or a shard is dropped after this time without a read. A live
/// subscription reads more often.
const IDLE_TIMEOUT: Duration = Duration::from_secs(15);

/// The read limits and the subscriptions of all shards that this node leads.
#[derive(Default)]
pub(crate) struct ShardReaders(Mutex<BTreeMap<GroupId, ReaderState>>);

struct ReaderState {
    calls: RateLimiter,
    bytes: RateLimiter,
    /// Each consumer's active subscription, and the time of its last read.
    subscriptions: Vec<(ShardSubscription, Instant)>,
    used: Instant,
}

/// The time that reading this many bytes takes at a shard's read limit.
pub fn read_duration(bytes: u64) -> Duration {
    Duration::from_secs_f64(bytes as f64 / BYTES_PER_SECOND as f64)
}

impl ShardReaders {
    /// Counts a call towards the shard's limit, or checks that its subscription is the active one.
    pub(crate) fn admit(
        &self,
        shard: GroupId,
        request: &ReadRecords,
    ) -> Result<(), ShardRejection> {
        if request.subscription.is_none() && !request.is_limited {
            return Ok(());
        }
        self.with(shard, |readers| {
            if let Some(subscription) = request.subscription {
                return readers.subscribe(subscription);
            }
            let now = Instant::now();
            if readers.calls.backlog(now).max(readers.bytes.backlog(now)) >= BURST {
                return Err(ShardRejection::Throttled);
            }
            readers.calls.charge(now, Duration::from_secs(1) / CALLS_PER_SECOND);
            Ok(())
        })
    }

    /// Records the bytes returned to a reader. Rejects a subscription that has been replaced
    /// meanwhile.
    pub(crate) fn record_reply(
        &self,
        shard: GroupId,
        request: &ReadRecords,
        records: &RecordsPage,
    ) -> Result<(), ShardRejection> {
        if let Some(subscription) = request.subscription {
            return self.with(shard, |readers| readers.subscribe(subscription));
        }
        if request.is_limited {
            let duration = read_duration(bytes(records));
            self.with(shard, |readers| readers.bytes.charge(Instant::now(), duration));
        }
        Ok(())
    }

    fn with<R>(&self, shard: GroupId, change: impl FnOnce(&mut ReaderState) -> R) -> R {
        let mut shards = self.0.lock();
        let now = Instant::now();
        if !shards.contains_key(&shard) {
            shards.retain(|_, readers| readers.used + IDLE_TIMEOUT > now);
        }
        let readers = shards.entry(shard).or_insert_with(|| ReaderState {
            calls: RateLimiter::default(),
            bytes: RateLimiter::default(),
            subscriptions: Vec::new(),
            used: now,
        });
        readers.used = now;
        change(readers)
    }
}

impl ReaderState {
    /// Makes `new` its consumer's active subscription. It can replace only a subscription that
    /// began at least [`TAKEOVER_AGE_MS`] earlier.
    fn subscribe(&mut self, new: ShardSubscription) -> Result<(), ShardRejection> {
        let now = Instant::now();
        let others = &mut self.subscriptions;
        others.retain(|(_, last_read)| *last_read + IDLE_TIMEOUT > now);
        let known = others.iter().position(|(known, _)| known.consumer == new.consumer);
        let known = known.map(|index| others.swap_remove(index));
        if let Some((known, last_read)) = known
            && known.id != new.id
        {
            let may_take_over = known.began_ms + TAKEOVER_AGE_MS <= new.began_ms;
            if !may_take_over || new.has_ended {
                others.push((known, last_read));
                return if new.has_ended { Ok(()) } else { Err(ShardRejection::Subscribed) };
            }
        }
        if !new.has_ended {
            others.push((new, now));
        }
        Ok(())
    }
}

/// The bytes that count towards the limit: the data before encryption, and the partition keys.
fn bytes(records: &RecordsPage) -> u64 {
    let records = records.records.iter();
    records
        .map(|record| {
            (plain_bytes(&record.data, record.is_envelope) + record.partition_key.len()) as u64
        })
        .sum()
}

#[cfg(test)]
mod tests {
    use raft::command::shard::StoredRecord;

    use super::*;

    const SHARD: GroupId = GroupId(7);

    fn limited() -> ReadRecords {
        ReadRecords { records_max: 1, is_limited: true, ..ReadRecords::default() }
    }

    fn of(consumer: u64, id: u64, began_ms: u64) -> ShardSubscription {
        ShardSubscription { consumer, began_ms, id, has_ended: false }
    }

    fn admit(
        readers: &ShardReaders,
        subscription: ShardSubscription,
    ) -> Result<(), ShardRejection> {
        let request = ReadRecords { subscription: Some(subscription), ..ReadRecords::default() };
        readers.admit(SHARD, &request)
    }

    #[tokio::test(start_paused = true)]
    async fn a_shard_answers_five_calls_a_second() {
        let readers = ShardReaders::default();
        for _ in 0..CALLS_PER_SECOND {
            assert_eq!(readers.admit(SHARD, &limited()), Ok(()));
        }
        assert_eq!(readers.admit(SHARD, &limited()), Err(ShardRejection::Throttled));
        assert_eq!(readers.admit(GroupId(8), &limited()), Ok(()), "another shard");
        assert_eq!(readers.admit(SHARD, &ReadRecords::default()), Ok(()), "no limit");
        tokio::time::advance(Duration::from_millis(200)).await;
        assert_eq!(readers.admit(SHARD, &limited()), Ok(()));
        assert_eq!(readers.admit(SHARD, &limited()), Err(ShardRejection::Throttled));
    }

    #[tokio::test(start_paused = true)]
    async fn after_a_long_answer_the_next_calls_wait() {
        let readers = ShardReaders::default();
        let long = RecordsPage {
            records: vec![StoredRecord {
                data: vec![0; 10 << 20].into(),
                ..StoredRecord::default()
            }],
            ..RecordsPage::default()
        };
        assert_eq!(readers.admit(SHARD, &limited()), Ok(()));
        assert_eq!(readers.record_reply(SHARD, &limited(), &long), Ok(()));
        tokio::time::advance(Duration::from_millis(3_900)).await;
        assert_eq!(readers.admit(SHARD, &limited()), Err(ShardRejection::Throttled));
        tokio::time::advance(Duration::from_millis(200)).await;
        assert_eq!(readers.admit(SHARD, &limited()), Ok(()));
    }

    #[tokio::test(start_paused = true)]
    async fn a_consumer_has_one_subscription() {
        let readers = ShardReaders::default();
        let (first, second) = (of(1, 10, 1_000), of(1, 11, 6_000));
        assert_eq!(admit(&readers, first), Ok(()));
        assert_eq!(admit(&readers, of(2, 20, 1_000)), Ok(()), "another consumer");
        assert_eq!(admit(&readers, of(1, 12, 5_999)), Err(ShardRejection::Subscribed), "too early");
        assert_eq!(admit(&readers, first), Ok(()));
        assert_eq!(admit(&readers, second), Ok(()));
        assert_eq!(admit(&readers, first), Err(ShardRejection::Subscribed), "taken over");
        // An ended subscription blocks no other. Ending a replaced one changes nothing.
        let ended = |subscription| ShardSubscription { has_ended: true, ..subscription };
        assert_eq!(admit(&readers, ended(first)), Ok(()));
        assert_eq!(admit(&readers, of(1, 13, 6_100)), Err(ShardRejection::Subscribed));
        assert_eq!(admit(&readers, ended(second)), Ok(()));
        assert_eq!(admit(&readers, of(1, 13, 6_100)), Ok(()));
        // A subscription that has stopped reading blocks no other either.
        tokio::time::advance(IDLE_TIMEOUT).await;
        assert_eq!(admit(&readers, of(1, 14, 6_200)), Ok(()));
        assert_eq!(readers.0.lock().len(), 1);
    }
}
