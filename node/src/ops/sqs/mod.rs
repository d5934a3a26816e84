//! Amazon SQS.

use std::sync::Arc;
use std::time::Duration;

use api::error::ApiError;
use api::protocol::Body;
use api::sqs::queue_url::QueueRef;
use api::sqs::sequence_number::SequenceNumber;
use api::sqs::{Operation, errors};
use api::types::MessageId;
use bytes::Bytes;
use http::Response;
use prost::Message;
use raft::command::catalog::{CatalogAnswer, CatalogOp, ResourceKey};
use raft::command::queue::{QueueAnswer, QueueCommand, QueueOp, QueueReply};
use raft::types::GroupId;

use super::Context;
use super::client::unexpected_reply;
use super::dispatch::answer;
use crate::routing::catalog::{Partition, QueueView, key_of};

mod add_permission;
mod cancel_message_move_task;
mod change_message_visibility;
mod change_message_visibility_batch;
mod claims;
mod create_queue;
mod delete_message;
mod delete_message_batch;
mod delete_queue;
mod get_queue_attributes;
mod get_queue_url;
mod list_dead_letter_source_queues;
mod list_message_move_tasks;
mod list_queue_tags;
mod list_queues;
mod move_tasks;
mod purge_queue;
mod receipts;
mod receive_from_partitions;
mod receive_message;
mod refusals;
mod remove_permission;
mod send_message;
mod send_message_batch;
mod send_to_partitions;
mod set_queue_attributes;
mod start_message_move_task;
mod tag_queue;
mod untag_queue;
mod urls;

type Result<T> = std::result::Result<T, ApiError>;

/// Does what an SQS call asks for.
pub(super) async fn dispatch(context: &mut Context<'_>, operation: Operation) -> Response<Body> {
    match operation {
        Operation::AddPermission => answer!(context, add_permission::add),
        Operation::CancelMessageMoveTask => answer!(context, cancel_message_move_task::cancel),
        Operation::ChangeMessageVisibility => answer!(context, change_message_visibility::change),
        Operation::ChangeMessageVisibilityBatch => {
            answer!(context, change_message_visibility_batch::change)
        }
        Operation::CreateQueue => answer!(context, create_queue::create),
        Operation::DeleteMessage => answer!(context, delete_message::delete),
        Operation::DeleteMessageBatch => answer!(context, delete_message_batch::delete),
        Operation::DeleteQueue => answer!(context, delete_queue::delete),
        Operation::GetQueueAttributes => answer!(context, get_queue_attributes::get),
        Operation::GetQueueUrl => answer!(context, get_queue_url::get),
        Operation::ListDeadLetterSourceQueues => {
            answer!(context, list_dead_letter_source_queues::list)
        }
        Operation::ListMessageMoveTasks => answer!(context, list_message_move_tasks::list),
        Operation::ListQueueTags => answer!(context, list_queue_tags::list),
        Operation::ListQueues => answer!(context, list_queues::list),
        Operation::PurgeQueue => answer!(context, purge_queue::purge),
        Operation::ReceiveMessage => answer!(context, receive_message::receive),
        Operation::RemovePermission => answer!(context, remove_permission::remove),
        Operation::SendMessage => answer!(context, send_message::send),
        Operation::SendMessageBatch => answer!(context, send_message_batch::send),
        Operation::SetQueueAttributes => answer!(context, set_queue_attributes::set),
        Operation::StartMessageMoveTask => answer!(context, start_message_move_task::start),
        Operation::TagQueue => answer!(context, tag_queue::tag),
        Operation::UntagQueue => answer!(context, untag_queue::untag),
    }
}

impl Context<'_> {
    /// The resource that a queue is.
    fn key(&self, queue: &QueueRef) -> ResourceKey {
        key_of(queue)
    }

    /// A queue that must exist.
    async fn queue(&self, queue: &QueueRef) -> Result<Arc<QueueView>> {
        let found = self.resource(&self.key(queue)).await?;
        found.ok_or_else(errors::queue_does_not_exist)
    }

    /// The same, as it is now: for operations about the queue itself, which must see what another
    /// node has acknowledged a moment ago. Those about messages need not ask: the partition's
    /// leader knows whether it is still there.
    async fn queue_now(&self, queue: &QueueRef) -> Result<Arc<QueueView>> {
        self.catch_up().await?;
        self.queue(queue).await
    }

    /// Gets a command done by the catalog, which may refuse it.
    async fn catalog(&self, op: CatalogOp) -> Result<CatalogAnswer> {
        match self.catalog_answer(op).await? {
            CatalogAnswer::Refused(refusal) => Err(refusals::error(&refusal)),
            answer => Ok(answer),
        }
    }

    /// Gets something done by a partition of a queue. `wait` is for receives.
    async fn partition(
        &self,
        partition: &Partition,
        op: QueueOp,
        wait: Option<Duration>,
    ) -> Result<QueueAnswer> {
        self.command(partition, self.encode(op), wait).await
    }

    /// The command that asks a partition for something.
    fn encode(&self, op: QueueOp) -> Bytes {
        let command = QueueCommand {
            invocation: self.invocation.clone(),
            op: Some(op),
        };
        command.encode_to_vec().into()
    }

    /// Gets a command done by a partition of a queue. `wait` is for receives.
    async fn command(
        &self,
        partition: &Partition,
        bytes: Bytes,
        wait: Option<Duration>,
    ) -> Result<QueueAnswer> {
        let mut waited = Duration::ZERO;
        self.command_waiting(partition, bytes, wait, &mut waited).await
    }

    /// The same; adds to `waited` the time in which there was nothing to receive.
    async fn command_waiting(
        &self,
        partition: &Partition,
        bytes: Bytes,
        wait: Option<Duration>,
        waited: &mut Duration,
    ) -> Result<QueueAnswer> {
        let reply = self.partition_reply(partition, bytes, wait, waited).await?;
        let reply: QueueReply = reply.ok_or_else(errors::queue_does_not_exist)?;
        let answer = reply.answer;
        answer.ok_or_else(|| unexpected_reply(&"a reply without an answer"))
    }
}

/// A message's id, as machines have it.
fn message_id(bytes: &Bytes) -> Result<MessageId> {
    let id = bytes.as_ref().try_into().map_err(|_| unexpected_reply(bytes))?;
    Ok(MessageId(id))
}

/// A message's sequence within its partition as its receiver is told, which is on FIFO queues only.
/// No two messages of a queue have the same: their partitions, which never become more, take turns.
fn sequence_number(queue: &QueueView, group: GroupId, sequence: u64) -> Option<SequenceNumber> {
    let mut partitions = queue.partitions.iter();
    let place = partitions.position(|partition| partition.group == group)? as u128;
    let count = u128::from(sequence) * queue.partitions.len() as u128 + place;
    queue
        .settings
        .fifo
        .then(|| queue.first_sequence_number().plus(count))
}
