//! Commands that move messages into and out of a queue partition, each exactly once.
//!
//! Dead letters, redrives and a topic's deliveries all cross from one Raft group to another. A
//! leaving message waits in its group's outbox under a rising number. The leader proposes
//! [`AcceptMessages`] at the target, which ignores numbers that it has seen, and then [`AcknowledgeOutbox`] at
//! the source.

use bytes::Bytes;
use raft_types::GroupId;

/// Accepts messages from another partition, each once: an entry at or below that origin's highest
/// number is a duplicate. Replies [`QueueOutcomes`](super::QueueOutcomes) with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AcceptMessages {
    /// The sending group, or a subscription ([`origin_of_subscription`]).
    #[prost(uint64, tag = "1")]
    pub origin: u64,
    /// The messages, by ascending number.
    #[prost(message, repeated, tag = "2")]
    pub messages: Vec<IncomingMessage>,
    /// From a topic: the number of directly preceding subscriptions that have ended.
    #[prost(uint64, tag = "3")]
    pub ended_before: u64,
}

/// A message from another group. Unless it is made new, it keeps its id and, on a standard queue,
/// its send time.
#[derive(Clone, PartialEq, prost::Message)]
pub struct IncomingMessage {
    /// The message's number in the sender's outbox.
    #[prost(uint64, tag = "1")]
    pub number: u64,
    /// Message id, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub message_id: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    pub body: Bytes,
    /// An encoded [`StoredAttributes`](super::StoredAttributes).
    #[prost(bytes = "bytes", tag = "4")]
    pub attributes: Bytes,
    /// When the message was first sent.
    #[prost(uint64, tag = "5")]
    pub sent_ms: u64,
    /// When the message was first received; 0 resets that time.
    #[prost(uint64, tag = "6")]
    pub first_received_ms: u64,
    /// Message group, or empty.
    #[prost(string, tag = "7")]
    pub group: String,
    /// Deduplication id, or empty.
    #[prost(string, tag = "8")]
    pub deduplication_id: String,
    /// Whether this becomes a new message, with a new id and send time.
    #[prost(bool, tag = "9")]
    pub made_new: bool,
    /// Whether a topic published the message. It is then treated as a send: it becomes a new
    /// message, or is dropped if its deduplication id is known.
    #[prost(bool, tag = "10")]
    pub published: bool,
    /// The delay before the message becomes visible.
    #[prost(uint64, tag = "11")]
    pub delay_ms: u64,
}

impl AcceptMessages {
    /// Yields both origins of the subscription, each with the count of directly preceding ones that
    /// have ended. Yields nothing if that count is 0, or the sender is not a subscription.
    pub(crate) fn ended_origins(&self) -> impl Iterator<Item = (u64, u64)> + use<> {
        // The origins before a topic's first subscription belong to another topic.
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

/// The value of [`AcceptMessages::origin`] for messages from a topic. Each subscription is one
/// origin, and its dead letters are another, because a queue accepts an origin's messages only in
/// order.
///
/// # Panics
/// If the group id needs more than 35 bits, or the subscription number more than 27.
pub fn origin_of_subscription(topic: GroupId, subscription: u64, dead_letters: bool) -> u64 {
    assert!(topic.0 < 1 << 35 && subscription < 1 << SUBSCRIPTION_BITS, "a number is too large");
    let dead_letters = if dead_letters { OF_DEAD_LETTERS } else { 0 };
    OF_SUBSCRIPTION | dead_letters | topic.0 << SUBSCRIPTION_BITS | subscription
}

/// Puts messages into the outbox for a move task. A task covers the messages that existed at its
/// first command. Of those listed here, only the ones that a receive could take are moved, in
/// order. Replies [`QueueOutcomes`](super::QueueOutcomes) with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct MoveMessages {
    /// The number of the task. A command of an older task than the latest one does nothing.
    #[prost(uint64, tag = "1")]
    pub task: u64,
    /// The messages to move.
    #[prost(message, repeated, tag = "2")]
    pub messages: Vec<MessageToMove>,
    /// Whether this is the task's last command here.
    #[prost(bool, tag = "3")]
    pub close: bool,
}

/// One message to move.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct MessageToMove {
    /// The message's sequence within the partition.
    #[prost(uint64, tag = "1")]
    pub sequence: u64,
    /// The group of the destination partition.
    #[prost(uint64, tag = "2")]
    pub target: u64,
}

/// Removes all entries of the outbox up to a number that are for one partition. Replies
/// [`QueueOutcomes`](super::QueueOutcomes) with one outcome.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AcknowledgeOutbox {
    /// The group of the destination partition.
    #[prost(uint64, tag = "1")]
    pub target: u64,
    /// The number of the last entry to remove.
    #[prost(uint64, tag = "2")]
    pub up_to: u64,
    /// Whether the target no longer exists. The messages then return to their positions in the
    /// queue.
    #[prost(bool, tag = "3")]
    pub returned: bool,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ended_origins_stay_within_one_topic() {
        let ended = |origin, ended_before| {
            let messages = Vec::new();
            let accept = AcceptMessages { origin, messages, ended_before };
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
