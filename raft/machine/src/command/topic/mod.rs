//! Commands and replies of an SNS topic: publishing, subscriptions and delivery progress.
//!
//! A topic stores each published message once, in a log. A worker on the leader's node delivers new
//! messages to all subscribers in *rounds*, and records each round with [`FinishRound`]. A
//! subscriber that misses a round is *behind*, and catches up alone. `crate::topic` applies these
//! commands.

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::Message as _;

use super::set_level::SetLevel;
use crate::command::queue::SentMessages;

mod delivery;
mod subscriptions;

pub use delivery::{DeliveryFields, DeliveryKind};
pub use subscriptions::{
    ArchiveReplay, ConfirmSubscription, CreateSubscription, EndSubscription,
    ListTopicSubscriptions, ListedSubscriptions, PartitionSpread, SUBSCRIPTION_BYTES_MAX,
    SetSubscription, TopicSubscription,
};

/// One command to a topic.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TopicCommand {
    /// The API call's idempotency key (`base/idempotency.rs`): 16 bytes, or empty for none.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    #[prost(oneof = "TopicOp", tags = "2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 40, 41")]
    pub op: Option<TopicOp>,
}

impl TopicCommand {
    /// The tag of [`TopicOp::Configure`].
    pub(crate) const CONFIGURE: u32 = 9;

    /// Encodes a command without an idempotency key, for a node's own work.
    pub fn encoded(op: TopicOp) -> Bytes {
        let command = TopicCommand { invocation: Bytes::new(), op: Some(op) };
        command.encode_to_vec().into()
    }
}

/// The operations of a topic.
#[derive(Clone, PartialEq, prost::Oneof)]
#[allow(clippy::large_enum_variant, reason = "a box would cost more than the rare move")]
pub enum TopicOp {
    /// Adds messages for all subscribers.
    #[prost(message, tag = "2")]
    Publish(PublishMessages),
    /// Records a finished round of deliveries.
    #[prost(message, tag = "3")]
    Advance(FinishRound),
    /// Creates a subscription, or returns an existing one that matches.
    #[prost(message, tag = "4")]
    Subscribe(CreateSubscription),
    /// Confirms a subscription.
    #[prost(message, tag = "5")]
    Confirm(ConfirmSubscription),
    /// Changes attributes of a subscription.
    #[prost(message, tag = "6")]
    SetSubscription(SetSubscription),
    /// Ends a subscription.
    #[prost(message, tag = "7")]
    Unsubscribe(EndSubscription),
    /// Reads subscriptions.
    #[prost(message, tag = "8")]
    List(ListTopicSubscriptions),
    /// Adopts the topic's settings. Proposed by the group's leader whenever the catalog's are
    /// newer.
    #[prost(message, tag = "9")]
    Configure(ConfigureTopic),
    /// Records the progress of a lagging subscriber.
    #[prost(message, tag = "10")]
    CatchUp(LaggingSubscriber),
    /// Adds messages from another group's outbox.
    #[prost(message, tag = "11")]
    Accept(AcceptPublished),
    /// Raises the topic's level. Proposed by the group's leader whenever the cluster's is higher.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
    /// Replaces the oldest local data with an object in a bucket.
    #[prost(message, tag = "41")]
    Tier(super::tier::TierBlocks),
}

/// Copies the settings that a topic's machine needs from the catalog. Replies [`TopicDone`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ConfigureTopic {
    /// The version of the catalog's record.
    #[prost(uint64, tag = "1")]
    pub version: u64,
    /// Whether deduplication ids count within their message group, and not within the topic.
    #[prost(bool, tag = "2")]
    pub deduplicate_by_group: bool,
    /// How long messages are kept for replays; 0 if they are not.
    #[prost(uint64, tag = "3")]
    pub archive_ms: u64,
}

/// Adds messages for all subscribers, in order. Replies
/// [`Published`](TopicAnswer::Published), with an entry for each.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PublishMessages {
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<PublishEntry>,
}

/// Publishes messages from another group, each once: one at or below that origin's highest number
/// is a duplicate. Replies [`TopicDone`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct AcceptPublished {
    /// The sending group.
    #[prost(uint64, tag = "1")]
    pub origin: u64,
    /// The rising number of each entry.
    #[prost(uint64, repeated, tag = "2")]
    pub numbers: Vec<u64>,
    #[prost(message, repeated, tag = "3")]
    pub entries: Vec<PublishEntry>,
}

/// One message to add.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PublishEntry {
    /// The message: UTF-8, or an [envelope](crate::command::envelope).
    #[prost(bytes = "bytes", tag = "1")]
    pub body: Bytes,
    /// The other fields, an encoded [`MessageFields`]. They are opaque to the machine.
    /// If they have bodies and the message is sealed, they are in an envelope too.
    #[prost(bytes = "bytes", tag = "2")]
    pub fields: Bytes,
    /// Message group; empty for none.
    #[prost(string, tag = "3")]
    pub group: String,
    /// Deduplication id (explicit or content based); empty on standard topics.
    #[prost(string, tag = "4")]
    pub deduplication_id: String,
}

/// A message's fields other than its body, encoded into [`PublishEntry::fields`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct MessageFields {
    /// Message attributes in the form that a queue's messages have them: an encoded
    /// [`StoredAttributes`](crate::command::queue::StoredAttributes).
    #[prost(bytes = "bytes", tag = "1")]
    pub attributes: Bytes,
    /// The subject, or empty.
    #[prost(string, tag = "2")]
    pub subject: String,
    /// Bodies for subscribers of single protocols, by protocol.
    #[prost(btree_map = "string, string", tag = "3")]
    pub bodies: BTreeMap<String, String>,
}

/// Ends a round, in which messages up to a sequence went to all subscribers that were not behind.
/// Does nothing if another round has ended since this one began. Replies [`TopicDone`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct FinishRound {
    /// The number of rounds that had ended when this one began.
    #[prost(uint64, tag = "1")]
    pub round: u64,
    /// The sequence of the last message that the round delivered.
    #[prost(uint64, tag = "2")]
    pub to: u64,
    /// The subscribers that fell behind in this round, and those that caught up. The latter have
    /// reached `to`.
    #[prost(message, repeated, tag = "3")]
    pub subscribers: Vec<LaggingSubscriber>,
    /// Subscriptions whose queues have more partitions than they use.
    #[prost(message, repeated, tag = "4")]
    pub grown: Vec<GrownQueue>,
}

/// Starts a new [`PartitionSpread`] for the messages that are published from now on.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct GrownQueue {
    /// The subscription's number.
    #[prost(uint64, tag = "1")]
    pub subscription: u64,
    /// The group of the last partition of the subscribed queue.
    #[prost(uint64, tag = "2")]
    pub last_partition: u64,
}

/// The progress of a subscriber that is behind the others. As an operation, it records that
/// progress, unless the subscriber is no longer behind. Replies [`TopicDone`].
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct LaggingSubscriber {
    /// The subscription's number.
    #[prost(uint64, tag = "1")]
    pub subscription: u64,
    /// The sequence of the last message that this subscriber no longer needs.
    #[prost(uint64, tag = "2")]
    pub done: u64,
}

/// The reply to a command.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TopicReply {
    #[prost(oneof = "TopicAnswer", tags = "1, 2, 3, 4, 5")]
    pub answer: Option<TopicAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
#[expect(clippy::large_enum_variant, reason = "an answer is moved once and never stored")]
pub enum TopicAnswer {
    /// Success, without a result.
    #[prost(message, tag = "1")]
    Done(TopicDone),
    /// The messages that were added.
    #[prost(message, tag = "2")]
    Published(SentMessages),
    /// The subscription after the command.
    #[prost(message, tag = "3")]
    Subscription(TopicSubscription),
    #[prost(message, tag = "4")]
    Listed(ListedSubscriptions),
    #[prost(enumeration = "TopicRejection", tag = "5")]
    Rejected(i32),
}

/// Success, without a result.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct TopicDone {}

/// Reasons for a rejection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum TopicRejection {
    /// Never sent by this version.
    Unspecified = 0,
    /// There is no such subscription.
    NoSuchSubscription = 1,
    /// The endpoint has subscribed with other attributes.
    SubscriptionDiffers = 2,
    /// No subscription waits for this token.
    NoSuchToken = 3,
    /// The topic has reached its quota of subscriptions, or has run out of subscription numbers.
    TooManySubscriptions = 4,
    /// The subscription would exceed [`SUBSCRIPTION_BYTES_MAX`].
    SubscriptionTooLarge = 8,
    /// The endpoint was asked to confirm too often.
    TooManyReminders = 10,
}
