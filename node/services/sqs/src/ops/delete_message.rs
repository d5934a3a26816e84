//! DeleteMessage.

use std::iter;

use api_sqs::Done;
use api_sqs::delete_message::Input;
use raft::command::queue::{Delete, QueueOp};

use super::{Context, Result, ask_partition, find_queue, receipts};

pub(super) async fn delete_message(context: &Context<'_>, input: Input) -> Result<Done> {
    let handle = match input.receipt {
        Ok(handle) => handle,
        // That there is no such queue comes first.
        Err(error) => return find_queue(context, &input.queue).await.and(Err(error)),
    };
    let queue = receipts::queue_of(context, &input.queue, iter::once(&handle)).await?;
    let partition = receipts::partition(&handle, &queue)?;
    let op = QueueOp::Delete(Delete {
        receipts: vec![receipts::receipt(&handle)],
    });
    let answer = ask_partition(context, partition, op, None).await?;
    receipts::single(&answer, &handle, 0)
}
