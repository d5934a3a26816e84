//! Commands and replies of an item store: a replicated map from 16-byte keys to small values.
//!
//! DynamoDB tables, push endpoints and alarms are all stored as items. Their logic runs on the
//! nodes, which read items and then write them conditionally.
//!
//! A write names the version that it replaces, so a retry finds the first attempt's result. Only
//! the reply to [`WriteItems`] is also cached, because its caller would start over after a
//! conflict.

use bytes::Bytes;
use prost::Message as _;

use super::set_level::SetLevel;

mod values;

pub use values::{
    MonthlySpend, PendingWrite, PhoneRecord, PushDevice, TableItem, TextItem, TextItemKind,
    TransactionDecision,
};

/// An item whose key starts with this is work for the leader, such as an alarm. Its group is not
/// parked, and writing it raises [`WorkerWake::WorkItem`](crate::WorkerWake::WorkItem). A digest
/// that starts so by chance only keeps its group open.
pub const WORK_PREFIX: &[u8; 4] = b"work";

/// One command to a group of items.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ItemsCommand {
    #[prost(oneof = "ItemsOp", tags = "2, 3, 4, 5, 6, 7, 8, 40")]
    pub op: Option<ItemsOp>,
}

impl ItemsCommand {
    /// Encodes an operation as a command.
    pub fn encoded(op: ItemsOp) -> Bytes {
        ItemsCommand { op: Some(op) }.encode_to_vec().into()
    }
}

/// The operations on items.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum ItemsOp {
    /// Writes an item.
    #[prost(message, tag = "2")]
    Put(PutItem),
    /// Removes an item.
    #[prost(message, tag = "3")]
    Remove(RemoveItem),
    /// Reads one item, or items in the order of their creation.
    #[prost(message, tag = "4")]
    Read(ReadItems),
    /// Writes several items atomically.
    #[prost(message, tag = "5")]
    Write(WriteItems),
    /// Reads items in the order of their keys.
    #[prost(message, tag = "6")]
    List(ListItems),
    /// Adds an event to the outbox, together with its cause.
    #[prost(message, tag = "7")]
    Announce(AnnounceEvent),
    /// Removes the events up to this number from the outbox.
    #[prost(uint64, tag = "8")]
    Announced(u64),
    /// Raises the machine's level. Proposed by the group's leader whenever the cluster's is higher.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
}

/// A value in an item store, with its key and version.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct StoredItem {
    /// The key, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// A second key of 16 bytes, or empty. No two items share an alias.
    #[prost(bytes = "bytes", tag = "2")]
    pub alias: Bytes,
    /// The value, which is opaque to the machine.
    #[prost(bytes = "bytes", tag = "3")]
    pub value: Bytes,
    /// Rises with each write, across the whole group.
    #[prost(uint64, tag = "4")]
    pub version: u64,
    /// Rises with each new item. Items are listed in this order.
    #[prost(uint64, tag = "5")]
    pub number: u64,
}

/// Writes an item. Replies [`ItemsAnswer::Written`] or [`ItemsAnswer::Conflict`].
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct PutItem {
    /// The key, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// The alias, 16 bytes, or empty.
    #[prost(bytes = "bytes", tag = "2")]
    pub alias: Bytes,
    #[prost(bytes = "bytes", tag = "3")]
    pub value: Bytes,
    /// The version to replace; 0 if the item must not exist.
    #[prost(uint64, tag = "4")]
    pub version: u64,
}

/// Removes an item. Replies [`ItemsAnswer::Done`], even if it did not exist.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct RemoveItem {
    /// The key, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
}

/// Applies a cause, and adds an event to the outbox if that changed something. So a retry adds
/// none. Replies as the cause does, or [`ItemsAnswer::Full`] if the outbox has no room.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct AnnounceEvent {
    /// The event to add to the outbox.
    #[prost(message, required, tag = "1")]
    pub event: ItemEvent,
    /// The change that the event reports.
    #[prost(oneof = "EventCause", tags = "2, 3, 4")]
    pub cause: Option<EventCause>,
}

/// What an event reports.
#[derive(Clone, PartialEq, Eq, prost::Oneof)]
pub enum EventCause {
    /// An item is written.
    #[prost(message, tag = "2")]
    Put(PutItem),
    /// An item is removed.
    #[prost(message, tag = "3")]
    Remove(RemoveItem),
    /// Something happened outside the group. Its idempotency key has 16 bytes.
    #[prost(bytes = "bytes", tag = "4")]
    Outside(Bytes),
}

/// A message that waits in the outbox for the group's leader. It is opaque to the machine.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ItemEvent {
    /// Selects where the leader sends the event.
    #[prost(uint32, tag = "1")]
    pub kind: u32,
    /// The content, of about a kilobyte at most.
    #[prost(bytes = "bytes", tag = "2")]
    pub body: Bytes,
}

/// Reads items. Replies [`ItemsAnswer::Found`].
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ReadItems {
    /// The key of one item; empty for all.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// Only items with a greater number are read.
    #[prost(uint64, tag = "2")]
    pub after: u64,
    /// The limit on items.
    #[prost(uint32, tag = "3")]
    pub max: u32,
}

/// Reads items in the order of their keys. Replies [`ItemsAnswer::Found`], with as many items as
/// fit into one reply.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ListItems {
    /// The lowest key, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub first: Bytes,
    /// The highest key, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub last: Bytes,
    /// The limit on items.
    #[prost(uint32, tag = "3")]
    pub max: u32,
}

/// The reply to a command.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ItemsReply {
    #[prost(oneof = "ItemsAnswer", tags = "1, 2, 3, 4, 5, 6")]
    pub answer: Option<ItemsAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum ItemsAnswer {
    /// Success, without a result.
    #[prost(message, tag = "1")]
    Done(ItemsDone),
    /// The item as it was written.
    #[prost(message, tag = "2")]
    Written(StoredItem),
    /// Nothing was written.
    #[prost(message, tag = "3")]
    Conflict(ItemConflict),
    /// Items, in the order of their numbers.
    #[prost(message, tag = "4")]
    Found(FoundItems),
    /// Nothing was written, because a limit was reached.
    #[prost(message, tag = "5")]
    Full(ItemsFull),
    /// Nothing was written, because the idempotency key was already used with other parameters.
    #[prost(message, tag = "6")]
    Mismatch(ItemsDone),
}

/// Success, without a result.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ItemsDone {}

/// Why an item was not written.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ItemConflict {
    /// The conflicting item: the same key with another version, or the same alias. `None` if the
    /// item to replace is missing.
    #[prost(message, optional, tag = "1")]
    pub item: Option<StoredItem>,
}

/// Items that were read.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct FoundItems {
    /// Sorted by number for [`ReadItems`], and by key for [`ListItems`].
    #[prost(message, repeated, tag = "1")]
    pub items: Vec<StoredItem>,
    /// Whether the range has more items, for [`ListItems`].
    #[prost(bool, tag = "2")]
    pub more: bool,
    /// The number of items in the group, for [`ListItems`].
    #[prost(uint64, tag = "3")]
    pub count: u64,
    /// The bytes of all values in the group, for [`ListItems`].
    #[prost(uint64, tag = "4")]
    pub bytes: u64,
}

/// Writes several items, if each of them still has the version that its write names. Replies
/// `Done`, `Conflict`, `Full` or `Mismatch`.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct WriteItems {
    /// The writes. No two of them have the same key.
    #[prost(message, repeated, tag = "1")]
    pub writes: Vec<ItemWrite>,
    /// The limit on items. It only rejects writes that add items.
    #[prost(uint32, tag = "2")]
    pub items_max: u32,
    /// The limit on the bytes of all values. It only rejects writes that add bytes.
    #[prost(uint64, tag = "3")]
    pub bytes_max: u64,
    /// The idempotency key, 16 bytes. A retry of a successful write replies `Done`, even if the
    /// items have changed since.
    #[prost(bytes = "bytes", tag = "4")]
    pub invocation: Bytes,
    /// A digest of the call's parameters. The reply is `Mismatch` if the idempotency key was
    /// already used with another digest.
    #[prost(fixed64, tag = "5")]
    pub parameters: u64,
}

/// The write of one item.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ItemWrite {
    /// The key, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// The version that the item must have; 0 if it must not exist.
    #[prost(uint64, tag = "2")]
    pub version: u64,
    /// Whether the version is only checked, and nothing is written.
    #[prost(bool, tag = "3")]
    pub stays: bool,
    /// The new value; `None` removes the item.
    #[prost(bytes = "bytes", optional, tag = "4")]
    pub value: Option<Bytes>,
}

/// There is no room for more items or events.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct ItemsFull {}
