//! Changing the visibility timeout of received messages.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, missing_parameter};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use crate::batch::{self, BatchOutput, DoneEntry, Entry};
use crate::change_message_visibility::Change;
use crate::queue_url::QueueRef;
use crate::receipt::ReceiptHandle;
use crate::wire;

/// `ChangeMessageVisibility`.
pub mod change_message_visibility {
    use super::*;

    /// The message whose visibility is to change.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// The change, or the receipt handle's parse error. Report the error only after finding the
        /// queue, because a missing queue takes precedence.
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
        /// Fails at once if a member is missing or the timeout out of range; the inner result is
        /// about the handle.
        fn check(
            handle: Option<String>,
            timeout: Option<wire::Integer>,
        ) -> Result<Result<Change, ApiError>, ApiError> {
            let handle = wire::required(handle, "ReceiptHandle")?;
            let visibility_timeout_seconds = Change::timeout(timeout)?;
            Ok(ReceiptHandle::parse(&handle)
                .map(|receipt| Change { receipt, visibility_timeout_seconds }))
        }

        pub(crate) fn timeout(timeout: Option<wire::Integer>) -> Result<u32, ApiError> {
            let reason = "VisibilityTimeout must be an integer between 0 and 43200.";
            let timeout = wire::ranged(timeout, "VisibilityTimeout", 0, 43_200, reason)?;
            timeout.ok_or_else(|| missing_parameter("VisibilityTimeout"))
        }
    }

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

    pub type Output = crate::Done;
}

/// `ChangeMessageVisibilityBatch`.
pub mod change_message_visibility_batch {
    use super::*;

    /// The query protocol's name for an entry.
    const ENTRY: &str = "ChangeMessageVisibilityBatchRequestEntry";

    /// The messages whose visibility is to change.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// Deliveries and their new timeouts.
        pub entries: Vec<Entry<Change>>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        queue_url: Option<String>,
        entries: Option<Vec<EntryWire>>,
    }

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
                    Ok(Change { receipt, visibility_timeout_seconds })
                });
                (entry.id, change)
            })?;
            Ok(Input { queue, entries })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    /// The results of the entries.
    pub type Output = BatchOutput<DoneEntry>;
}
