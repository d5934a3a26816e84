//! `CancelMessageMoveTask`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::move_task::TaskHandle;

/// The task that is to end. What has left the queue already still arrives.
#[derive(Debug)]
pub struct Input {
    /// Its handle.
    pub task: TaskHandle,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    task_handle: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            task: TaskHandle::parse(wire.task_handle)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.task.source.0.arn())
    }
}

/// What the task has got done.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// Messages that have arrived.
    pub approximate_number_of_messages_moved: u64,
}
