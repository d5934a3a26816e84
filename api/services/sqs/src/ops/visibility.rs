//! Changing the visibility timeout of received messages.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;

use crate::batch::{self, BatchRequestEntry};
use crate::generated::{ChangeMessageVisibilityBatchInput, ChangeMessageVisibilityInput};
use crate::queue_url::QueueRef;
use crate::receipt::ReceiptHandle;
use crate::wire;

/// The message whose visibility is to change.
#[derive(Debug)]
pub struct ChangeMessageVisibility {
    pub queue: QueueRef,
    /// The change, or the receipt handle's parse error. Report the error only after finding the
    /// queue, because a missing queue takes precedence.
    pub change: Result<VisibilityTimeoutChange, ApiError>,
}

/// A delivery and its new timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VisibilityTimeoutChange {
    /// The delivery.
    pub receipt: ReceiptHandle,
    /// How long the message is invisible from now on, 0 to 43,200 seconds.
    pub visibility_timeout_seconds: u32,
}

impl VisibilityTimeoutChange {
    /// Fails at once if a member is missing or the timeout out of range; the inner result is
    /// about the handle.
    fn check(
        handle: Option<String>,
        timeout: Option<wire::WireInteger>,
    ) -> Result<Result<VisibilityTimeoutChange, ApiError>, ApiError> {
        let handle = wire::required(handle, "ReceiptHandle")?;
        let visibility_timeout_seconds = VisibilityTimeoutChange::timeout(timeout)?;
        Ok(ReceiptHandle::parse(&handle)
            .map(|receipt| VisibilityTimeoutChange { receipt, visibility_timeout_seconds }))
    }

    fn timeout(timeout: Option<wire::WireInteger>) -> Result<u32, ApiError> {
        let reason = "VisibilityTimeout must be an integer between 0 and 43200.";
        let timeout = wire::ranged(timeout, "VisibilityTimeout", 0, 43_200, reason)?;
        timeout.ok_or_else(|| missing_parameter("VisibilityTimeout"))
    }
}

impl FromRequest for ChangeMessageVisibility {
    type Request = ChangeMessageVisibilityInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        Ok(Self {
            queue,
            change: VisibilityTimeoutChange::check(
                request.receipt_handle,
                request.visibility_timeout,
            )?,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// The query protocol's name for an entry.
const ENTRY: &str = "ChangeMessageVisibilityBatchRequestEntry";

/// The messages whose visibility is to change.
#[derive(Debug)]
pub struct ChangeMessageVisibilityBatch {
    pub queue: QueueRef,
    /// Deliveries and their new timeouts.
    pub entries: Vec<BatchRequestEntry<VisibilityTimeoutChange>>,
}

impl FromRequest for ChangeMessageVisibilityBatch {
    type Request = ChangeMessageVisibilityBatchInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let queue = wire::queue(request.queue_url, caller)?;
        let entries = batch::check(request.entries, ENTRY, |position, entry| {
            let timeout = VisibilityTimeoutChange::timeout(entry.visibility_timeout);
            let change = timeout.and_then(|visibility_timeout_seconds| {
                let receipt = batch::receipt(entry.receipt_handle, ENTRY, position)?;
                Ok(VisibilityTimeoutChange { receipt, visibility_timeout_seconds })
            });
            (entry.id, change)
        })?;
        Ok(Self { queue, entries })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}
