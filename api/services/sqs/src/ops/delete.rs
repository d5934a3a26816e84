//! Deleting received messages.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use crate::batch::{self, BatchOutput, DoneEntry, Entry};
use crate::queue_url::QueueRef;
use crate::receipt::ReceiptHandle;
use crate::wire;

/// `DeleteMessage`.
pub mod delete_message {
    use super::*;

    /// The message to delete.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// The receipt handle or its parse error. Report the error only after finding the queue,
        /// because a missing queue takes precedence.
        pub receipt: Result<ReceiptHandle, ApiError>,
    }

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
            Ok(Input { queue, receipt: ReceiptHandle::parse(&handle) })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.queue.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `DeleteMessageBatch`.
pub mod delete_message_batch {
    use super::*;

    /// The query protocol's name for an entry.
    const ENTRY: &str = "DeleteMessageBatchRequestEntry";

    /// The messages to delete.
    #[derive(Debug)]
    pub struct Input {
        pub queue: QueueRef,
        /// Deliveries of the messages.
        pub entries: Vec<Entry<ReceiptHandle>>,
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

    /// The results of the entries.
    pub type Output = BatchOutput<DoneEntry>;
}
