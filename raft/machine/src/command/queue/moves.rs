//! Commands that move messages between partitions.

use bytes::Bytes;
use raft_types::GroupId;

/// Accepts messages from another partition, each once: an entry at or below that origin's highest
/// number is a duplicate. Replies [`Outcomes`](super::Outcomes) with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Accept {
    /// The group of the partition that they leave.
    #[prost(uint64, tag = "1")]
    pub origin: u64,
    /// The messages, by their number.
    #[prost(message, repeated, tag = "2")]
    pub messages: Vec<Incoming>,
    /// From a topic: the number of directly preceding subscriptions that have ended.
    #[prost(uint64, tag = "3")]
    pub ended_before: u64,
}

/// A message from another group. Unless it is made new, it keeps its id and, on a standard queue,
/// its send time.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Incoming {
    /// Its number in the outbox.
    #[prost(uint64, tag = "1")]
    pub number: u64,
    /// Message id, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub message_id: Bytes,
    /// The body.
    #[prost(bytes = "bytes", tag = "3")]
    pub body: Bytes,
    /// An encoded [`Attributes`](super::Attributes).
    #[prost(bytes = "bytes", tag = "4")]
    pub attributes: Bytes,
    /// When it was sent.
    #[prost(uint64, tag = "5")]
    pub sent_ms: u64,
    /// When it was first received; 0 if that shall be forgotten.
    #[prost(uint64, tag = "6")]
    pub first_received_ms: u64,
    /// Message group, or empty.
    #[prost(string, tag = "7")]
    pub group: String,
    /// Deduplication id, or empty.
    #[prost(string, tag = "8")]
    pub deduplication_id: String,
    /// It becomes a new message, with an id and a time of its own.
    #[prost(bool, tag = "9")]
    pub made_new: bool,
    /// It was published to a topic. It is treated as if it had been sent to the queue: it is made
    /// new, and dropped if its deduplication id was seen.
    #[prost(bool, tag = "10")]
    pub published: bool,
    /// Delay before it becomes visible.
    #[prost(uint64, tag = "11")]
    pub delay_ms: u64,
}

impl Accept {
    /// The origins of the same subscription, each with the number of those directly before it that
    /// have ended. None if these are not known, or if it comes from no subscription.
    pub(crate) fn ended_origins(&self) -> impl Iterator<Item = (u64, u64)> + use<> {
        // Before the first subscription there are those of another topic.
        let count_max = (self.origin % (1 << SUBSCRIPTION_BITS)).saturating_sub(1);
        let count = self.ended_before.min(count_max);
        let is_known = self.origin & OF_SUBSCRIPTION != 0 && count > 0;
        let origins = [self.origin & !OF_DEAD_LETTERS, self.origin | OF_DEAD_LETTERS];
        let origins = origins.into_iter().filter(move |_| is_known);
        origins.map(move |origin| (origin, count))
    }
}

const OF_SUBSCRIPTION: u64 = 1 << 63;
const OF_DEAD_LETTERS: u64 = 1 << 62;
const SUBSCRIPTION_BITS: u32 = 27;

/// The value of [`Accept::origin`] for messages from a topic. Each subscription is one origin, and
/// its dead letters are another, because a queue accepts an origin's messages only in order.
///
/// # Panics
/// If the group id needs more than 35 bits, or the subscription number more than 27.
pub fn origin_of_subscription(topic: GroupId, subscription: u64, dead_letters: bool) -> u64 {
    assert!(topic.0 < 1 << 35 && subscription < 1 << SUBSCRIPTION_BITS, "a number is too large");
    let dead_letters = if dead_letters { OF_DEAD_LETTERS } else { 0 };
    OF_SUBSCRIPTION | dead_letters | topic.0 << SUBSCRIPTION_BITS | subscription
}

/// Has messages leave on behalf of a move task. A task moves what was there when its first command
/// came; of the messages named here, those leave that a receive could have taken, in their order.
/// Replies [`Outcomes`](super::Outcomes) with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Move {
    /// The number of the task. A command of an older task than the latest one does nothing.
    #[prost(uint64, tag = "1")]
    pub task: u64,
    /// The messages to move.
    #[prost(message, repeated, tag = "2")]
    pub messages: Vec<Moved>,
    /// Whether this is the task's last command here.
    #[prost(bool, tag = "3")]
    pub close: bool,
}

/// One message to move.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Moved {
    /// Its sequence within the partition.
    #[prost(uint64, tag = "1")]
    pub sequence: u64,
    /// The partition that it is to go to.
    #[prost(uint64, tag = "2")]
    pub target: u64,
}

/// Removes all entries of the outbox up to a number that are for one partition. Replies
/// [`Outcomes`](super::Outcomes) with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Acknowledge {
    /// The partition that the messages were to go to.
    #[prost(uint64, tag = "1")]
    pub target: u64,
    /// The number of the last entry to remove.
    #[prost(uint64, tag = "2")]
    pub up_to: u64,
    /// The target does not exist any more: the messages come back to their place in the order.
    #[prost(bool, tag = "3")]
    pub returned: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_subscription_speaks_for_its_own_topic() {
        let ended = |origin, ended_before| {
            let messages = Vec::new();
            let accept = Accept { origin, messages, ended_before };
            accept.ended_origins().collect::<Vec<_>>()
        };
        let of = |subscription, dead| origin_of_subscription(GroupId(7), subscription, dead);
        let both = |count| [(of(5, false), count), (of(5, true), count)];
        assert_eq!(ended(of(5, false), 3), both(3));
        assert_eq!(ended(of(5, true), u64::MAX), both(4));
        assert_eq!(ended(of(1, false), 1), []);
        assert_eq!(ended(7, 1), [], "a group");
    }
}
