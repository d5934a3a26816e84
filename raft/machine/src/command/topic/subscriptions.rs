//! The record of an SNS subscription, and the commands that create, confirm, change and end it.
//!
//! Subscriptions are stored in their topic's Raft group, and not in the catalog. So one log orders
//! them with the published messages, and each subscription starts at an exact sequence.

use std::collections::BTreeMap;

use bytes::Bytes;

/// The bound on a subscription, in encoded bytes. Its filter policy may have 256 KiB.
pub const SUBSCRIPTION_BYTES_MAX: usize = 512 << 10;

/// A subscription as the topic holds it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct TopicSubscription {
    /// Rises with each subscription of the topic.
    #[prost(uint64, tag = "1")]
    pub number: u64,
    /// The UUID at the end of the subscription's ARN, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub id: Bytes,
    /// The protocol, such as `sqs`.
    #[prost(string, tag = "3")]
    pub protocol: String,
    /// Where messages go.
    #[prost(string, tag = "4")]
    pub endpoint: String,
    /// The account that subscribed.
    #[prost(string, tag = "5")]
    pub owner: String,
    /// The attributes in canonical form.
    #[prost(btree_map = "string, string", tag = "6")]
    pub attributes: BTreeMap<String, String>,
    /// The confirmation token; empty once confirmed, or if none was needed.
    #[prost(string, tag = "7")]
    pub token: String,
    /// Whether only the owner may end the subscription.
    #[prost(bool, tag = "8")]
    pub authenticated: bool,
    /// The subscription gets only messages with higher sequences.
    #[prost(uint64, tag = "9")]
    pub after: u64,
    /// Messages up to this sequence are replayed. 0 without a replay.
    #[prost(uint64, tag = "10")]
    pub replayed_until: u64,
    /// Messages that were published later are not delivered; 0 for no end.
    #[prost(uint64, tag = "11")]
    pub until_ms: u64,
    /// In answers: whether the replay is still running.
    #[prost(bool, tag = "12")]
    pub is_replaying: bool,
    /// The ARN of the principal that subscribed.
    #[prost(string, tag = "13")]
    pub principal: String,
    /// The token that confirmed the subscription, so that a second confirmation gets the same
    /// reply.
    #[prost(string, tag = "20")]
    pub used_token: String,
    /// When the subscription began to wait for its confirmation.
    #[prost(uint64, tag = "21")]
    pub waits_since_ms: u64,
    /// Whether the subscription has ended. It is then hidden, but its token can restore it.
    #[prost(bool, tag = "22")]
    pub ended: bool,
    /// How often the endpoint subscribed again while the confirmation was pending.
    #[prost(uint64, tag = "30")]
    pub reminders: u64,
    /// For a standard queue, the partitions that get the messages, the oldest entry first. Messages
    /// before the first entry go to the first partition.
    #[prost(message, repeated, tag = "31")]
    pub spreads: Vec<PartitionSpread>,
    /// The start of the replay, if that lies in a tiered object. `after` is then too low.
    #[prost(uint64, tag = "32")]
    pub from_ms: u64,
}

/// The partitions of a standard queue that share a subscription's messages, until the next spread.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct PartitionSpread {
    /// The spread applies to messages with higher sequences.
    #[prost(uint64, tag = "1")]
    pub after: u64,
    /// The group of the last of these partitions. Unlike a count, a group cannot be mistaken for a
    /// part of a later queue with the same name.
    #[prost(uint64, tag = "2")]
    pub last_partition: u64,
}

/// Replays messages of the topic's archive to a subscription.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ArchiveReplay {
    /// The earliest publish time.
    #[prost(uint64, tag = "1")]
    pub from_ms: u64,
    /// The latest publish time; 0 for no end.
    #[prost(uint64, tag = "2")]
    pub until_ms: u64,
}

impl TopicSubscription {
    /// Whether the subscription waits for its confirmation, and gets no messages yet.
    pub fn is_pending(&self) -> bool {
        !self.token.is_empty()
    }
}

/// Creates a subscription, or returns the one with the same protocol and endpoint. Replies
/// [`TopicSubscription`] or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CreateSubscription {
    /// The topic assigns the number, the id and the first message.
    #[prost(message, optional, tag = "1")]
    pub subscription: Option<TopicSubscription>,
    /// The attributes that the caller gave, in canonical form; compared with those of an existing
    /// subscription.
    #[prost(btree_map = "string, string", tag = "2")]
    pub given: BTreeMap<String, String>,
    /// The replay for a new subscription.
    #[prost(message, optional, tag = "3")]
    pub replay: Option<ArchiveReplay>,
    /// How many subscriptions the topic may have, pending ones included.
    #[prost(uint32, optional, tag = "8")]
    pub quota: Option<u32>,
}

/// Confirms the subscription that has this token. Replies [`TopicSubscription`] or a rejection.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfirmSubscription {
    #[prost(string, tag = "1")]
    pub token: String,
    /// Whether only the owner may end the subscription.
    #[prost(bool, tag = "2")]
    pub authenticated: bool,
}

/// Changes attributes of a subscription. Replies [`TopicSubscription`] or a rejection.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct SetSubscription {
    /// The subscription's id, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// New values in canonical form; an empty value removes the attribute.
    #[prost(btree_map = "string, string", tag = "2")]
    pub changes: BTreeMap<String, String>,
    /// A replay to start.
    #[prost(message, optional, tag = "3")]
    pub replay: Option<ArchiveReplay>,
}

/// Ends a subscription, which gets no message that is published afterwards. Replies
/// [`TopicDone`](super::TopicDone), even if the subscription did not exist.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct EndSubscription {
    /// The subscription's id, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// A token that can restore the subscription for a while; empty for none.
    #[prost(string, tag = "2")]
    pub token: String,
}

/// Reads subscriptions, in the order of their ids. Replies [`ListedSubscriptions`].
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ListTopicSubscriptions {
    /// The id of one subscription; empty for all.
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// Only subscriptions after this id are listed; empty for all.
    #[prost(bytes = "bytes", tag = "2")]
    pub after: Bytes,
    /// The limit on subscriptions.
    #[prost(uint32, tag = "3")]
    pub max: u32,
}

/// Subscriptions of a topic, and how many there are.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ListedSubscriptions {
    /// The requested subscriptions.
    #[prost(message, repeated, tag = "1")]
    pub subscriptions: Vec<TopicSubscription>,
    /// The number of confirmed subscriptions.
    #[prost(uint64, tag = "2")]
    pub confirmed: u64,
    /// The number of pending subscriptions.
    #[prost(uint64, tag = "3")]
    pub pending: u64,
    /// The number of ended subscriptions.
    #[prost(uint64, tag = "4")]
    pub deleted: u64,
    /// When the oldest message of the archive was published; 0 if it is empty.
    #[prost(uint64, tag = "5")]
    pub archive_begin_ms: u64,
}
