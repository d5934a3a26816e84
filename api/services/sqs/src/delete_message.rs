//! `DeleteMessage`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::queue_url::QueueRef;
use super::receipt::ReceiptHandle;
use super::wire;

/// The message to delete.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
    /// A delivery of the message, or why the handle is none. That is for callers who have found the
    /// queue: a missing queue is the graver error.
    pub receipt: Result<ReceiptHandle, ApiError>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    queue_url: Option<String>,
    receipt_handle: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let queue = wire::queue(wire.queue_url, caller)?;
        let handle = wire::required(wire.receipt_handle, "ReceiptHandle")?;
        Ok(Input {
            queue,
            receipt: ReceiptHandle::parse(&handle),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
