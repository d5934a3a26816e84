//! Shared batch handling. A batch has up to ten entries with ids, which can fail individually.

use api_wire::error::{ApiError, FaultParty};
use api_wire::types::text;
use serde::Serialize;

use super::errors;
use super::receipt::ReceiptHandle;

const ENTRIES_MAX: usize = 10;
/// The id of an entry is at most this long.
pub const ID_LENGTH_MAX: usize = 80;

/// The id of an entry: 1 to 80 of `[A-Za-z0-9_-]`, unique within its batch.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub struct EntryId(String);

impl EntryId {
    /// Parses an entry id.
    pub fn parse(text: String) -> Option<EntryId> {
        let valid = (1..=ID_LENGTH_MAX).contains(&text.len())
            && text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_' || b == b'-');
        valid.then_some(EntryId(text))
    }

    /// The id as a string.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

text!(EntryId);

/// An entry with a valid id. Its content may be rejected individually.
#[derive(Debug)]
pub struct BatchRequestEntry<T> {
    /// Its id.
    pub id: EntryId,
    /// The content, or the error that the response lists for it.
    pub content: Result<T, ApiError>,
}

/// Checks the number of a batch's entries and their ids. `item` is the query protocol's name for an
/// entry. `split` gets an entry and its 1-based position, and returns the id and checked content.
pub fn check<W, T>(
    entries: Option<Vec<W>>,
    item: &str,
    split: impl Fn(usize, W) -> (Option<String>, Result<T, ApiError>),
) -> Result<Vec<BatchRequestEntry<T>>, ApiError> {
    let wire = entries.unwrap_or_default();
    if wire.is_empty() {
        return Err(errors::empty_batch_request(item));
    }
    if wire.len() > ENTRIES_MAX {
        return Err(errors::too_many_entries(wire.len(), ENTRIES_MAX));
    }
    let mut entries: Vec<BatchRequestEntry<T>> = Vec::with_capacity(wire.len());
    for (position, entry) in (1..).zip(wire) {
        let (id, content) = split(position, entry);
        let id = EntryId::parse(id.unwrap_or_default());
        let id = id.ok_or_else(errors::invalid_batch_entry_id)?;
        if entries.iter().any(|earlier| earlier.id == id) {
            return Err(errors::batch_entry_ids_not_distinct(id.as_str()));
        }
        entries.push(BatchRequestEntry { id, content });
    }
    Ok(entries)
}

/// The delivery that an entry is for.
pub(super) fn receipt(
    handle: Option<String>,
    item: &str,
    position: usize,
) -> Result<ReceiptHandle, ApiError> {
    let handle = handle.filter(|handle| !handle.is_empty());
    let handle = handle.ok_or_else(|| errors::empty_value(item, position, "ReceiptHandle"))?;
    ReceiptHandle::parse(&handle).map_err(|_| errors::receipt_handle_is_invalid_in_batch(&handle))
}

/// An entry that failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct FailedBatchEntry {
    id: EntryId,
    sender_fault: bool,
    code: &'static str,
    message: String,
}

impl FailedBatchEntry {
    /// The entry `id`, which failed with `error`.
    pub fn new(id: EntryId, error: &ApiError) -> FailedBatchEntry {
        FailedBatchEntry {
            id,
            sender_fault: error.spec().fault == FaultParty::Sender,
            code: error.spec().query_code,
            message: error.message().to_owned(),
        }
    }
}

/// The output of a batch. A list without entries is left out, as AWS does.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct BatchOutput<T> {
    /// The successful entries.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub successful: Vec<T>,
    /// The failed entries.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub failed: Vec<FailedBatchEntry>,
}

impl<T> Default for BatchOutput<T> {
    fn default() -> BatchOutput<T> {
        BatchOutput { successful: Vec::new(), failed: Vec::new() }
    }
}

/// A successful entry without further output.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DoneEntry {
    /// Its id.
    #[serde(rename = "Id")]
    pub id: EntryId,
}
