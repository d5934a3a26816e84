//! The values that nodes store in items. They are opaque to the machine.

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::command::catalog::ResourceKey;

/// A platform endpoint: an app on a device. Its key is the endpoint's id, and its alias a digest of
/// the token.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Device {
    /// By what the push service knows it.
    #[prost(string, tag = "1")]
    pub token: String,
    /// What its owner keeps with it.
    #[prost(string, tag = "2")]
    pub user_data: String,
    /// Whether it gets messages.
    #[prost(bool, tag = "3")]
    pub enabled: bool,
    /// The attributes that only Baidu's endpoints have, by name.
    #[prost(btree_map = "string, string", tag = "4")]
    pub baidu: BTreeMap<String, String>,
}

/// What an account knows of text messages. Keys are digests of the number, or of a word.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TextItem {
    /// What it is.
    #[prost(oneof = "TextItemKind", tags = "1, 2")]
    pub kind: Option<TextItemKind>,
}

/// The kinds of such items.
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum TextItemKind {
    /// A phone number.
    #[prost(message, tag = "1")]
    Phone(Phone),
    /// What was spent.
    #[prost(message, tag = "2")]
    Spend(Spend),
}

/// A phone number.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Phone {
    /// The number, such as `+15551234567`.
    #[prost(string, tag = "1")]
    pub number: String,
    /// Whether its owner wants no more messages.
    #[prost(bool, tag = "2")]
    pub opted_out: bool,
    /// Whether it belongs to the sandbox.
    #[prost(bool, tag = "3")]
    pub sandboxed: bool,
    /// Whether its owner has sent back the password.
    #[prost(bool, tag = "4")]
    pub verified: bool,
    /// The password that verifies it; empty once that has happened.
    #[prost(string, tag = "5")]
    pub password: String,
    /// When the password was sent.
    #[prost(uint64, tag = "6")]
    pub password_sent_ms: u64,
}

/// What text messages have cost in a month.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Spend {
    /// The month, as 202612.
    #[prost(uint32, tag = "1")]
    pub month: u32,
    /// Millionths of a US dollar.
    #[prost(uint64, tag = "2")]
    pub micro_usd: u64,
}

/// What a group of a table's items has under a key, which is a digest of the item's primary key.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct TableItem {
    /// The item's attributes, as AWS JSON has them; nothing if there is no item yet.
    #[prost(bytes = "bytes", tag = "1")]
    pub attributes: Bytes,
    /// The idempotency key of the call that wrote it.
    #[prost(bytes = "bytes", tag = "2")]
    pub writer: Bytes,
    /// The attributes that this call answered, or nothing.
    #[prost(bytes = "bytes", tag = "3")]
    pub answer: Bytes,
    /// What becomes of the item if a transaction over several tables takes place.
    #[prost(message, optional, tag = "4")]
    pub pending: Option<PendingWrite>,
    /// There is no item: this is what became of such a transaction, whose number is the key.
    #[prost(message, optional, tag = "5")]
    pub decision: Option<Decision>,
}

/// A write that waits for the decision about its transaction.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct PendingWrite {
    /// The transaction's number, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub transaction: Bytes,
    /// The table that has the decision.
    #[prost(message, optional, tag = "2")]
    pub home: Option<ResourceKey>,
    /// The group of that table. Another one would be that of another table with its name.
    #[prost(uint64, tag = "3")]
    pub home_group: u64,
    /// The attributes of the item then; nothing if it goes.
    #[prost(bytes = "bytes", tag = "4")]
    pub attributes: Bytes,
    /// The idempotency key of the call.
    #[prost(bytes = "bytes", tag = "5")]
    pub writer: Bytes,
}

/// What became of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Decision {
    /// Whether it took place. If not, it never will.
    #[prost(bool, tag = "1")]
    pub committed: bool,
    /// When that was decided, in seconds since the Unix epoch.
    #[prost(uint64, tag = "2")]
    pub at_seconds: u64,
}
