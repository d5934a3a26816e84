//! Adds messages.

use std::collections::BTreeMap;

use bytes::Bytes;

/// Adds messages for all subscribers, in order. Replies
/// [`Published`](super::TopicAnswer::Published), with an entry for each.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Publish {
    /// The messages.
    #[prost(message, repeated, tag = "1")]
    pub entries: Vec<PublishEntry>,
}

/// One message to add.
#[derive(Clone, PartialEq, prost::Message)]
pub struct PublishEntry {
    /// The message, UTF-8.
    #[prost(bytes = "bytes", tag = "1")]
    pub body: Bytes,
    /// The rest of it, an encoded [`MessageFields`]. The machine does not look inside.
    #[prost(bytes = "bytes", tag = "2")]
    pub fields: Bytes,
    /// Message group; empty for none.
    #[prost(string, tag = "3")]
    pub group: String,
    /// Deduplication id (explicit or content based); empty on standard topics.
    #[prost(string, tag = "4")]
    pub deduplication_id: String,
}

/// What a message has beside its body, as the node encodes it into [`PublishEntry::fields`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct MessageFields {
    /// Message attributes in the form that a queue's messages have them: an encoded
    /// [`Attributes`](crate::command::queue::Attributes).
    #[prost(bytes = "bytes", tag = "1")]
    pub attributes: Bytes,
    /// The subject, or empty.
    #[prost(string, tag = "2")]
    pub subject: String,
    /// Bodies for subscribers of single protocols, by protocol.
    #[prost(btree_map = "string, string", tag = "3")]
    pub bodies: BTreeMap<String, String>,
}
