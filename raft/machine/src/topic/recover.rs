//! Renumbers a topic's messages, rounds and subscriptions after a recovery (`base/skip.rs`).
//!
//! A recovery continues a Raft group from one surviving replica, which may lack the latest entries.
//! A queue remembers which subscription numbers have ended. If the survivor missed such an end, the
//! queue would reject that subscription's messages forever. So each subscription gets a new number
//! and keeps its id. A message is delivered again if the survivor missed its delivery.

use super::Topic;
use super::subscribe::NUMBER_MAX;
use crate::RecoverySkip;
use crate::command::topic::TopicSubscription;

/// The subscription numbers that one recovery skips. All recoveries together use half the range.
const SUBSCRIPTIONS_STEP: u64 = 1 << 18;

impl Topic {
    pub(super) fn recover(&mut self, skip: RecoverySkip) {
        self.log.skip(skip.numbers());
        // A round that began earlier names the old subscription numbers, so it must not count.
        self.progress.rounds += skip.numbers();
        self.renumber(skip.times(SUBSCRIPTIONS_STEP));
        self.advance_over_gap();
    }

    /// Moves the common position over skipped sequences, if no message is left to deliver. A round
    /// cannot do that, because it ends at its last message.
    pub(super) fn advance_over_gap(&mut self) {
        if self.log.after(self.progress.done()).next().is_none() {
            self.progress.advance(self.log.last());
        }
    }

    fn renumber(&mut self, skipped: u64) {
        let all: Vec<_> = self.subscriptions.iter().cloned().collect();
        let taken = skipped + all.len() as u64;
        if self.subscriptions.last + taken > NUMBER_MAX {
            return;
        }
        self.subscriptions.last += skipped;
        // These numbers do not count as deleted subscriptions.
        self.subscriptions.replays += taken;
        for subscription in all {
            let behind = self.progress.behind().get(&subscription.number).copied();
            self.remove_subscription(subscription.number);
            self.subscriptions.last += 1;
            let number = self.subscriptions.last;
            if let Some(done) = behind {
                self.progress.begin_behind(number, done);
            }
            self.subscriptions.put(TopicSubscription { number, ..(*subscription).clone() });
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use bytes::Bytes;

    use super::super::tests::{behind, end_round, publish, subscribe};
    use super::*;
    use crate::base::skip::STEP;
    use crate::{Machine, MachineKind};

    /// Applies the next delta to `saved`, and checks that these rows load as the same topic.
    fn checkpoint(topic: &mut Machine, saved: &mut BTreeMap<Bytes, Bytes>) -> Machine {
        let delta = topic.take_delta();
        delta.deletes.iter().for_each(|key| drop(saved.remove(key)));
        saved.extend(delta.puts.into_iter().map(|row| (row.key, row.value.encode())));
        let loaded = Machine::load(MachineKind::Topic, saved.clone()).unwrap();
        assert_eq!(loaded.digest(), topic.digest());
        loaded
    }

    fn state(topic: &Machine) -> &Topic {
        topic.as_topic().unwrap()
    }

    fn after(topic: &Machine, sequence: u64) -> Vec<u64> {
        let messages = state(topic).log.after(sequence);
        messages.map(|(sequence, _)| sequence).collect()
    }

    #[test]
    fn messages_on_both_sides_of_a_recovery_are_kept_and_delivered() {
        let (mut topic, mut saved) = (Machine::new(MachineKind::Topic), BTreeMap::new());
        subscribe(&mut topic, "queue");
        publish(&mut topic, 1_000, &["a", "b"]);
        checkpoint(&mut topic, &mut saved);
        topic.skip_numbers(RecoverySkip::ONCE);
        checkpoint(&mut topic, &mut saved);
        assert_eq!(publish(&mut topic, 1_000, &["c"]), [STEP + 3]);
        topic.skip_numbers(RecoverySkip::ONCE);
        topic.skip_numbers(RecoverySkip::ONCE);
        let mut topic = checkpoint(&mut topic, &mut saved);
        assert_eq!(after(&topic, 0), [1, 2, STEP + 3]);
        assert_eq!(after(&topic, 50), [STEP + 3]);

        let round = state(&topic).round();
        end_round(&mut topic, round, 2, &[]);
        checkpoint(&mut topic, &mut saved);
        assert_eq!(after(&topic, 0), [STEP + 3]);
        end_round(&mut topic, round + 1, STEP + 3, &[]);
        assert!(!state(&topic).has_undelivered());
        assert_eq!(publish(&mut topic, 1_000, &["d"]), [3 * STEP + 4]);
        checkpoint(&mut topic, &mut saved);
    }

    #[test]
    fn subscriptions_get_new_numbers_and_keep_their_ids_and_positions() {
        let mut topic = Machine::new(MachineKind::Topic);
        let ids = ["a", "b"].map(|queue| subscribe(&mut topic, queue).id);
        publish(&mut topic, 1_000, &["x", "y", "z"]);
        end_round(&mut topic, 0, 2, &[behind(2, 1)]);
        topic.skip_numbers(RecoverySkip::ONCE);
        // This round began before the recovery.
        end_round(&mut topic, 1, 3, &[behind(1, 2)]);
        let topic = checkpoint(&mut topic, &mut BTreeMap::new());
        let first = SUBSCRIPTIONS_STEP + 3;
        let all = state(&topic).subscriptions();
        assert!(all.map(|one| (one.number, &one.id)).eq((first..).zip(&ids)));
        assert_eq!(*state(&topic).behind(), BTreeMap::from([(first + 1, 1)]));
        assert_eq!(state(&topic).done(), 2);
        assert_eq!(state(&topic).list(&Default::default()).deleted, 0);
    }
}
