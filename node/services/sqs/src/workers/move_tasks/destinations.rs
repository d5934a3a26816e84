//! Chooses the destinations of moved messages.

use node_core::routing::catalog::CatalogView;
use prost::Message;
use raft::command::catalog::ResourceKey;
use raft::command::move_tasks::MoveTask;
use raft::command::queue::{DeliveredMessage, MessageToMove, StoredAttributes};
use raft::machine::catalog::arn;

use crate::view::{ParsedQueue, QueueViewExt};

/// SQS's failure reason for a message that a client sent directly, and that therefore has no source
/// queue.
const NO_SOURCE: &str = "CouldNotDetermineMessageSource";
/// The failure reason if the destination queue no longer exists.
const NO_QUEUE: &str = "AWS.SimpleQueueService.NonExistentQueue";

/// Resolves destinations in order. Stops at the first message without one and also returns the
/// reason.
pub(super) fn of(
    task: &MoveTask,
    messages: &[DeliveredMessage],
    catalog: &CatalogView,
) -> (Vec<MessageToMove>, Option<&'static str>) {
    let mut moved = Vec::new();
    for message in messages {
        match of_message(task, message, catalog) {
            Ok(one) => moved.push(one),
            Err(reason) => return (moved, Some(reason)),
        }
    }
    (moved, None)
}

fn of_message(
    task: &MoveTask,
    message: &DeliveredMessage,
    catalog: &CatalogView,
) -> Result<MessageToMove, &'static str> {
    let queue: ResourceKey = match &task.destination {
        Some(destination) => destination.clone(),
        None => source(message).ok_or(NO_SOURCE)?,
    };
    let target = catalog.local_resource::<ParsedQueue>(&queue).ok_or(NO_QUEUE)?;
    let sequence = message.receipt.unwrap_or_default().sequence;
    let partition = if target.settings.fifo {
        &target.partitions[target.share(&message.group)]
    } else {
        target.partition(sequence)
    };
    Ok(MessageToMove { sequence, target: partition.group.0 })
}

/// The source queue of a dead letter.
fn source(message: &DeliveredMessage) -> Option<ResourceKey> {
    let attributes = StoredAttributes::decode(message.attributes.clone()).ok()?;
    arn::queue(&attributes.dead_letter_source)
}
