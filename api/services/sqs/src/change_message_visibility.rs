//! `ChangeMessageVisibility`.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::queue_url::QueueRef;
use super::receipt::ReceiptHandle;
use super::wire;

/// The message whose visibility is to change.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
    /// The delivery and its new timeout, or why the receipt handle is none. That is for callers who
    /// have found the queue: a missing queue is the graver error.
    pub change: Result<Change, ApiError>,
}

/// A delivery and its new timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The delivery.
    pub receipt: ReceiptHandle,
    /// How long the message is invisible from now on, 0 to 43,200 seconds.
    pub visibility_timeout_seconds: u32,
}

impl Change {
    /// Fails at once if a member is missing or the timeout out of range; the inner result is about
    /// the handle.
    fn check(
        handle: Option<String>,
        timeout: Option<wire::Integer>,
    ) -> Result<Result<Change, ApiError>, ApiError> {
        let handle = wire::required(handle, "ReceiptHandle")?;
        let visibility_timeout_seconds = Change::timeout(timeout)?;
        Ok(ReceiptHandle::parse(&handle).map(|receipt| Change {
            receipt,
            visibility_timeout_seconds,
        }))
    }

    pub(super) fn timeout(timeout: Option<wire::Integer>) -> Result<u32, ApiError> {
        let reason = "VisibilityTimeout must be an integer between 0 and 43200.";
        let timeout = wire::ranged(timeout, "VisibilityTimeout", 0, 43_200, reason)?;
        timeout.ok_or_else(|| missing_parameter("VisibilityTimeout"))
    }
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    queue_url: Option<String>,
    receipt_handle: Option<String>,
    visibility_timeout: Option<wire::Integer>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let queue = wire::queue(wire.queue_url, caller)?;
        Ok(Input {
            queue,
            change: Change::check(wire.receipt_handle, wire.visibility_timeout)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
