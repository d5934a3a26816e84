//! CancelMessageMoveTask.

use api_sqs::cancel_message_move_task::{Input, Output};
use bytes::Bytes;
use raft::command::catalog::CatalogOp;
use raft::command::move_tasks::CancelMoveTask;

use super::{Context, Result, move_tasks};
use crate::view::key_of;

pub(super) async fn cancel_message_move_task(
    context: &Context<'_>,
    input: Input,
) -> Result<Output> {
    let command = CancelMoveTask {
        id: Bytes::copy_from_slice(&input.task.id),
        source: Some(key_of(&input.task.source.0)),
    };
    let task = move_tasks::perform(context, CatalogOp::CancelMoveTask(command)).await?;
    Ok(Output {
        approximate_number_of_messages_moved: task.moved(),
    })
}
