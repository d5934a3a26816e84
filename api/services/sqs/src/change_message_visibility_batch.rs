//! `ChangeMessageVisibilityBatch`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::batch::{self, BatchOutput, DoneEntry, Entry};
use super::change_message_visibility::Change;
use super::queue_url::QueueRef;
use super::wire;

/// What the query protocol calls an entry.
const ENTRY: &str = "ChangeMessageVisibilityBatchRequestEntry";

/// The messages whose visibility is to change.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
    /// Deliveries and their new timeouts.
    pub entries: Vec<Entry<Change>>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    queue_url: Option<String>,
    entries: Option<Vec<EntryWire>>,
}

/// An entry as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct EntryWire {
    id: Option<String>,
    receipt_handle: Option<String>,
    visibility_timeout: Option<wire::Integer>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let queue = wire::queue(wire.queue_url, caller)?;
        let entries = batch::check(wire.entries, ENTRY, |place, entry| {
            let timeout = Change::timeout(entry.visibility_timeout);
            let change = timeout.and_then(|visibility_timeout_seconds| {
                let receipt = batch::receipt(entry.receipt_handle, ENTRY, place)?;
                Ok(Change {
                    receipt,
                    visibility_timeout_seconds,
                })
            });
            (entry.id, change)
        })?;
        Ok(Input { queue, entries })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// What became of the entries.
pub type Output = BatchOutput<DoneEntry>;
