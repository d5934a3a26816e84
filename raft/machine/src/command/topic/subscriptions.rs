//! Subscriptions, and the commands about them.

use std::collections::BTreeMap;

use bytes::Bytes;

/// The bound on a subscription, in encoded bytes. Its filter policy may have 256 KiB.
pub const SUBSCRIPTION_BYTES_MAX: usize = 512 << 10;

/// A subscription as the topic holds it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Subscription {
    /// Rises with each subscription of the topic.
    #[prost(uint64, tag = "1")]
    pub number: u64,
    /// The UUID at the end of its ARN, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub id: Bytes,
    /// Such as `sqs`.
    #[prost(string, tag = "3")]
    pub protocol: String,
    /// Where messages go.
    #[prost(string, tag = "4")]
    pub endpoint: String,
    /// The account that subscribed.
    #[prost(string, tag = "5")]
    pub owner: String,
    /// Its attributes in canonical form.
    #[prost(btree_map = "string, string", tag = "6")]
    pub attributes: BTreeMap<String, String>,
    /// The confirmation token; empty once confirmed, or if none was needed.
    #[prost(string, tag = "7")]
    pub token: String,
    /// Whether only its owner may end it.
    #[prost(bool, tag = "8")]
    pub authenticated: bool,
    /// It gets messages with later sequences than this.
    #[prost(uint64, tag = "9")]
    pub after: u64,
    /// Messages up to this sequence are replayed to it. 0 without a replay.
    #[prost(uint64, tag = "10")]
    pub replayed_until: u64,
    /// It gets no messages that were published later than this; 0 for no end.
    #[prost(uint64, tag = "11")]
    pub until_ms: u64,
    /// In answers: whether its replay has not ended.
    #[prost(bool, tag = "12")]
    pub is_replaying: bool,
    /// The ARN of the principal that subscribed.
    #[prost(string, tag = "13")]
    pub principal: String,
    /// The token that confirmed it, so that a second confirmation gets the same reply.
    #[prost(string, tag = "20")]
    pub used_token: String,
    /// Since when it waits to be confirmed.
    #[prost(uint64, tag = "21")]
    pub waits_since_ms: u64,
    /// It has ended and is hidden, but its token can restore it.
    #[prost(bool, tag = "22")]
    pub ended: bool,
    /// How often `Subscribe` was repeated while it waited to be confirmed.
    #[prost(uint64, tag = "30")]
    pub reminders: u64,
    /// The partitions of its standard queue that messages go to, the oldest first. Messages before
    /// the first entry go to the first partition.
    #[prost(message, repeated, tag = "31")]
    pub spreads: Vec<Spread>,
    /// The start of its replay, if that lies in a tiered object. `after` is then too low.
    #[prost(uint64, tag = "32")]
    pub from_ms: u64,
}

/// The partitions of a standard queue that share a subscription's messages, until the next spread.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Spread {
    /// It applies to messages with later sequences than this.
    #[prost(uint64, tag = "1")]
    pub after: u64,
    /// The group of the last of these partitions. Unlike a count, a group cannot be mistaken for a
    /// part of a later queue with the same name.
    #[prost(uint64, tag = "2")]
    pub last_partition: u64,
}

/// Replays messages of the topic's archive to a subscription.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Replay {
    /// The earliest publish time.
    #[prost(uint64, tag = "1")]
    pub from_ms: u64,
    /// The latest publish time; 0 for no end.
    #[prost(uint64, tag = "2")]
    pub until_ms: u64,
}

impl Subscription {
    /// Whether it waits to be confirmed, and gets nothing yet.
    pub fn is_pending(&self) -> bool {
        !self.token.is_empty()
    }
}

/// Makes a subscription, or finds the one with the same protocol and endpoint. Replies
/// [`Subscription`] or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Subscribe {
    /// The subscription. The topic gives it its number, its id and the first message.
    #[prost(message, optional, tag = "1")]
    pub subscription: Option<Subscription>,
    /// The attributes that the caller gave, in canonical form; compared with those of an existing
    /// subscription.
    #[prost(btree_map = "string, string", tag = "2")]
    pub given: BTreeMap<String, String>,
    /// The replay for a new subscription.
    #[prost(message, optional, tag = "3")]
    pub replay: Option<Replay>,
    /// How many subscriptions the topic may have, pending ones included.
    #[prost(uint32, optional, tag = "8")]
    pub quota: Option<u32>,
}

/// Confirms the subscription that has this token. Replies [`Subscription`] or a rejection.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Confirm {
    /// The token.
    #[prost(string, tag = "1")]
    pub token: String,
    /// Whether only its owner may end it.
    #[prost(bool, tag = "2")]
    pub authenticated: bool,
}

/// Changes attributes of a subscription. Replies [`Subscription`] or a rejection.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct SetSubscription {
    /// Its id, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// New values in canonical form; an empty value removes the attribute.
    #[prost(btree_map = "string, string", tag = "2")]
    pub changes: BTreeMap<String, String>,
    /// A replay to start.
    #[prost(message, optional, tag = "3")]
    pub replay: Option<Replay>,
}

/// Ends a subscription. It gets no message that is published afterwards. Replies
/// [`Done`](super::Done), whether there was one or not.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Unsubscribe {
    /// Its id, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// A token that can restore it for a while; empty for none.
    #[prost(string, tag = "2")]
    pub token: String,
}

/// Reads subscriptions, in the order of their ids. Replies [`Listed`].
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct List {
    /// The id of one subscription; empty for all.
    #[prost(bytes = "bytes", tag = "1")]
    pub id: Bytes,
    /// Only those after this id; empty for all.
    #[prost(bytes = "bytes", tag = "2")]
    pub after: Bytes,
    /// The limit on items.
    #[prost(uint32, tag = "3")]
    pub max: u32,
}

/// Subscriptions of a topic, and how many there are.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Listed {
    /// The requested subscriptions.
    #[prost(message, repeated, tag = "1")]
    pub subscriptions: Vec<Subscription>,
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
