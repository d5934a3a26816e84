//! Routes sent messages to their partitions.
//!
//! On a FIFO queue, a message group has a fixed partition. A batch may span several partitions, and
//! each handles its part independently.
//!
//! On a standard queue, all messages of a call go to one partition. It is derived from the call, so
//! a retry finds the first result there. Growing the queue changes this mapping. A retry therefore
//! fences the call on its earlier partitions (`raft::machine::queue`, fence) before it uses the
//! current one.

use std::collections::BTreeMap;

use api_sqs::batch::{BatchOutput, BatchRequestEntry, FailedBatchEntry};
use api_sqs::message::{PreparedMessage, SentBy};
use api_sqs::queue_url::QueueRef;
use api_sqs::sequence_number::SequenceNumber;
use api_sqs::{SendMessage, SendMessageBatch, SendMessageBatchResultEntry, SendMessageOutput};
use api_wire::error;
use api_wire::types::MessageId;
use bytes::Bytes;
use futures::future::join_all;
use node_core::meters::MeterTally;
use node_core::routing::catalog::Partition;
use prost::Message as _;
use raft::command::queue::{
    FenceSend, MessageAttribute, QueueAnswer, QueueOp, QueueOutcome, SendEntry, SendMessages,
    SentEntry, StoredAttributes,
};

use super::{
    Context, Result, claims, current_queue, encode_command, encryption, find_queue, message_id,
    send_command, sequence_number, unexpected_reply,
};
use crate::meters;
use crate::view::{QueueView, QueueViewExt};

/// Attempts to find a call's partition. The second is needed if this node had not seen the queue
/// grow.
const ATTEMPTS_MAX: usize = 2;

#[warn(clippy::large_futures, reason = "each send copies these futures")]
pub(super) async fn send_message(
    context: &Context<'_>,
    input: SendMessage,
) -> Result<SendMessageOutput> {
    let queue = find_queue(context, &input.queue).await?;
    let message = input.message.traced(context.call.trace.as_deref());
    let message = message.prepare(&queue.settings, SentBy::Single)?;
    let (digests, bytes) = (message.digests, size(&message));
    let mut added = put(context, &input.queue, &queue, vec![message]).await?;
    record(context, &queue, added.iter().zip([bytes]));
    let added = added.pop().ok_or_else(|| unexpected_reply(&"no message"))??;
    Ok(SendMessageOutput::new(digests, added.id, added.sequence))
}

pub(super) async fn send_message_batch(
    context: &Context<'_>,
    input: SendMessageBatch,
) -> Result<BatchOutput<SendMessageBatchResultEntry>> {
    let queue = find_queue(context, &input.queue).await?;
    let name = input.queue.clone();
    let mut output = BatchOutput::default();
    let count = input.entries.len();
    output.successful.reserve(count);
    let (mut taken, mut messages) = (Vec::with_capacity(count), Vec::with_capacity(count));
    for BatchRequestEntry { id, content } in
        input.prepare(&queue.settings, context.call.trace.as_deref())?
    {
        match content {
            Ok(message) => {
                taken.push((id, message.digests, size(&message)));
                messages.push(message);
            }
            Err(error) => output.failed.push(FailedBatchEntry::new(id, &error)),
        }
    }
    if messages.is_empty() {
        return Ok(output);
    }
    let added = put(context, &name, &queue, messages).await?;
    record(context, &queue, added.iter().zip(taken.iter().map(|(.., bytes)| *bytes)));
    for ((id, digests, _), added) in taken.into_iter().zip(added) {
        match added {
            Ok(added) => output.successful.push(SendMessageBatchResultEntry::new(
                id,
                digests,
                added.id,
                added.sequence,
            )),
            Err(error) => output.failed.push(FailedBatchEntry::new(id, &error)),
        }
    }
    Ok(output)
}

/// A message's size in bytes, as it counts towards the queue's limit.
fn size(message: &PreparedMessage) -> u64 {
    let attributes = message.attributes.iter().map(|attribute| attribute.size());
    (message.body.len() + attributes.sum::<usize>()) as u64
}

/// Records the outcomes of a call's messages, each with its size.
fn record<'a>(
    context: &Context<'_>,
    queue: &QueueView,
    outcomes: impl Iterator<Item = (&'a Result<AddedMessage>, u64)>,
) {
    let mut duplicates = 0;
    let sizes = MeterTally::of(outcomes.filter_map(|(added, bytes)| {
        let is_duplicate = added.as_ref().ok()?.is_duplicate;
        duplicates += usize::from(is_duplicate);
        (!is_duplicate).then_some(bytes)
    }));
    meters::sent(&context.backend.meters, queue, sizes);
    if duplicates > 0 {
        meters::deduplicated(&context.backend.meters, queue, duplicates);
    }
}

/// A message that is in the queue.
pub(super) struct AddedMessage {
    pub(super) id: MessageId,
    pub(super) sequence: Option<SequenceNumber>,
    is_duplicate: bool,
}

/// Adds messages and returns one result per message, in order. The outer error fails the whole
/// call.
pub(super) async fn put(
    context: &Context<'_>,
    name: &QueueRef,
    queue: &QueueView,
    messages: Vec<PreparedMessage>,
) -> Result<Vec<Result<AddedMessage>>> {
    let mut entries: Vec<SendEntry> = messages.into_iter().map(|m| entry(context, m)).collect();
    if queue.encryption.is_some() {
        encryption::seal(context, queue, &mut entries).await?;
    }
    if queue.settings.fifo {
        if queue.partitions.len() > 1 && !queue.settings.deduplicate_by_group {
            return Box::pin(claims::put(context, queue, entries)).await;
        }
        return put_by_group(context, queue, entries).await;
    }
    let wanted = entries.len();
    let (location, sent) = put_anywhere(context, name, queue, entries).await?;
    let sent = expect_sent_entries(sent, wanted)?;
    let added = sent.into_iter().map(|sent| added(queue, &location, &sent));
    Ok(added.collect())
}

/// Sends each message to the partition of its message group.
pub(super) async fn put_by_group(
    context: &Context<'_>,
    queue: &QueueView,
    entries: Vec<SendEntry>,
) -> Result<Vec<Result<AddedMessage>>> {
    let mut shares: BTreeMap<usize, (Vec<usize>, Vec<SendEntry>)> = BTreeMap::new();
    let count = entries.len();
    for (location, entry) in entries.into_iter().enumerate() {
        let (positions, share_entries) = shares.entry(queue.share(&entry.group)).or_default();
        positions.push(location);
        share_entries.push(entry);
    }
    let puts = shares.into_iter().map(async |(share, (positions, entries))| {
        let partition = &queue.partitions[share];
        let command = encode_command(context, QueueOp::Send(SendMessages { entries }));
        let answer = send_command(context, partition, command, None).await;
        let sent = answer.and_then(|answer| expect_sent_entries(answer, positions.len()));
        (partition, positions, sent)
    });
    let done = join_all(puts).await;
    if let Some(error) = failure_of_all(&done) {
        return Err(error);
    }
    let mut all: Vec<Option<Result<AddedMessage>>> = (0..count).map(|_| None).collect();
    for (partition, positions, sent) in done {
        for (index, location) in positions.into_iter().enumerate() {
            all[location] = Some(match &sent {
                Ok(sent) => added(queue, partition, &sent[index]),
                Err(error) => Err(error.clone()),
            });
        }
    }
    Ok(all.into_iter().flatten().collect())
}

/// Returns an error if nothing was added, so that the SDK can retry the whole call.
fn failure_of_all<P, I>(done: &[(P, I, Result<Vec<SentEntry>>)]) -> Option<error::ApiError> {
    let mut failures = done.iter().filter_map(|(_, _, sent)| sent.as_ref().err());
    let first = failures.next()?;
    (failures.count() + 1 == done.len()).then(|| first.clone())
}

/// Sends all messages to the call's partition. Returns that partition and its answer.
async fn put_anywhere(
    context: &Context<'_>,
    name: &QueueRef,
    queue: &QueueView,
    entries: Vec<SendEntry>,
) -> Result<(Partition, QueueAnswer)> {
    let command = encode_command(context, QueueOp::Send(SendMessages { entries }));
    // An earlier attempt may have seen a growth that this node has not seen yet.
    let mut newer =
        if context.may_be_retry() { Some(current_queue(context, name).await?) } else { None };
    for _ in 0..ATTEMPTS_MAX {
        let queue = newer.as_deref().unwrap_or(queue);
        // A call that is known to be a first attempt needs no fencing.
        if newer.is_some() {
            for earlier in
                queue.earlier_partitions(context.number(), context.backend.env.clock.now())
            {
                let fence = encode_command(context, QueueOp::Fence(FenceSend {}));
                let answer = send_command(context, earlier, fence, None).await?;
                if !is_fenced(&answer) {
                    return Ok((earlier.clone(), answer));
                }
            }
        }
        let location = queue.partition(context.number());
        let answer = send_command(context, location, command.clone(), None).await?;
        if !is_fenced(&answer) {
            return Ok((location.clone(), answer));
        }
        newer = Some(current_queue(context, name).await?);
    }
    Err(error::service_unavailable())
}

fn is_fenced(answer: &QueueAnswer) -> bool {
    *answer == QueueAnswer::Rejected(QueueOutcome::Fenced.into())
}

fn expect_sent_entries(answer: QueueAnswer, wanted: usize) -> Result<Vec<SentEntry>> {
    match answer {
        QueueAnswer::Sent(sent) if sent.entries.len() == wanted => Ok(sent.entries),
        other => Err(unexpected_reply(&other)),
    }
}

pub(super) fn added(
    queue: &QueueView,
    partition: &Partition,
    sent: &SentEntry,
) -> Result<AddedMessage> {
    Ok(AddedMessage {
        id: message_id(&sent.message_id)?,
        sequence: sequence_number(queue, partition.group, sent.sequence),
        is_duplicate: sent.is_duplicate,
    })
}

fn entry(context: &Context<'_>, message: PreparedMessage) -> SendEntry {
    let attributes = StoredAttributes {
        message: message
            .attributes
            .into_iter()
            .map(|a| MessageAttribute { name: a.name, data_type: a.data_type, value: a.value })
            .collect(),
        trace_header: message.trace_header.unwrap_or_default(),
        sender_id: context.sender_id(),
        // Only an internal call has one.
        origin: context.head.extensions.get().cloned(),
        ..StoredAttributes::default()
    };
    SendEntry {
        body: message.body,
        attributes: Bytes::from(attributes.encode_to_vec()),
        delay_ms: message.delay_ms,
        group: message.group,
        deduplication_id: message.deduplication_id,
    }
}
