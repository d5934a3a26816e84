//! The catalog command that changes several IAM records atomically.
//!
//! It uses optimistic concurrency control. A node computes the writes from its own replica, and
//! lists what it read. The catalog rejects the command if any of those reads is out of date.

use std::fmt;

use super::records::{ResourceKey, ResourceRecord};

/// Writes and deletes records atomically, if the reads that it was computed from still hold.
/// Replies `Resource` with `result`, or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
#[prost(skip_debug)]
pub struct CatalogTransaction {
    /// Records that must be unchanged.
    #[prost(message, repeated, tag = "1")]
    pub reads: Vec<RecordRead>,
    /// Conditions on ranges of records.
    #[prost(message, repeated, tag = "2")]
    pub ranges: Vec<RangeRead>,
    /// Records to delete. They need not exist.
    #[prost(message, repeated, tag = "3")]
    pub deletes: Vec<ResourceKey>,
    /// Records to create or replace, after the deletes. Only their keys, attributes, tags and
    /// creation times are used.
    #[prost(message, repeated, tag = "4")]
    pub puts: Vec<ResourceRecord>,
    /// The caller's result. The catalog only caches it, so that a retry gets the same one.
    #[prost(message, optional, tag = "5")]
    pub result: Option<ResourceRecord>,
}

/// A record as a transaction saw it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct RecordRead {
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The record's version, or 0 if the record did not exist.
    #[prost(uint64, tag = "2")]
    pub version: u64,
}

/// A condition on all records of a type, account and region. Deleting records never breaks it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct RangeRead {
    /// The range, as a key with an empty name.
    #[prost(message, optional, tag = "1")]
    pub first: Option<ResourceKey>,
    /// The most records that the range may have.
    #[prost(uint64, optional, tag = "2")]
    pub count_max: Option<u64>,
    /// The highest version that a record in the range may have.
    #[prost(uint64, optional, tag = "3")]
    pub version_max: Option<u64>,
}

impl CatalogTransaction {
    /// The keys that the transaction writes or deletes. A record without a key yields `None`.
    pub(crate) fn written(&self) -> impl Iterator<Item = Option<&ResourceKey>> {
        let puts = self.puts.iter().map(|record| record.key.as_ref());
        self.deletes.iter().map(Some).chain(puts)
    }
}

impl fmt::Debug for CatalogTransaction {
    /// Shows only keys, because records hold secrets.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let keys = Vec::from_iter(self.written().flatten());
        f.debug_tuple("Transaction").field(&keys).finish()
    }
}
