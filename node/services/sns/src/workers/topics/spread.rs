//! Chooses the partition of a standard queue or a delivery stream for a topic's message.
//!
//! The choice depends only on the message's sequence and on the spreads in the topic's state. So a
//! retry goes to the same partition, also from another leader and after the queue has grown.

use raft::command::topic::{GrownQueue, PartitionSpread};
use raft::types::GroupId;

use super::TopicDelivery;
use super::audience::TopicSubscriber;

/// Consecutive messages that go to one partition, so that a small round needs few commands.
const RUN: u64 = 16;

impl TopicDelivery {
    /// The growth to record, if the subscriber has partitions that it does not use yet.
    pub(super) fn grown(&self, to: &TopicSubscriber) -> Option<GrownQueue> {
        let standard = to.queue.as_ref().filter(|queue| !queue.name.ends_with(".fifo"));
        let key = standard.or(to.stream.as_ref().map(|stream| &stream.key))?;
        let last_partition =
            self.internal.catalog.read(|c| match c.resource(key)?.partitions[..] {
                [_, .., last] => Some(last),
                _ => None,
            })?;
        let known = to.spreads.last().map_or(0, |spread| spread.last_partition);
        (last_partition > known).then_some(GrownQueue { subscription: to.number, last_partition })
    }
}

/// The index of a message's partition in `partitions`. `None` if this node does not yet know the
/// partitions that the spread names.
pub(super) fn partition_index(
    spreads: &[PartitionSpread],
    sequence: u64,
    partitions: &[u64],
    was_deleted: impl Fn(GroupId) -> bool,
) -> Option<usize> {
    let Some(spread) = spreads.iter().rfind(|spread| spread.after < sequence) else {
        return Some(0);
    };
    match partitions.iter().position(|group| *group == spread.last_partition) {
        Some(last) => Some((sequence / RUN % (last as u64 + 1)) as usize),
        // The spread belongs to an earlier queue with the same name.
        None => was_deleted(GroupId(spread.last_partition)).then_some(0),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The places of the first eight runs, as a node with these partitions sees them.
    fn indexes(partitions: &[u64], deleted_up_to: u64) -> String {
        let spreads = [(2 * RUN - 1, 11), (4 * RUN - 1, 21)]
            .map(|(after, last_partition)| PartitionSpread { after, last_partition });
        let was_deleted = |group: GroupId| group.0 <= deleted_up_to;
        let indexes =
            (0..8).map(|run| partition_index(&spreads, run * RUN, partitions, was_deleted));
        indexes
            .map(|partition_index| {
                partition_index
                    .map_or("?".to_owned(), |partition_index| partition_index.to_string())
            })
            .collect()
    }

    #[test]
    fn nodes_agree_on_a_place_or_wait_whatever_they_know_of_the_growth() {
        assert_eq!(indexes(&[10], 0), "00??????");
        assert_eq!(indexes(&[10, 11], 0), "0001????");
        assert_eq!(indexes(&[10, 11, 20, 21], 0), "00010123");
        assert_eq!(indexes(&[10, 11, 20, 21, 30], 0), "00010123");
    }

    #[test]
    fn a_new_queue_of_the_same_name_is_not_divided_by_old_spreads() {
        assert_eq!(indexes(&[40, 41, 42, 43], 21), "00000000");
    }
}
