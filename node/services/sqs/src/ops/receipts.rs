//! Deletes received messages, or changes their visibility. A receipt handle names the partition.

use std::iter;
use std::sync::Arc;

use api_sqs::batch::{BatchOutput, BatchRequestEntry, DoneEntry, EntryId, FailedBatchEntry};
use api_sqs::queue_url::QueueRef;
use api_sqs::receipt::ReceiptHandle;
use api_sqs::{
    ChangeMessageVisibility, ChangeMessageVisibilityBatch, DeleteMessage, DeleteMessageBatch,
    EmptyOutput, VisibilityTimeoutChange, errors,
};
use api_wire::error;
use node_core::routing::catalog::Partition;
use raft::command::queue::{
    ChangeVisibility, DeleteMessages, DeliveryReceipt, QueueAnswer, QueueOp, QueueOutcome,
    VisibilityEntry,
};
use raft::types::GroupId;

use super::{Context, Result, call_partition, current_queue, find_queue, unexpected_reply};
use crate::meters;
use crate::view::QueueView;

pub(super) async fn delete_message(
    context: &Context<'_>,
    input: DeleteMessage,
) -> Result<EmptyOutput> {
    let handle = match input.receipt {
        Ok(handle) => handle,
        // A missing queue takes precedence over this error.
        Err(error) => return find_queue(context, &input.queue).await.and(Err(error)),
    };
    let queue = queue_of(context, &input.queue, iter::once(&handle)).await?;
    let partition = partition(&handle, &queue)?;
    let op = QueueOp::Delete(DeleteMessages { receipts: vec![receipt(&handle)] });
    let answer = call_partition(context, partition, op, None).await?;
    single(&answer, &handle, 0).inspect(|_| note_deleted(context, &queue, 1))
}

fn note_deleted(context: &Context<'_>, queue: &QueueView, messages: usize) {
    meters::deleted(&context.backend.meters, queue, messages);
    if messages > 0 {
        context.service.consumers.note_delete(queue);
    }
}

pub(super) async fn delete_message_batch(
    context: &Context<'_>,
    input: DeleteMessageBatch,
) -> Result<BatchOutput<DoneEntry>> {
    batch(context, &input.queue, input.entries, |handle| (*handle, 0), delete_command).await
}

fn delete_command(handles: Vec<&ReceiptHandle>) -> QueueOp {
    QueueOp::Delete(DeleteMessages { receipts: handles.into_iter().map(receipt).collect() })
}

pub(super) async fn change_message_visibility(
    context: &Context<'_>,
    input: ChangeMessageVisibility,
) -> Result<EmptyOutput> {
    let change = match input.change {
        Ok(change) => change,
        // A missing queue takes precedence over this error.
        Err(error) => return find_queue(context, &input.queue).await.and(Err(error)),
    };
    let queue = queue_of(context, &input.queue, iter::once(&change.receipt)).await?;
    let partition = partition(&change.receipt, &queue)?;
    let op = QueueOp::ChangeVisibility(ChangeVisibility { entries: vec![entry(&change)] });
    let answer = call_partition(context, partition, op, None).await?;
    single(&answer, &change.receipt, change.visibility_timeout_seconds)
}

pub(super) fn entry(change: &VisibilityTimeoutChange) -> VisibilityEntry {
    VisibilityEntry {
        receipt: Some(receipt(&change.receipt)),
        visibility_ms: u64::from(change.visibility_timeout_seconds) * 1000,
    }
}

pub(super) async fn change_message_visibility_batch(
    context: &Context<'_>,
    input: ChangeMessageVisibilityBatch,
) -> Result<BatchOutput<DoneEntry>> {
    let receipt_and_timeout =
        |change: &VisibilityTimeoutChange| (change.receipt, change.visibility_timeout_seconds);
    batch(context, &input.queue, input.entries, receipt_and_timeout, change_command).await
}

fn change_command(changes: Vec<&VisibilityTimeoutChange>) -> QueueOp {
    QueueOp::ChangeVisibility(ChangeVisibility {
        entries: changes.into_iter().map(entry).collect(),
    })
}

/// Converts a handle to its partition-local receipt.
pub(super) fn receipt(handle: &ReceiptHandle) -> DeliveryReceipt {
    DeliveryReceipt { sequence: handle.sequence, delivery: handle.delivery }
}

/// Looks up the queue. Catches up with the catalog if a handle names an unknown partition, which
/// may be new.
async fn queue_of(
    context: &Context<'_>,
    name: &QueueRef,
    mut handles: impl Iterator<Item = &ReceiptHandle>,
) -> Result<Arc<QueueView>> {
    let queue = find_queue(context, name).await?;
    if handles.all(|handle| queue.of_group(GroupId(handle.group)).is_some()) {
        return Ok(queue);
    }
    current_queue(context, name).await
}

/// Returns the partition that issued a handle. Rejects a handle from another queue.
pub(super) fn partition<'a>(handle: &ReceiptHandle, queue: &'a QueueView) -> Result<&'a Partition> {
    let partition = queue.of_group(GroupId(handle.group));
    partition.ok_or_else(|| errors::receipt_handle_of_other_queue(handle))
}

/// The result of a command with a single receipt.
fn single(
    answer: &QueueAnswer,
    handle: &ReceiptHandle,
    timeout_seconds: u32,
) -> Result<EmptyOutput> {
    match answer {
        QueueAnswer::Outcomes(outcomes) if outcomes.outcomes.len() == 1 => {
            outcome(outcomes.outcomes[0], handle, timeout_seconds)
        }
        _ => Err(unexpected_reply(answer)),
    }
}

/// Converts an outcome to the client's result.
fn outcome(outcome: i32, handle: &ReceiptHandle, timeout_seconds: u32) -> Result<EmptyOutput> {
    match QueueOutcome::try_from(outcome) {
        Ok(QueueOutcome::Done) => Ok(EmptyOutput {}),
        Ok(QueueOutcome::ReceiptExpired) => Err(errors::receipt_handle_expired(handle)),
        Ok(QueueOutcome::NoSuchMessage) => Err(errors::message_does_not_exist(handle)),
        Ok(QueueOutcome::NotInFlight) => Err(errors::message_not_inflight()),
        Ok(QueueOutcome::BeyondTwelveHours) => {
            Err(errors::total_visibility_too_long(timeout_seconds))
        }
        other => {
            tracing::error!(?other, "unexpected outcome for a receipt handle");
            Err(error::internal_failure())
        }
    }
}

/// Like `outcome`, for a batch entry. Some error messages are shorter in batches.
fn outcome_in_batch(
    code: i32,
    handle: &ReceiptHandle,
    timeout_seconds: u32,
) -> Result<EmptyOutput> {
    match QueueOutcome::try_from(code) {
        Ok(QueueOutcome::ReceiptExpired) => Err(errors::receipt_handle_expired_in_batch()),
        Ok(QueueOutcome::NoSuchMessage) => Err(errors::message_is_gone_in_batch()),
        _ => outcome(code, handle, timeout_seconds),
    }
}

/// Runs a batch with one command per partition. `command` builds it from the partition's entries.
pub(super) async fn batch<T>(
    context: &Context<'_>,
    name: &QueueRef,
    entries: Vec<BatchRequestEntry<T>>,
    receipt_and_timeout: impl Fn(&T) -> ReceiptAndTimeout,
    command: impl Fn(Vec<&T>) -> QueueOp,
) -> Result<BatchOutput<DoneEntry>> {
    let contents = entries.iter().filter_map(|entry| entry.content.as_ref().ok());
    let handles: Vec<ReceiptHandle> =
        contents.map(|content| receipt_and_timeout(content).0).collect();
    let queue = &*queue_of(context, name, handles.iter()).await?;
    let (valid, batch) = split_valid(entries, queue, &receipt_and_timeout);
    let mut outcomes = vec![0; valid.len()];
    for partition in &queue.partitions {
        let is_in_partition = |entry: &&T| receipt_and_timeout(entry).0.group == partition.group.0;
        let positions: Vec<usize> =
            (0..valid.len()).filter(|position| is_in_partition(&&valid[*position])).collect();
        if positions.is_empty() {
            continue;
        }
        let op = command(positions.iter().map(|position| &valid[*position]).collect());
        let is_delete = matches!(op, QueueOp::Delete(_));
        match call_partition(context, partition, op, None).await? {
            QueueAnswer::Outcomes(answer) if answer.outcomes.len() == positions.len() => {
                if is_delete {
                    let done = answer.outcomes().filter(|outcome| *outcome == QueueOutcome::Done);
                    note_deleted(context, queue, done.count());
                }
                let answered = positions.into_iter().zip(answer.outcomes);
                answered.for_each(|(position, outcome)| outcomes[position] = outcome);
            }
            other => return Err(unexpected_reply(&other)),
        }
    }
    batch.finish(outcomes)
}

/// An entry's receipt handle and its new visibility timeout in seconds.
type ReceiptAndTimeout = (ReceiptHandle, u32);

/// A batch in progress. Valid entries await their outcomes; the others are already rejected.
struct ReceiptBatch {
    entries: Vec<(EntryId, Result<ReceiptAndTimeout>)>,
}

/// Splits a batch into the valid entries and the state needed to build the response.
fn split_valid<T>(
    entries: Vec<BatchRequestEntry<T>>,
    queue: &QueueView,
    receipt_and_timeout: impl Fn(&T) -> ReceiptAndTimeout,
) -> (Vec<T>, ReceiptBatch) {
    let mut valid = Vec::with_capacity(entries.len());
    let sorted = entries.into_iter().map(|BatchRequestEntry { id, content }| {
        let result = content.and_then(|content| {
            let receipt_and_timeout = receipt_and_timeout(&content);
            partition(&receipt_and_timeout.0, queue)?;
            valid.push(content);
            Ok(receipt_and_timeout)
        });
        (id, result)
    });
    let entries = sorted.collect();
    (valid, ReceiptBatch { entries })
}

impl ReceiptBatch {
    /// Builds the response from the outcomes of the valid entries.
    fn finish(self, outcomes: Vec<i32>) -> Result<BatchOutput<DoneEntry>> {
        let mut outcomes = outcomes.into_iter();
        let mut output = BatchOutput::default();
        for (id, result) in self.entries {
            let result = result.and_then(|(handle, timeout)| {
                outcome_in_batch(outcomes.next().unwrap_or_default(), &handle, timeout)
            });
            match result {
                Ok(EmptyOutput {}) => output.successful.push(DoneEntry { id }),
                Err(error) => output.failed.push(FailedBatchEntry::new(id, &error)),
            }
        }
        Ok(output)
    }
}
