//! `DeleteQueue`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::queue_url::QueueRef;
use super::wire::{self, OnlyQueue};

/// The queue to delete.
#[derive(Debug)]
pub struct Input {
    /// The queue.
    pub queue: QueueRef,
}

impl protocol::Input for Input {
    type Wire = OnlyQueue;

    fn check(wire: OnlyQueue, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            queue: wire::queue(wire.queue_url, caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.queue.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
