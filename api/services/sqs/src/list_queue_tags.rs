//! `ListQueueTags`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::queue_url::QueueRef;
use super::tags::Tags;
use super::wire;

/// Whose tags to list.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
}

impl protocol::Input for Input {
    type Wire = wire::OnlyQueue;

    fn check(wire: wire::OnlyQueue, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            queue: wire::queue(wire.queue_url, caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// All tags of the queue; no member at all if there are none.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// By key.
    #[serde(skip_serializing_if = "Tags::is_empty")]
    pub tags: Tags,
}
