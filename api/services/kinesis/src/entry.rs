//! A record that is put, alone or with others.

use std::fmt::{self, Display};

use api_wire::error::ApiError;
use api_wire::types::Blob;
use bytes::Bytes;
use serde::Deserialize;

use super::errors;
use super::hash_key::HashKey;
use super::rules::{HASH_KEY, PARTITION_KEY};
use super::violations::Violations;

/// The data of a record is at most this long, whatever its stream allows.
const DATA_BYTES_MAX: usize = 10 << 20;

/// A record to put.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Its content.
    pub data: Bytes,
    /// Its partition key. Only streams that distribute records themselves take some without one.
    pub partition_key: Option<String>,
    /// What decides which shard gets it: the explicit hash key, or else that of the partition key.
    /// None without a partition key.
    pub hash_key: Option<HashKey>,
}

impl Entry {
    /// What counts towards the limits: its data and its partition key.
    pub fn bytes(&self) -> usize {
        self.data.len() + self.partition_key.as_ref().map_or(0, String::len)
    }
}

/// A record as requests have it.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct EntryWire {
    pub(super) data: Option<Blob>,
    pub(super) partition_key: Option<String>,
    pub(super) explicit_hash_key: Option<String>,
}

impl EntryWire {
    /// Checks a record against the model. Its members' places begin with `place`.
    pub(super) fn check_model(&self, model: &mut Violations, place: impl Display) {
        let at = |member| Place(&place, member);
        match &self.data {
            Some(Blob(data)) => {
                let shown = Buffer(data.len());
                model.length(at("data"), shown, data.len(), (0, DATA_BYTES_MAX));
            }
            None => model.missing(at("data")),
        }
        let hash_key = self.explicit_hash_key.as_deref();
        model.text(at("explicitHashKey"), hash_key, &HASH_KEY);
        model.text(at("partitionKey"), self.partition_key.as_deref(), &PARTITION_KEY);
    }

    /// The record, once the whole request keeps the bounds of the model.
    pub(super) fn check(self) -> Result<Entry, ApiError> {
        let explicit = self.explicit_hash_key.map(|key| {
            let refuse = || errors::invalid_explicit_hash_key(&key);
            HashKey::read(&key).ok_or_else(refuse)
        });
        let explicit = explicit.transpose()?;
        let own = |key: &String| explicit.unwrap_or_else(|| HashKey::of(key));
        Ok(Entry {
            data: self.data.unwrap_or_default().0,
            hash_key: self.partition_key.as_ref().map(own),
            partition_key: self.partition_key,
        })
    }
}

/// The place of a record's member.
struct Place<'a, P>(&'a P, &'static str);

impl<P: Display> Display for Place<'_, P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.0, self.1)
    }
}

/// Bytes as refusals show them.
struct Buffer(usize);

impl Display for Buffer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "'java.nio.HeapByteBuffer[pos=0 lim={0} cap={0}]'", self.0)
    }
}
