//! Starts, cancels and lists message move tasks. `workers/move_tasks` runs them.

use api_sqs::errors::{self, QUEUE_DOES_NOT_EXIST};
use api_sqs::move_task::{MoveTaskStatus, TASKS_MAX, TaskHandle};
use api_sqs::queue_arn::QueueArn;
use api_sqs::{
    CancelMessageMoveTask, CancelMessageMoveTaskOutput, ListMessageMoveTasks,
    ListMessageMoveTasksOutput, MoveTaskEntry, StartMessageMoveTask, StartMessageMoveTaskOutput,
};
use api_wire::error::ApiError;
use api_wire::types::MessageId;
use bytes::Bytes;
use raft::command::catalog::{CatalogAnswer, CatalogOp, ResourceKey};
use raft::command::move_tasks::{CancelMoveTask, MoveStatus, MoveTask, StartMoveTask};

use super::{Context, Result, call_catalog, message_id, unexpected_reply};
use crate::view::key_of;

pub(super) async fn start_message_move_task(
    context: &Context<'_>,
    input: StartMessageMoveTask,
) -> Result<StartMessageMoveTaskOutput> {
    // The request id is a random UUID, so it can serve as the task id.
    let id = MessageId::parse(context.request_id)
        .ok_or_else(|| unexpected_reply(&context.request_id))?;
    let command = StartMoveTask {
        id: Bytes::copy_from_slice(&id.0),
        source: Some(key_of(&input.source.0)),
        destination: input.destination.as_ref().map(|arn| key_of(&arn.0)),
        rate_max: input.rate_max.unwrap_or(0),
        tasks_max: TASKS_MAX,
    };
    let task = perform(context, CatalogOp::StartMoveTask(command)).await?;
    let MessageId(id) = message_id(&task.id)?;
    let source = input.source;
    Ok(StartMessageMoveTaskOutput { task_handle: TaskHandle { id, source } })
}

pub(super) async fn cancel_message_move_task(
    context: &Context<'_>,
    input: CancelMessageMoveTask,
) -> Result<CancelMessageMoveTaskOutput> {
    let command = CancelMoveTask {
        id: Bytes::copy_from_slice(&input.task.id),
        source: Some(key_of(&input.task.source.0)),
    };
    let task = perform(context, CatalogOp::CancelMoveTask(command)).await?;
    Ok(CancelMessageMoveTaskOutput { approximate_number_of_messages_moved: task.moved() })
}

pub(super) async fn list_message_move_tasks(
    context: &Context<'_>,
    input: ListMessageMoveTasks,
) -> Result<ListMessageMoveTasksOutput> {
    context.catch_up().await?;
    let source = key_of(&input.source.0);
    let tasks: Option<Vec<MoveTask>> = context.backend.catalog.read(|catalog| {
        catalog.resource(&source)?;
        let latest = catalog.move_tasks_of(&source).take(input.results_max as usize);
        Some(latest.cloned().collect())
    });
    let tasks = tasks.ok_or_else(|| errors::resource_not_found("SourceArn"))?;
    let results = tasks.iter().map(|task| task_entry(task, &input));
    Ok(ListMessageMoveTasksOutput { results: results.collect::<Result<_>>()? })
}

fn task_entry(task: &MoveTask, input: &ListMessageMoveTasks) -> Result<MoveTaskEntry> {
    let MessageId(id) = message_id(&task.id)?;
    let source = input.source.clone();
    let status = match task.status() {
        MoveStatus::Running => MoveTaskStatus::Running,
        MoveStatus::Cancelling => MoveTaskStatus::Cancelling,
        MoveStatus::Completed => MoveTaskStatus::Completed,
        MoveStatus::Cancelled => MoveTaskStatus::Cancelled,
        MoveStatus::Failed => MoveTaskStatus::Failed,
        MoveStatus::Unspecified => return Err(unexpected_reply(task)),
    };
    Ok(MoveTaskEntry {
        task_handle: (status == MoveTaskStatus::Running).then_some(TaskHandle { id, source }),
        status,
        source_arn: input.source.clone(),
        destination_arn: task.destination.as_ref().map(arn).transpose()?,
        max_number_of_messages_per_second: Some(task.rate_max).filter(|rate| *rate > 0),
        approximate_number_of_messages_moved: task.moved(),
        approximate_number_of_messages_to_move: task.to_move(),
        failure_reason: Some(task.failure.clone()).filter(|reason| !reason.is_empty()),
        started_timestamp: task.started_ms,
    })
}

/// The ARN of a resource.
pub(super) fn arn(key: &ResourceKey) -> Result<QueueArn> {
    let arn = raft::machine::catalog::arn::of_queue(key);
    QueueArn::read(&arn).ok_or_else(|| unexpected_reply(key))
}

/// Runs a move task command. These operations report a missing source queue with their own error.
async fn perform(context: &Context<'_>, op: CatalogOp) -> Result<MoveTask> {
    let answer = call_catalog(context, op).await;
    match answer.map_err(as_move_task_error)? {
        CatalogAnswer::MoveTask(task) => Ok(*task),
        other => Err(unexpected_reply(&other)),
    }
}

fn as_move_task_error(error: ApiError) -> ApiError {
    if error.is(&QUEUE_DOES_NOT_EXIST) { errors::resource_not_found("SourceArn") } else { error }
}
