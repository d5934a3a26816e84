//! The handlers of the operations, and their shared helpers.

use std::sync::Arc;
use std::time::Duration;

use api_sqs::errors;
use api_sqs::queue_url::QueueRef;
use api_sqs::sequence_number::SequenceNumber;
use api_wire::error::ApiError;
use api_wire::types::MessageId;
use bytes::Bytes;
use node_core::routing::catalog::Partition;
use node_core::service::client::unexpected_reply;
use prost::Message;
use raft::command::catalog::{CatalogAnswer, CatalogOp};
use raft::command::queue::{QueueAnswer, QueueCommand, QueueOp, QueueReply};
use raft::types::GroupId;

use crate::Sqs;
use crate::view::{QueueView, first_sequence_number, key_of};

mod attributes;
mod claims;
mod encryption;
mod move_tasks;
mod permissions;
mod queues;
mod receipts;
mod receive;
mod receive_from_partitions;
mod rejections;
mod send;
mod tags;

// `with_handlers!` finds each handler by the name of its operation.
use attributes::{get_queue_attributes, set_queue_attributes};
use move_tasks::{cancel_message_move_task, list_message_move_tasks, start_message_move_task};
use permissions::{add_permission, remove_permission};
use queues::{
    create_queue, delete_queue, get_queue_url, list_dead_letter_source_queues, list_queues,
    purge_queue,
};
use receipts::{
    change_message_visibility, change_message_visibility_batch, delete_message,
    delete_message_batch,
};
use receive::receive_message;
use send::{send_message, send_message_batch};
use tags::{list_queue_tags, tag_queue, untag_queue};

type Context<'a> = node_core::service::HandlerContext<'a, Sqs>;
type Result<T> = std::result::Result<T, ApiError>;

api_sqs::with_handlers!(node_core::handlers! { Sqs serves api_sqs; });

/// Looks up a queue. Fails if it does not exist.
async fn find_queue(context: &Context<'_>, queue: &QueueRef) -> Result<Arc<QueueView>> {
    let found = context.resource(&key_of(queue)).await?;
    found.ok_or_else(errors::queue_does_not_exist)
}

/// Like `find_queue`, but catches up with the catalog first. Operations on the queue itself must
/// see changes that another node has just acknowledged. Message operations skip this, because the
/// partition leader knows whether the queue still exists.
async fn current_queue(context: &Context<'_>, queue: &QueueRef) -> Result<Arc<QueueView>> {
    context.catch_up().await?;
    find_queue(context, queue).await
}

/// Runs a catalog command and converts a rejection to an error.
async fn call_catalog(context: &Context<'_>, op: CatalogOp) -> Result<CatalogAnswer> {
    match context.catalog_answer(op).await? {
        CatalogAnswer::Rejected(rejection) => Err(rejections::error(&rejection)),
        answer => Ok(answer),
    }
}

/// Runs an operation on a partition. `wait` applies to receives.
async fn call_partition(
    context: &Context<'_>,
    partition: &Partition,
    op: QueueOp,
    wait: Option<Duration>,
) -> Result<QueueAnswer> {
    send_command(context, partition, encode_command(context, op), wait).await
}

/// Encodes an operation as a partition command.
fn encode_command(context: &Context<'_>, op: QueueOp) -> Bytes {
    let command = QueueCommand { invocation: context.invocation.clone(), op: Some(op) };
    command.encode_to_vec().into()
}

/// Sends an encoded command to a partition. `wait` applies to receives.
async fn send_command(
    context: &Context<'_>,
    partition: &Partition,
    bytes: Bytes,
    wait: Option<Duration>,
) -> Result<QueueAnswer> {
    let mut waited = Duration::ZERO;
    send_command_waiting(context, partition, bytes, wait, &mut waited).await
}

/// Like `send_command`, but adds the time spent waiting for messages to `waited`.
async fn send_command_waiting(
    context: &Context<'_>,
    partition: &Partition,
    bytes: Bytes,
    wait: Option<Duration>,
    waited: &mut Duration,
) -> Result<QueueAnswer> {
    let reply = context.partition_reply(partition, bytes, wait, waited).await?;
    let reply: QueueReply = reply.ok_or_else(errors::queue_does_not_exist)?;
    let answer = reply.answer;
    answer.ok_or_else(|| unexpected_reply(&"a reply without an answer"))
}

/// Parses a message id from a state machine's reply.
fn message_id(bytes: &Bytes) -> Result<MessageId> {
    let id = bytes.as_ref().try_into().map_err(|_| unexpected_reply(bytes))?;
    Ok(MessageId(id))
}

/// The sequence number that clients see, on FIFO queues only. Partitions interleave their numbers
/// and their count is fixed, so numbers are unique within a queue.
fn sequence_number(queue: &QueueView, group: GroupId, sequence: u64) -> Option<SequenceNumber> {
    let mut partitions = queue.partitions.iter();
    let index = partitions.position(|partition| partition.group == group)? as u128;
    let count = u128::from(sequence) * queue.partitions.len() as u128 + index;
    queue.settings.fifo.then(|| first_sequence_number(&queue.record).plus(count))
}
