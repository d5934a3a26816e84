//! Claim: deduplication across the partitions of a FIFO queue. See [`Claim`].

use super::{ApplyContext, Queue};
use crate::base::dedup::{self, Original};
use crate::base::message_id::MessageId;
use crate::command::queue::{Claim, Claimed, Holder, QueueAnswer, SentEntry};

impl Queue {
    /// A claim lives in the window of deduplication ids, so it expires and is purged with them. It
    /// has the partition's place where a message has its sequence.
    pub(super) fn claim(&mut self, context: ApplyContext, command: &Claim) -> QueueAnswer {
        let (known, now) = (&mut self.deduplication, context.now);
        let holders = command.entries.iter().map(|entry| {
            let key = dedup::claim_key(&entry.deduplication_id);
            let first = known.get_at(&key, now).map(|claim| claim.sequence);
            let is_repeated = first == Some(entry.place);
            if first.is_none() || (is_repeated && entry.renews) {
                let claim = Original {
                    id: MessageId::default(),
                    sequence: entry.place,
                };
                known.record(key, now, claim);
            }
            let message = known.get_at(&dedup::key(&entry.deduplication_id, None), now);
            Holder {
                place: first.unwrap_or(entry.place),
                message: message.map(SentEntry::from),
                is_repeated,
            }
        });
        QueueAnswer::Claimed(Claimed {
            holders: holders.collect(),
        })
    }
}
