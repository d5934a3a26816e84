//! Seals sent bodies under the queue's KMS key, and opens received ones.
//!
//! A message's key is known only after its receive has committed: it may be a dead letter, or older
//! than the queue's key. So a delivery that cannot be opened is undone afterwards.

use std::collections::BTreeMap;

use api_sqs::{ReceiveMessage, errors};
use futures::future::join_all;
use node_core::sealing::KeyErrors;
use raft::command::queue::{QueueOp, SendEntry, UndoReceive, VisibilityEntry};
use raft::types::GroupId;

use super::receive_from_partitions::PartitionDeliveries;
use super::{Context, Result, call_partition};
use crate::view::QueueView;

static KEY_ERRORS: KeyErrors = KeyErrors {
    not_found: &errors::KMS_NOT_FOUND,
    disabled: &errors::KMS_DISABLED,
    invalid_state: &errors::KMS_INVALID_STATE,
    denied: &errors::KMS_ACCESS_DENIED,
};

/// Seals bodies whose sizes, digests and deduplication ids have already been taken.
pub(super) async fn seal(
    context: &Context<'_>,
    queue: &QueueView,
    entries: &mut [SendEntry],
) -> Result<()> {
    let sealer = &context.backend.sealer;
    let key = sealer.key(queue.encryption.as_ref(), Some(&context.requester)).await;
    if let Some(key) = key.map_err(|error| KEY_ERRORS.of(&error))? {
        for entry in entries {
            entry.body = key.seal(&entry.body);
        }
    }
    Ok(())
}

/// Returns the messages that the caller can read, and undoes the other deliveries.
///
/// # Errors
/// The first key's error, if no message is left.
pub(super) async fn open(
    context: &Context<'_>,
    queue: &QueueView,
    input: &ReceiveMessage,
    deliveries: PartitionDeliveries,
) -> Result<PartitionDeliveries> {
    let sealer = &context.backend.sealer;
    let mut opener = sealer.opener(queue.encryption.as_ref(), Some(&context.requester));
    let (mut opened, mut withheld, mut failure) =
        (PartitionDeliveries::new(), PartitionDeliveries::new(), None);
    for (partition, mut message) in deliveries {
        // A FIFO message must not overtake an unreadable one of its group.
        if queue.settings.fifo && withheld.iter().any(|(_, other)| other.group == message.group) {
            withheld.push((partition, message));
        } else if let Err(error) = opener.open_text(&mut message.body).await {
            failure.get_or_insert(error);
            withheld.push((partition, message));
        } else {
            opened.push((partition, message));
        }
    }
    if let Some(error) = failure {
        undo(context, queue, input, withheld).await;
        if opened.is_empty() {
            return Err(KEY_ERRORS.of(&error));
        }
    }
    Ok(opened)
}

/// A message under the queue's current key is visible again at once. Any other stays hidden for the
/// visibility timeout, or it would block the readable messages behind it.
async fn undo(
    context: &Context<'_>,
    queue: &QueueView,
    input: &ReceiveMessage,
    withheld: PartitionDeliveries,
) {
    let requested_ms = input.visibility_timeout_seconds.map(|seconds| u64::from(seconds) * 1000);
    let timeout_ms = requested_ms.unwrap_or(queue.settings.visibility_timeout_ms);
    let mut by_partition: BTreeMap<GroupId, Vec<VisibilityEntry>> = BTreeMap::new();
    for (group, message) in withheld {
        let is_current = match &queue.encryption {
            Some(encryption) => context.backend.sealer.is_current(encryption, &message.body).await,
            None => false,
        };
        by_partition.entry(group).or_default().push(VisibilityEntry {
            receipt: message.receipt,
            visibility_ms: if is_current { 0 } else { timeout_ms },
        });
    }
    let mut commands = Vec::new();
    for (group, entries) in by_partition {
        let attempt = input.attempt_id.clone().unwrap_or_default();
        let undo = QueueOp::UndoReceive(UndoReceive { entries, attempt });
        commands.extend(queue.of_group(group).map(|to| call_partition(context, to, undo, None)));
    }
    // If this fails, the receive counts like one whose reply was lost.
    join_all(commands).await;
}
