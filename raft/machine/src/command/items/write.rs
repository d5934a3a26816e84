//! Writes of several items, all of them or none.

use bytes::Bytes;

/// Writes several items, if each of them still has the version that its write names. Replies
/// `Done`, `Conflict`, `Full` or `Mismatch`.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct WriteItems {
    /// The writes. No two of them have the same key.
    #[prost(message, repeated, tag = "1")]
    pub writes: Vec<ItemWrite>,
    /// How many items there may be afterwards. More are refused only if their number grows.
    #[prost(uint32, tag = "2")]
    pub items_max: u32,
    /// How many bytes all their values may have afterwards, likewise.
    #[prost(uint64, tag = "3")]
    pub bytes_max: u64,
    /// 16 bytes of its own. A repetition of a write that was done replies `Done`,
    /// whatever became of the items since.
    #[prost(bytes = "bytes", tag = "4")]
    pub invocation: Bytes,
    /// A digest of the call's parameters. From level 9 on, a write replies `Mismatch` if its
    /// invocation was done with another digest.
    #[prost(fixed64, tag = "5")]
    pub parameters: u64,
}

/// What becomes of one item.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ItemWrite {
    /// Its key, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub key: Bytes,
    /// The version that it must have; 0 if there must be no such item.
    #[prost(uint64, tag = "2")]
    pub version: u64,
    /// Whether it stays as it is. Only its version counts then.
    #[prost(bool, tag = "3")]
    pub stays: bool,
    /// Its new value; none to remove it.
    #[prost(bytes = "bytes", optional, tag = "4")]
    pub value: Option<Bytes>,
}

/// There is no room for more items.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Full {}
