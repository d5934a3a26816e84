//! Tracks the readers of the shards that this node leads. It enforces the read limit shared by
//! readers without a subscription, and knows each consumer's active subscription.
//!
//! Only the leader's node holds this state, and a new leader rebuilds it. Subscriptions register
//! again with their next read, which comes within seconds.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use raft::command::envelope::plain_bytes;
use raft::command::shard::{ReadRecords, Records, ShardRejection, Subscription};
use raft::env::RateLimiter;
use raft::types::GroupId;
use tokio::time::Instant;

/// Calls per second.
const CALLS: u32 = 5;
/// Bytes per second. A single call may return more, which delays the following calls.
pub(crate) const BYTES_PER_SECOND: u64 = 2 << 20;
/// Readers may be this far ahead of their rates.
pub const BURST: Duration = Duration::from_secs(1);
/// On AWS, a consumer can take over its own subscription once that is this old.
const TAKEN_OVER_AFTER_MS: u64 = 5_000;
/// A subscription reads more often than this.
const FORGOTTEN_AFTER: Duration = Duration::from_secs(15);

/// The readers of all shards.
#[derive(Default)]
pub(super) struct Readers(Mutex<BTreeMap<GroupId, OfShard>>);

struct OfShard {
    calls: RateLimiter,
    bytes: RateLimiter,
    subscriptions: Vec<(Subscription, Instant)>,
    used: Instant,
}

/// How long a shard needs to give this many bytes at its read limit.
pub fn of_bytes(bytes: u64) -> Duration {
    Duration::from_secs_f64(bytes as f64 / BYTES_PER_SECOND as f64)
}

impl Readers {
    /// Checks whether a reader may read now.
    pub(super) fn admit(
        &self,
        shard: GroupId,
        question: &ReadRecords,
    ) -> Result<(), ShardRejection> {
        if question.subscription.is_none() && !question.is_limited {
            return Ok(());
        }
        self.with(shard, |readers| {
            if let Some(subscription) = question.subscription {
                return readers.subscribe(subscription);
            }
            let now = Instant::now();
            if readers.calls.backlog(now).max(readers.bytes.backlog(now)) >= BURST {
                return Err(ShardRejection::Throttled);
            }
            readers.calls.charge(now, Duration::from_secs(1) / CALLS);
            Ok(())
        })
    }

    /// Records the bytes returned to a reader. Rejects a subscription that has been replaced
    /// meanwhile.
    pub(super) fn give(
        &self,
        shard: GroupId,
        question: &ReadRecords,
        records: &Records,
    ) -> Result<(), ShardRejection> {
        if let Some(subscription) = question.subscription {
            return self.with(shard, |readers| readers.subscribe(subscription));
        }
        if question.is_limited {
            let given = of_bytes(bytes(records));
            self.with(shard, |readers| readers.bytes.charge(Instant::now(), given));
        }
        Ok(())
    }

    fn with<R>(&self, shard: GroupId, change: impl FnOnce(&mut OfShard) -> R) -> R {
        let mut shards = self.0.lock();
        let now = Instant::now();
        if !shards.contains_key(&shard) {
            shards.retain(|_, readers| readers.used + FORGOTTEN_AFTER > now);
        }
        let readers = shards.entry(shard).or_insert_with(|| OfShard {
            calls: RateLimiter::default(),
            bytes: RateLimiter::default(),
            subscriptions: Vec::new(),
            used: now,
        });
        readers.used = now;
        change(readers)
    }
}

impl OfShard {
    /// Checks that a subscription is active. It stays active until its consumer subscribes again,
    /// which is not allowed immediately.
    fn subscribe(&mut self, new: Subscription) -> Result<(), ShardRejection> {
        let now = Instant::now();
        let others = &mut self.subscriptions;
        others.retain(|(_, heard)| *heard + FORGOTTEN_AFTER > now);
        let known = others.iter().position(|(known, _)| known.consumer == new.consumer);
        let known = known.map(|place| others.swap_remove(place));
        if let Some((known, heard)) = known
            && known.id != new.id
        {
            let is_in_time = known.began_ms + TAKEN_OVER_AFTER_MS <= new.began_ms;
            if !is_in_time || new.has_ended {
                others.push((known, heard));
                return match new.has_ended {
                    true => Ok(()),
                    false => Err(ShardRejection::Subscribed),
                };
            }
        }
        if !new.has_ended {
            others.push((new, now));
        }
        Ok(())
    }
}

/// The bytes of data and partition keys.
fn bytes(records: &Records) -> u64 {
    let records = records.records.iter();
    records
        .map(|record| {
            (plain_bytes(&record.data, record.is_envelope) + record.partition_key.len()) as u64
        })
        .sum()
}

#[cfg(test)]
mod tests {
    use raft::command::shard::Record;

    use super::*;

    const SHARD: GroupId = GroupId(7);

    fn limited() -> ReadRecords {
        ReadRecords { records_max: 1, is_limited: true, ..ReadRecords::default() }
    }

    fn of(consumer: u64, id: u64, began_ms: u64) -> Subscription {
        Subscription { consumer, began_ms, id, has_ended: false }
    }

    fn admit(readers: &Readers, subscription: Subscription) -> Result<(), ShardRejection> {
        let question = ReadRecords { subscription: Some(subscription), ..ReadRecords::default() };
        readers.admit(SHARD, &question)
    }

    #[tokio::test(start_paused = true)]
    async fn a_shard_answers_five_calls_a_second() {
        let readers = Readers::default();
        for _ in 0..CALLS {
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
        let readers = Readers::default();
        let long = Records {
            records: vec![Record { data: vec![0; 10 << 20].into(), ..Record::default() }],
            ..Records::default()
        };
        assert_eq!(readers.admit(SHARD, &limited()), Ok(()));
        assert_eq!(readers.give(SHARD, &limited(), &long), Ok(()));
        tokio::time::advance(Duration::from_millis(3_900)).await;
        assert_eq!(readers.admit(SHARD, &limited()), Err(ShardRejection::Throttled));
        tokio::time::advance(Duration::from_millis(200)).await;
        assert_eq!(readers.admit(SHARD, &limited()), Ok(()));
    }

    #[tokio::test(start_paused = true)]
    async fn a_consumer_has_one_subscription() {
        let readers = Readers::default();
        let (first, second) = (of(1, 10, 1_000), of(1, 11, 6_000));
        assert_eq!(admit(&readers, first), Ok(()));
        assert_eq!(admit(&readers, of(2, 20, 1_000)), Ok(()), "another consumer");
        assert_eq!(admit(&readers, of(1, 12, 5_999)), Err(ShardRejection::Subscribed), "too early");
        assert_eq!(admit(&readers, first), Ok(()));
        assert_eq!(admit(&readers, second), Ok(()));
        assert_eq!(admit(&readers, first), Err(ShardRejection::Subscribed), "taken over");
        // An ended subscription blocks no other. To end one that was replaced changes nothing.
        let ended = |subscription| Subscription { has_ended: true, ..subscription };
        assert_eq!(admit(&readers, ended(first)), Ok(()));
        assert_eq!(admit(&readers, of(1, 13, 6_100)), Err(ShardRejection::Subscribed));
        assert_eq!(admit(&readers, ended(second)), Ok(()));
        assert_eq!(admit(&readers, of(1, 13, 6_100)), Ok(()));
        // Nor is one that is not heard of any more.
        tokio::time::advance(FORGOTTEN_AFTER).await;
        assert_eq!(admit(&readers, of(1, 14, 6_200)), Ok(()));
        assert_eq!(readers.0.lock().len(), 1);
    }
}
