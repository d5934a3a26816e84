//! Tasks that move messages out of a dead-letter queue.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, invalid};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::move_task::{Status, TaskHandle};
use crate::queue_arn::QueueArn;
use crate::wire;

/// `StartMessageMoveTask`.
pub mod start_message_move_task {
    use super::*;

    /// The highest rate that a caller may request, in messages per second.
    const RATE_MAX: u32 = 500;

    /// The source, destination and rate of the move.
    #[derive(Debug)]
    pub struct Input {
        /// The dead-letter queue to move messages from.
        pub source: QueueArn,
        /// The destination. By default, each message returns to its original queue.
        pub destination: Option<QueueArn>,
        /// Messages per second, 1 to 500. Unlimited if absent.
        pub rate_max: Option<u32>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        source_arn: Option<String>,
        destination_arn: Option<String>,
        max_number_of_messages_per_second: Option<wire::Integer>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            let destination = wire.destination_arn;
            let rate_max = wire::in_range(wire.max_number_of_messages_per_second, 1, RATE_MAX);
            let reason = "You must enter a number that's between 1 and 500.";
            Ok(Input {
                source: QueueArn::parse(wire.source_arn, "SourceArn")?,
                destination: destination
                    .map(|arn| QueueArn::parse(Some(arn), "DestinationArn"))
                    .transpose()?,
                rate_max: rate_max.map_err(|_| invalid("MaxNumberOfMessagesPerSecond", reason))?,
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.source.0.arn())
        }
    }

    /// The new task's handle.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        pub task_handle: TaskHandle,
    }
}

/// `CancelMessageMoveTask`.
pub mod cancel_message_move_task {
    use super::*;

    /// The task to cancel. Messages that already left the source still arrive.
    #[derive(Debug)]
    pub struct Input {
        pub task: TaskHandle,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        task_handle: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            Ok(Input { task: TaskHandle::parse(wire.task_handle)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.task.source.0.arn())
        }
    }

    /// The task's progress.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        /// Messages that have arrived.
        pub approximate_number_of_messages_moved: u64,
    }
}

/// `ListMessageMoveTasks`.
pub mod list_message_move_tasks {
    use super::*;

    const RESULTS_MAX: u32 = 10;

    /// The queue whose tasks to list.
    #[derive(Debug)]
    pub struct Input {
        /// The queue that messages move from.
        pub source: QueueArn,
        /// The maximum number of tasks, 1 to 10, latest first.
        pub results_max: u32,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        source_arn: Option<String>,
        max_results: Option<wire::Integer>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            let reason = "You must enter a number that's between 1 and 10.";
            let results_max = wire::in_range(wire.max_results, 1, RESULTS_MAX);
            let results_max = results_max.map_err(|_| invalid("MaxResults", reason))?;
            Ok(Input {
                source: QueueArn::parse(wire.source_arn, "SourceArn")?,
                // AWS returns only the latest task by default.
                results_max: results_max.unwrap_or(1),
            })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.source.0.arn())
        }
    }

    /// The tasks, the latest first; no member at all if there are none.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        /// One entry for each.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        pub results: Vec<Task>,
    }

    /// One task.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Task {
        /// Its handle, as long as it can be cancelled.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub task_handle: Option<TaskHandle>,
        /// The task's state.
        pub status: Status,
        /// The queue that messages move from.
        pub source_arn: QueueArn,
        /// The queue that they move to, if it is the same for all.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub destination_arn: Option<QueueArn>,
        /// Messages per second, if the caller set a rate.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub max_number_of_messages_per_second: Option<u32>,
        /// Messages that have arrived.
        pub approximate_number_of_messages_moved: u64,
        /// The number of messages when the task began, once it has begun.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub approximate_number_of_messages_to_move: Option<u64>,
        /// Why it failed, if it did.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub failure_reason: Option<String>,
        /// When it was started, in milliseconds since 1970.
        pub started_timestamp: u64,
    }
}
