//! Keeps deliveries to a standard queue free of duplicates while that queue gains partitions.
//!
//! Only the partition that accepted a message recognises its repeat. So every leader of the topic
//! must choose the same partition, whatever it knows of the queue's growth. A subscription's
//! *spread* fixes the partitions to choose from. It applies only to messages published after it, so
//! a replica that has a message also has its spread.

use super::Topic;
use crate::command::topic::{GrownQueue, PartitionSpread};

/// The limit on one subscription's spreads. More growth is ignored until old messages are dropped.
const SPREADS_MAX: usize = 16;

impl Topic {
    pub(super) fn record_spread(&mut self, grown: GrownQueue) {
        let Some(found) = self.subscriptions.get(grown.subscription) else {
            return;
        };
        // Group ids only rise, so a lower one comes from a node with an outdated catalog.
        let known = found.spreads.last().map_or(0, |spread| spread.last_partition);
        if grown.last_partition <= known {
            return;
        }
        let mut subscription = (**found).clone();
        let spreads = &mut subscription.spreads;
        spreads
            .push(PartitionSpread { after: self.log.last(), last_partition: grown.last_partition });
        let oldest = self.oldest().map_or(u64::MAX, |oldest| oldest.first);
        let begun = spreads.iter().filter(|spread| spread.after < oldest).count();
        spreads.drain(..begun.saturating_sub(1));
        if spreads.len() <= SPREADS_MAX {
            self.subscriptions.put(subscription);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::{apply, end_round, publish, reloaded, subscribe};
    use super::*;
    use crate::command::topic::{FinishRound, TopicOp};
    use crate::{Machine, MachineKind};

    /// Reports a new last partition, reloads the topic, and returns its only subscription's
    /// spreads.
    fn grow(topic: &mut Machine, last_partition: u64) -> Vec<(u64, u64)> {
        let advance = FinishRound {
            round: topic.as_topic().unwrap().round(),
            grown: vec![GrownQueue { subscription: 1, last_partition }],
            ..FinishRound::default()
        };
        apply(topic, 1_000, b"", TopicOp::Advance(advance));
        *topic = reloaded(topic);
        let subscription = topic.as_topic().unwrap().subscriptions().next().unwrap();
        let spreads = subscription.spreads.iter();
        spreads.map(|spread| (spread.after, spread.last_partition)).collect()
    }

    #[test]
    fn a_spread_applies_to_later_messages_and_stays_while_the_log_has_them() {
        let mut topic = Machine::new(MachineKind::Topic);
        subscribe(&mut topic, "queue");
        publish(&mut topic, 1_000, &["a", "b"]);
        assert_eq!(grow(&mut topic, 7), [(2, 7)]);
        publish(&mut topic, 1_000, &["c", "d"]);
        assert_eq!(grow(&mut topic, 7), [(2, 7)]);
        assert_eq!(grow(&mut topic, 6), [(2, 7)]);
        end_round(&mut topic, 3, 3, &[]);
        assert_eq!(grow(&mut topic, 9), [(2, 7), (4, 9)]);
        publish(&mut topic, 1_000, &["e"]);
        end_round(&mut topic, 5, 4, &[]);
        assert_eq!(grow(&mut topic, 13), [(4, 9), (5, 13)]);
    }

    #[test]
    fn spreads_are_bounded_and_none_in_use_is_dropped() {
        let mut topic = Machine::new(MachineKind::Topic);
        subscribe(&mut topic, "queue");
        let bound = SPREADS_MAX as u64;
        for group in 1..=bound + 2 {
            publish(&mut topic, 1_000, &["kept"]);
            let expected = (1..=group.min(bound)).map(|group| (group, group));
            assert_eq!(grow(&mut topic, group), Vec::from_iter(expected));
        }
    }
}
