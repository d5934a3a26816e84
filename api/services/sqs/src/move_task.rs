//! Types shared by the message move task operations.

use api_wire::base64_text;
use api_wire::error::ApiError;
use api_wire::parsing;
use api_wire::types::MessageId;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize, Serializer};

use super::errors;
use super::queue_arn::QueueArn;
use super::wire;

/// The maximum number of concurrent tasks per account.
pub const TASKS_MAX: u32 = 100;

/// A task's handle: base64-encoded JSON as on AWS, because some tools decode it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskHandle {
    /// The task's id; shown as a UUID.
    pub id: [u8; 16],
    /// The queue whose messages move.
    pub source: QueueArn,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
struct TaskHandleDocument {
    task_id: String,
    source_arn: String,
}

impl TaskHandle {
    /// The handle of a member. Fails with `MissingParameter`, or with `InvalidParameterValue` if it
    /// was not issued by Millrace.
    pub fn parse(handle: Option<String>) -> Result<TaskHandle, ApiError> {
        let handle = wire::required(handle, "TaskHandle")?;
        TaskHandle::read(&handle).ok_or_else(errors::task_handle_is_invalid)
    }

    fn read(handle: &str) -> Option<TaskHandle> {
        let document: TaskHandleDocument = parsing::json(&base64_text::decode(handle)).ok()?;
        Some(TaskHandle {
            id: MessageId::parse(&document.task_id)?.0,
            source: QueueArn::read(&document.source_arn)?,
        })
    }

    fn text(&self) -> String {
        let document = TaskHandleDocument {
            task_id: MessageId(self.id).to_string(),
            source_arn: self.source.to_string(),
        };
        STANDARD.encode(serde_json::to_vec(&document).expect("two texts can be written as JSON"))
    }
}

impl Serialize for TaskHandle {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text())
    }
}

/// The state of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "UPPERCASE")]
pub enum MoveTaskStatus {
    /// Messages are being moved.
    Running,
    /// The task is being cancelled.
    Cancelling,
    /// All messages were moved.
    Completed,
    /// The task was cancelled.
    Cancelled,
    /// It ended early for another reason.
    Failed,
}
