//! The values that SNS and DynamoDB store in items: push endpoints, phone numbers and table items.
//!
//! The item store treats them as opaque bytes, and only nodes decode them. They are defined among
//! the commands because they are on disk too, so their tags must stay as stable.

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::command::catalog::ResourceKey;

/// A platform endpoint: an app on a device. Its key is the endpoint's id, and its alias a digest of
/// the token.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct PushDevice {
    /// The push service's device token.
    #[prost(string, tag = "1")]
    pub token: String,
    /// The owner's custom data.
    #[prost(string, tag = "2")]
    pub user_data: String,
    /// Whether the endpoint gets messages.
    #[prost(bool, tag = "3")]
    pub enabled: bool,
    /// The attributes that only Baidu's endpoints have, by name.
    #[prost(btree_map = "string, string", tag = "4")]
    pub baidu: BTreeMap<String, String>,
}

/// An item of an SMS account. Keys are digests of a phone number or a keyword.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TextItem {
    #[prost(oneof = "TextItemKind", tags = "1, 2")]
    pub kind: Option<TextItemKind>,
}

/// The kinds of items of an SMS account.
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum TextItemKind {
    /// A phone number.
    #[prost(message, tag = "1")]
    Phone(PhoneRecord),
    /// The month's spending.
    #[prost(message, tag = "2")]
    Spend(MonthlySpend),
}

/// A phone number's opt-out and sandbox status.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct PhoneRecord {
    /// The number, such as `+15551234567`.
    #[prost(string, tag = "1")]
    pub number: String,
    /// Whether the number's owner has opted out of messages.
    #[prost(bool, tag = "2")]
    pub opted_out: bool,
    /// Whether the number is in the SMS sandbox.
    #[prost(bool, tag = "3")]
    pub sandboxed: bool,
    /// Whether the number's owner has sent back the password.
    #[prost(bool, tag = "4")]
    pub verified: bool,
    /// The one-time password; empty once the number is verified.
    #[prost(string, tag = "5")]
    pub password: String,
    /// When the password was sent.
    #[prost(uint64, tag = "6")]
    pub password_sent_ms: u64,
}

/// The cost of a month's text messages.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct MonthlySpend {
    /// The month, as 202612.
    #[prost(uint32, tag = "1")]
    pub month: u32,
    /// Millionths of a US dollar.
    #[prost(uint64, tag = "2")]
    pub micro_usd: u64,
}

/// The value stored for a table's item. Its key is a digest of the primary key.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct TableItem {
    /// The item's attributes in AWS's JSON; empty if the item does not exist yet.
    #[prost(bytes = "bytes", tag = "1")]
    pub attributes: Bytes,
    /// The idempotency key of the call that wrote the item.
    #[prost(bytes = "bytes", tag = "2")]
    pub writer: Bytes,
    /// The attributes that this call returned, or empty.
    #[prost(bytes = "bytes", tag = "3")]
    pub answer: Bytes,
    /// The write that applies if a multi-table transaction commits.
    #[prost(message, optional, tag = "4")]
    pub pending: Option<PendingWrite>,
    /// The outcome of such a transaction, in place of an item. The key is the transaction's id.
    #[prost(message, optional, tag = "5")]
    pub decision: Option<TransactionDecision>,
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
    /// That table's group, which distinguishes it from a later table of the same name.
    #[prost(uint64, tag = "3")]
    pub home_group: u64,
    /// The item's new attributes; empty for a delete.
    #[prost(bytes = "bytes", tag = "4")]
    pub attributes: Bytes,
    /// The idempotency key of the call.
    #[prost(bytes = "bytes", tag = "5")]
    pub writer: Bytes,
}

/// The outcome of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct TransactionDecision {
    /// Whether the transaction committed. If not, it never will.
    #[prost(bool, tag = "1")]
    pub committed: bool,
    /// When that was decided, in seconds since the Unix epoch.
    #[prost(uint64, tag = "2")]
    pub at_seconds: u64,
}
