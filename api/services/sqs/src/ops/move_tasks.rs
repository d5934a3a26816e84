//! Tasks that move messages out of a dead-letter queue.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, invalid};
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;

use crate::generated::{
    CancelMessageMoveTaskInput, ListMessageMoveTasksInput, StartMessageMoveTaskInput,
};
use crate::move_task::TaskHandle;
use crate::queue_arn::QueueArn;
use crate::wire;

/// The highest rate that a caller may request, in messages per second.
const RATE_MAX: u32 = 500;

/// The source, destination and rate of the move.
#[derive(Debug)]
pub struct StartMessageMoveTask {
    /// The dead-letter queue to move messages from.
    pub source: QueueArn,
    /// The destination. By default, each message returns to its original queue.
    pub destination: Option<QueueArn>,
    /// Messages per second, 1 to 500. Unlimited if absent.
    pub rate_max: Option<u32>,
}

impl FromRequest for StartMessageMoveTask {
    type Request = StartMessageMoveTaskInput;

    fn parse(request: Self::Request, _: &Caller) -> Result<Self, ApiError> {
        let destination = request.destination_arn;
        let rate_max = wire::in_range(request.max_number_of_messages_per_second, 1, RATE_MAX);
        let reason = "You must enter a number that's between 1 and 500.";
        Ok(Self {
            source: QueueArn::parse(request.source_arn, "SourceArn")?,
            destination: destination
                .map(|arn| QueueArn::parse(Some(arn), "DestinationArn"))
                .transpose()?,
            rate_max: rate_max.map_err(|_| invalid("MaxNumberOfMessagesPerSecond", reason))?,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.source.0.arn())
    }
}

/// The task to cancel. Messages that already left the source still arrive.
#[derive(Debug)]
pub struct CancelMessageMoveTask {
    pub task: TaskHandle,
}

impl FromRequest for CancelMessageMoveTask {
    type Request = CancelMessageMoveTaskInput;

    fn parse(request: Self::Request, _: &Caller) -> Result<Self, ApiError> {
        Ok(Self { task: TaskHandle::parse(request.task_handle)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.task.source.0.arn())
    }
}

const RESULTS_MAX: u32 = 10;

/// The queue whose tasks to list.
#[derive(Debug)]
pub struct ListMessageMoveTasks {
    /// The queue that messages move from.
    pub source: QueueArn,
    /// The maximum number of tasks, 1 to 10, latest first.
    pub results_max: u32,
}

impl FromRequest for ListMessageMoveTasks {
    type Request = ListMessageMoveTasksInput;

    fn parse(request: Self::Request, _: &Caller) -> Result<Self, ApiError> {
        let reason = "You must enter a number that's between 1 and 10.";
        let results_max = wire::in_range(request.max_results, 1, RESULTS_MAX);
        let results_max = results_max.map_err(|_| invalid("MaxResults", reason))?;
        Ok(Self {
            source: QueueArn::parse(request.source_arn, "SourceArn")?,
            // AWS returns only the latest task by default.
            results_max: results_max.unwrap_or(1),
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.source.0.arn())
    }
}
