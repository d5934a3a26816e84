//! Deduplication over the whole of a FIFO queue that has several partitions.
//!
//! Such a queue was created for high throughput and got the scope `queue` later. Its message groups
//! stay in their partitions, so a duplicate may belong to another partition than its original. The
//! first partition therefore decides which partition may use an id. That costs a second command.

use api_wire::error;
use futures::future::try_join_all;
use node_core::routing::catalog::Partition;
use raft::command::queue::{
    ClaimEntry, ClaimHolder, ClaimIds, QueueAnswer, QueueOp, SendEntry, SentEntry,
};

use super::send::{AddedMessage, added, put_by_group};
use super::{Context, Result, call_partition, unexpected_reply};
use crate::view::{QueueView, QueueViewExt};

/// Adds the messages whose ids no other partition holds, and finds the originals of the others.
/// Returns one result per entry, in order.
pub(super) async fn put(
    context: &Context<'_>,
    queue: &QueueView,
    entries: Vec<SendEntry>,
) -> Result<Vec<Result<AddedMessage>>> {
    let wanted = entries.iter().map(|entry| ClaimEntry {
        deduplication_id: entry.deduplication_id.clone(),
        place: queue.share(&entry.group) as u64,
        renews: false,
    });
    let wanted: Vec<ClaimEntry> = wanted.collect();
    let holders = claim(context, &queue.partitions[0], wanted.clone()).await?;
    let settled = wanted.iter().zip(holders);
    let settled = settled.map(|(entry, holder)| settle(context, queue, entry, holder));
    let holders = try_join_all(settled).await?;
    let is_new = |at: usize| wanted[at].place == holders[at].place && holders[at].message.is_none();
    let new = entries.into_iter().enumerate().filter(|(at, _)| is_new(*at));
    let new = new.map(|(_, entry)| entry).collect();
    // These go first: a later entry of the same batch may be a duplicate of one of them.
    let mut sent = put_by_group(context, queue, new).await?.into_iter();
    let mut results = Vec::new();
    for (at, (entry, holder)) in wanted.iter().zip(&holders).enumerate() {
        if is_new(at) {
            results.extend(sent.next())
        } else {
            results.push(original(context, queue, &entry.deduplication_id, holder).await)
        }
    }
    Ok(results)
}

/// Returns the holder of an id, with its message if a repeated claim has one. A repeated claim
/// without a message is left over from a failed send. It is renewed, or it would expire minutes
/// before the id of the message being added.
async fn settle(
    context: &Context<'_>,
    queue: &QueueView,
    entry: &ClaimEntry,
    mut holder: ClaimHolder,
) -> Result<ClaimHolder> {
    holder.message = None;
    if !holder.is_repeated {
        return Ok(holder);
    }
    holder.message = find(context, queue, &entry.deduplication_id, &holder).await?;
    if holder.message.is_none() {
        let renewal = ClaimEntry { renews: true, ..entry.clone() };
        holder.place = claim(context, &queue.partitions[0], vec![renewal]).await?[0].place;
    }
    Ok(holder)
}

/// Returns the original message for an id. While that message is still being sent, the result is
/// `ServiceUnavailable`: a duplicate must not be acknowledged before its original.
async fn original(
    context: &Context<'_>,
    queue: &QueueView,
    id: &str,
    holder: &ClaimHolder,
) -> Result<AddedMessage> {
    let message = match &holder.message {
        Some(message) => Some(message.clone()),
        None => find(context, queue, id, holder).await?,
    };
    let mut message = message.ok_or_else(error::service_unavailable)?;
    message.is_duplicate = true;
    added(queue, partition_of(queue, holder)?, &message)
}

/// Asks the holder's partition for its message with an id.
async fn find(
    context: &Context<'_>,
    queue: &QueueView,
    id: &str,
    holder: &ClaimHolder,
) -> Result<Option<SentEntry>> {
    let entry = ClaimEntry { deduplication_id: id.to_owned(), place: holder.place, renews: false };
    let mut found = claim(context, partition_of(queue, holder)?, vec![entry]).await?;
    Ok(found.pop().and_then(|holder| holder.message))
}

fn partition_of<'a>(queue: &'a QueueView, holder: &ClaimHolder) -> Result<&'a Partition> {
    let partition = queue.partitions.get(holder.place as usize);
    partition.ok_or_else(|| unexpected_reply(holder))
}

async fn claim(
    context: &Context<'_>,
    partition: &Partition,
    entries: Vec<ClaimEntry>,
) -> Result<Vec<ClaimHolder>> {
    let count = entries.len();
    match call_partition(context, partition, QueueOp::Claim(ClaimIds { entries }), None).await? {
        QueueAnswer::Claimed(claimed) if claimed.holders.len() == count => Ok(claimed.holders),
        other => Err(unexpected_reply(&other)),
    }
}
