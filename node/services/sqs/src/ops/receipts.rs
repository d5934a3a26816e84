//! Deletes received messages, or changes their visibility. A receipt handle names the partition.

use std::iter;
use std::sync::Arc;

use api_sqs::batch::{BatchOutput, DoneEntry, Entry, EntryId, Failed};
use api_sqs::queue_url::QueueRef;
use api_sqs::receipt::ReceiptHandle;
use api_sqs::{
    Change, ChangeMessageVisibility, ChangeMessageVisibilityBatch, DeleteMessage,
    DeleteMessageBatch, Done, errors,
};
use api_wire::error;
use node_core::routing::catalog::Partition;
use raft::command::queue::{
    ChangeVisibility, Delete, Outcome, QueueAnswer, QueueOp, Receipt, VisibilityEntry,
};
use raft::types::GroupId;

use super::{Context, Result, ask_partition, current_queue, find_queue, unexpected_reply};
use crate::meters;
use crate::view::QueueView;

pub(super) async fn delete_message(context: &Context<'_>, input: DeleteMessage) -> Result<Done> {
    let handle = match input.receipt {
        Ok(handle) => handle,
        // A missing queue takes precedence over this error.
        Err(error) => return find_queue(context, &input.queue).await.and(Err(error)),
    };
    let queue = queue_of(context, &input.queue, iter::once(&handle)).await?;
    let partition = partition(&handle, &queue)?;
    let op = QueueOp::Delete(Delete { receipts: vec![receipt(&handle)] });
    let answer = ask_partition(context, partition, op, None).await?;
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
    QueueOp::Delete(Delete { receipts: handles.into_iter().map(receipt).collect() })
}

pub(super) async fn change_message_visibility(
    context: &Context<'_>,
    input: ChangeMessageVisibility,
) -> Result<Done> {
    let change = match input.change {
        Ok(change) => change,
        // A missing queue takes precedence over this error.
        Err(error) => return find_queue(context, &input.queue).await.and(Err(error)),
    };
    let queue = queue_of(context, &input.queue, iter::once(&change.receipt)).await?;
    let partition = partition(&change.receipt, &queue)?;
    let op = QueueOp::ChangeVisibility(ChangeVisibility { entries: vec![entry(&change)] });
    let answer = ask_partition(context, partition, op, None).await?;
    single(&answer, &change.receipt, change.visibility_timeout_seconds)
}

pub(super) fn entry(change: &Change) -> VisibilityEntry {
    VisibilityEntry {
        receipt: Some(receipt(&change.receipt)),
        visibility_ms: u64::from(change.visibility_timeout_seconds) * 1000,
    }
}

pub(super) async fn change_message_visibility_batch(
    context: &Context<'_>,
    input: ChangeMessageVisibilityBatch,
) -> Result<BatchOutput<DoneEntry>> {
    let asked = |change: &Change| (change.receipt, change.visibility_timeout_seconds);
    batch(context, &input.queue, input.entries, asked, change_command).await
}

fn change_command(changes: Vec<&Change>) -> QueueOp {
    QueueOp::ChangeVisibility(ChangeVisibility {
        entries: changes.into_iter().map(entry).collect(),
    })
}

/// Converts a handle to its partition-local receipt.
pub(super) fn receipt(handle: &ReceiptHandle) -> Receipt {
    Receipt { sequence: handle.sequence, delivery: handle.delivery }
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
fn single(answer: &QueueAnswer, handle: &ReceiptHandle, timeout_seconds: u32) -> Result<Done> {
    match answer {
        QueueAnswer::Outcomes(outcomes) if outcomes.outcomes.len() == 1 => {
            outcome(outcomes.outcomes[0], handle, timeout_seconds)
        }
        _ => Err(unexpected_reply(answer)),
    }
}

/// Converts an outcome to the client's result.
fn outcome(outcome: i32, handle: &ReceiptHandle, timeout_seconds: u32) -> Result<Done> {
    match Outcome::try_from(outcome) {
        Ok(Outcome::Done) => Ok(Done {}),
        Ok(Outcome::ReceiptExpired) => Err(errors::receipt_handle_expired(handle)),
        Ok(Outcome::NoSuchMessage) => Err(errors::message_does_not_exist(handle)),
        Ok(Outcome::NotInFlight) => Err(errors::message_not_inflight()),
        Ok(Outcome::BeyondTwelveHours) => Err(errors::total_visibility_too_long(timeout_seconds)),
        other => {
            tracing::error!(?other, "unexpected outcome for a receipt handle");
            Err(error::internal_failure())
        }
    }
}

/// Like `outcome`, for a batch entry. Some error messages are shorter in batches.
fn outcome_in_batch(code: i32, handle: &ReceiptHandle, timeout_seconds: u32) -> Result<Done> {
    match Outcome::try_from(code) {
        Ok(Outcome::ReceiptExpired) => Err(errors::receipt_handle_expired_in_batch()),
        Ok(Outcome::NoSuchMessage) => Err(errors::message_is_gone_in_batch()),
        _ => outcome(code, handle, timeout_seconds),
    }
}

/// Runs a batch with one command per partition. `command` builds it from the partition's entries.
pub(super) async fn batch<T>(
    context: &Context<'_>,
    name: &QueueRef,
    entries: Vec<Entry<T>>,
    asked: impl Fn(&T) -> Asked,
    command: impl Fn(Vec<&T>) -> QueueOp,
) -> Result<BatchOutput<DoneEntry>> {
    let contents = entries.iter().filter_map(|entry| entry.content.as_ref().ok());
    let handles: Vec<ReceiptHandle> = contents.map(|content| asked(content).0).collect();
    let queue = &*queue_of(context, name, handles.iter()).await?;
    let (good, batch) = sort(entries, queue, &asked);
    let mut outcomes = vec![0; good.len()];
    for partition in &queue.partitions {
        let of_it = |entry: &&T| asked(entry).0.group == partition.group.0;
        let places: Vec<usize> = (0..good.len()).filter(|place| of_it(&&good[*place])).collect();
        if places.is_empty() {
            continue;
        }
        let op = command(places.iter().map(|place| &good[*place]).collect());
        let is_delete = matches!(op, QueueOp::Delete(_));
        match ask_partition(context, partition, op, None).await? {
            QueueAnswer::Outcomes(answer) if answer.outcomes.len() == places.len() => {
                if is_delete {
                    let done = answer.outcomes().filter(|outcome| *outcome == Outcome::Done);
                    note_deleted(context, queue, done.count());
                }
                let answered = places.into_iter().zip(answer.outcomes);
                answered.for_each(|(place, outcome)| outcomes[place] = outcome);
            }
            other => return Err(unexpected_reply(&other)),
        }
    }
    batch.finish(outcomes)
}

/// An entry's receipt handle and its new visibility timeout in seconds.
type Asked = (ReceiptHandle, u32);

/// A batch in progress. Valid entries await their outcomes; the others are already rejected.
struct Batch {
    entries: Vec<(EntryId, Result<Asked>)>,
}

/// Splits a batch into the valid entries and the state needed to build the response.
fn sort<T>(
    entries: Vec<Entry<T>>,
    queue: &QueueView,
    asked: impl Fn(&T) -> Asked,
) -> (Vec<T>, Batch) {
    let mut good = Vec::with_capacity(entries.len());
    let sorted = entries.into_iter().map(|Entry { id, content }| {
        let fate = content.and_then(|content| {
            let asked = asked(&content);
            partition(&asked.0, queue)?;
            good.push(content);
            Ok(asked)
        });
        (id, fate)
    });
    let entries = sorted.collect();
    (good, Batch { entries })
}

impl Batch {
    /// Builds the response from the outcomes of the valid entries.
    fn finish(self, outcomes: Vec<i32>) -> Result<BatchOutput<DoneEntry>> {
        let mut outcomes = outcomes.into_iter();
        let mut output = BatchOutput::default();
        for (id, fate) in self.entries {
            let fate = fate.and_then(|(handle, timeout)| {
                outcome_in_batch(outcomes.next().unwrap_or_default(), &handle, timeout)
            });
            match fate {
                Ok(Done {}) => output.successful.push(DoneEntry { id }),
                Err(error) => output.failed.push(Failed::new(id, &error)),
            }
        }
        Ok(output)
    }
}
