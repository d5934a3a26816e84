//! Keeps a FIFO queue's order within each message group, with the behaviour recorded on AWS.
//!
//! A group delivers its messages in order, up to the first that is in flight or delayed. So a group
//! is *open* only while its first message is ready, and is locked otherwise. Open groups are
//! ordered by their first message's *turn* (`base/message.rs`). A receive drains one group before
//! it starts the next.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use raft_types::planted::{PlantedBug, planted};

use crate::base::message::{DeliveryTurn, MessageState};

/// All message groups that have messages.
#[derive(Default)]
pub(super) struct MessageGroups {
    by_name: BTreeMap<Arc<str>, MessageGroup>,
    /// The open groups, keyed by the turn and sequence of their first message.
    ready: BTreeMap<(DeliveryTurn, u64), Arc<str>>,
    /// The number of groups that have a message in flight.
    pub(super) in_flight: usize,
}

#[derive(Default)]
pub(super) struct MessageGroup {
    /// The sequences of the group's messages in all states, in ascending order.
    members: VecDeque<u64>,
    in_flight: usize,
    /// The group's key in `MessageGroups::ready`, while the group is open.
    ready: Option<(DeliveryTurn, u64)>,
}

impl MessageGroup {
    /// Returns the sequences of the group's messages, in ascending order.
    pub(super) fn members(&self) -> impl ExactSizeIterator<Item = u64> + Clone {
        self.members.iter().copied()
    }

    pub(super) fn in_flight(&self) -> usize {
        self.in_flight
    }

    /// Returns whether the group's first message is ready.
    pub(super) fn is_open(&self) -> bool {
        self.ready.is_some()
    }
}

impl MessageGroups {
    pub(super) fn len(&self) -> usize {
        self.by_name.len()
    }

    pub(super) fn get(&self, name: &str) -> Option<&MessageGroup> {
        self.by_name.get(name)
    }

    /// Counts the groups that can deliver a message now.
    pub(super) fn open_count(&self) -> usize {
        self.ready.len()
    }

    /// Adds a message that is new, or back from the outbox. `turn` looks up a ready message's turn.
    pub(super) fn insert(
        &mut self,
        name: &str,
        sequence: u64,
        state: MessageState,
        turn: impl Fn(u64) -> Option<DeliveryTurn>,
    ) {
        if !self.by_name.contains_key(name) {
            self.by_name.insert(name.into(), MessageGroup::default());
        }
        self.change(name, turn, |group| {
            let position = group.members.partition_point(|member| *member < sequence);
            group.members.insert(position, sequence);
            group.in_flight += usize::from(matches!(state, MessageState::InFlight(_)));
        });
    }

    /// Removes a message. `turn` looks up a ready message's turn.
    pub(super) fn remove(
        &mut self,
        name: &str,
        sequence: u64,
        state: MessageState,
        turn: impl Fn(u64) -> Option<DeliveryTurn>,
    ) {
        self.change(name, turn, |group| {
            if let Ok(position) = group.members.binary_search(&sequence) {
                group.members.remove(position);
            }
            group.in_flight -= usize::from(matches!(state, MessageState::InFlight(_)));
        });
    }

    /// Records that a message changed its state or turn. `turn` looks up a ready message's turn.
    pub(super) fn change_state(
        &mut self,
        name: &str,
        from: MessageState,
        to: MessageState,
        turn: impl Fn(u64) -> Option<DeliveryTurn>,
    ) {
        self.change(name, turn, |group| {
            group.in_flight += usize::from(matches!(to, MessageState::InFlight(_)));
            group.in_flight -= usize::from(matches!(from, MessageState::InFlight(_)));
        });
    }

    /// Returns the messages for a receive: as many as possible from the first open group, then from
    /// the next.
    pub(super) fn pick(&self, max: usize, is_ready: impl Fn(u64) -> bool) -> Vec<u64> {
        let mut picked = Vec::with_capacity(max);
        for name in self.ready.values() {
            if picked.len() == max {
                break;
            }
            let group = self.by_name.get(name).expect("a ready group has messages");

            let is_unblocked =
                |sequence: &u64| is_ready(*sequence) || planted(PlantedBug::GroupUnlocked);
            let unblocked = group.members().take_while(is_unblocked);
            let ready = unblocked.filter(|sequence| is_ready(*sequence));
            picked.extend(ready.take(max - picked.len()));
        }
        picked
    }

    /// Applies `change` to a group, and then updates the index of open groups.
    fn change(
        &mut self,
        name: &str,
        turn: impl Fn(u64) -> Option<DeliveryTurn>,
        change: impl FnOnce(&mut MessageGroup),
    ) {
        let group = self.by_name.get_mut(name).expect("the group of a message is known");
        let was_ready = group.ready;
        self.in_flight -= usize::from(group.in_flight > 0);
        change(group);
        self.in_flight += usize::from(group.in_flight > 0);
        let key = |sequence: u64| Some((turn(sequence)?.or_of_sequence(sequence), sequence));
        group.ready = if planted(PlantedBug::GroupUnlocked) {
            group.members().find_map(key)
        } else {
            group.members().next().and_then(key)
        };
        let (ready, is_gone) = (group.ready, group.members.is_empty());
        if was_ready != ready {
            if let Some(key) = was_ready {
                self.ready.remove(&key);
            }
            if let Some(key) = ready {
                let (name, _) = self.by_name.get_key_value(name).expect("it was just found");
                self.ready.insert(key, name.clone());
            }
        }
        if is_gone {
            self.by_name.remove(name);
        }
    }
}

/// Maps a message group to a partition's index, or to 0 if there are no partitions.
///
/// The hash must never change, because one partition holds a group's order, lock and deduplication
/// ids.
pub fn partition_of_group(group: &str, partitions: usize) -> usize {
    let hash = crc32c::crc32c(group.as_bytes()) as usize;
    hash.checked_rem(partitions).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_are_spread_evenly() {
        for partitions in [2, 3, 4, 7, 16] {
            let mut counts = vec![0; partitions];
            for number in 0..10_000 {
                counts[partition_of_group(&format!("customer-{number}"), partitions)] += 1;
            }
            let even = 10_000 / partitions;
            let near = |count: &usize| (even * 9 / 10..=even * 11 / 10).contains(count);
            assert!(counts.iter().all(near), "{counts:?}");
        }
    }
}
