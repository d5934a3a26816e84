//! Deleting received messages.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;

use crate::batch::{self, BatchRequestEntry};
use crate::generated::{DeleteMessageBatchInput, DeleteMessageInput};
use crate::queue_url::QueueRef;
use crate::receipt::ReceiptHandle;
use crate::wire;

/// The message to delete.
#[derive(Debug)]
pub struct DeleteMessage {
    pub queue: QueueRef,
    /// The receipt handle or its parse error. Report the error only after finding the queue,
    /// because a missing queue takes precedence.
    pub receipt: Result<ReceiptHandle, ApiError>,
}

impl FromRequest for DeleteMessage {
    type Request = DeleteMessageInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        let handle = wire::required(request.receipt_handle, "ReceiptHandle")?;
        Ok(Self { queue, receipt: ReceiptHandle::parse(&handle) })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// The query protocol's name for an entry.
const ENTRY: &str = "DeleteMessageBatchRequestEntry";

/// The messages to delete.
#[derive(Debug)]
pub struct DeleteMessageBatch {
    pub queue: QueueRef,
    /// Deliveries of the messages.
    pub entries: Vec<BatchRequestEntry<ReceiptHandle>>,
}

impl FromRequest for DeleteMessageBatch {
    type Request = DeleteMessageBatchInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        let entries = batch::check(request.entries, ENTRY, |position, entry| {
            (entry.id, batch::receipt(entry.receipt_handle, ENTRY, position))
        })?;
        Ok(Self { queue, entries })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}
