//! `DeleteMessageBatch`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::batch::{self, BatchOutput, DoneEntry, Entry};
use super::queue_url::QueueRef;
use super::receipt::ReceiptHandle;
use super::wire;

/// What the query protocol calls an entry.
const ENTRY: &str = "DeleteMessageBatchRequestEntry";

/// The messages to delete.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
    /// Deliveries of the messages.
    pub entries: Vec<Entry<ReceiptHandle>>,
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
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let queue = wire::queue(wire.queue_url, caller)?;
        let entries = batch::check(wire.entries, ENTRY, |place, entry| {
            (entry.id, batch::receipt(entry.receipt_handle, ENTRY, place))
        })?;
        Ok(Input { queue, entries })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// What became of the entries.
pub type Output = BatchOutput<DoneEntry>;
