//! Deduplication over the whole of a FIFO queue that has several partitions.
//!
//! Such a queue was created for high throughput and got the scope `queue` later. Its message groups
//! stay in their partitions, so a duplicate may belong to another partition than its original. The
//! first partition therefore decides which partition may use an id. That costs a second command.

use api_wire::error;
use node_core::routing::catalog::Partition;
use raft::command::queue::{Claim, ClaimEntry, Holder, QueueAnswer, QueueOp, SendEntry};

use super::send_to_partitions::{Added, added, put_by_group};
use super::{Context, Result, ask_partition, unexpected_reply};
use crate::view::{QueueView, QueueViewExt};

/// Adds the messages whose ids no other partition holds, and finds the originals of the others.
/// Gives a result for each entry, in order.
pub(super) async fn put(
    context: &Context<'_>,
    queue: &QueueView,
    entries: Vec<SendEntry>,
) -> Result<Vec<Result<Added>>> {
    let wanted = entries.iter().map(|entry| ClaimEntry {
        deduplication_id: entry.deduplication_id.clone(),
        place: queue.share(&entry.group) as u64,
    });
    let wanted: Vec<ClaimEntry> = wanted.collect();
    let holders = claim(context, &queue.partitions[0], wanted.clone()).await?;
    let is_own = |at: usize| wanted[at].place == holders[at].place;
    let own = entries.into_iter().enumerate().filter(|(at, _)| is_own(*at));
    let own = own.map(|(_, entry)| entry).collect();
    // These go first: a later entry of the same batch may be a duplicate of one of them.
    let mut sent = put_by_group(context, queue, own).await?.into_iter();
    let mut results = Vec::new();
    for (at, (entry, holder)) in wanted.iter().zip(&holders).enumerate() {
        match is_own(at) {
            true => results.extend(sent.next()),
            false => results.push(original(context, queue, &entry.deduplication_id, holder).await),
        }
    }
    Ok(results)
}

/// The message that has an id in another partition. While that message is still on its way, the
/// result is `ServiceUnavailable`: a duplicate must not be acknowledged before its original.
async fn original(
    context: &Context<'_>,
    queue: &QueueView,
    id: &str,
    holder: &Holder,
) -> Result<Added> {
    let partition = queue.partitions.get(holder.place as usize);
    let partition = partition.ok_or_else(|| unexpected_reply(holder))?;
    let entry = ClaimEntry {
        deduplication_id: id.to_owned(),
        place: holder.place,
    };
    let found = claim(context, partition, vec![entry]).await?.pop();
    let message = found.and_then(|holder| holder.message);
    added(queue, partition, &message.ok_or_else(error::service_unavailable)?)
}

async fn claim(
    context: &Context<'_>,
    partition: &Partition,
    entries: Vec<ClaimEntry>,
) -> Result<Vec<Holder>> {
    let count = entries.len();
    match ask_partition(context, partition, QueueOp::Claim(Claim { entries }), None).await? {
        QueueAnswer::Claimed(claimed) if claimed.holders.len() == count => Ok(claimed.holders),
        other => Err(unexpected_reply(&other)),
    }
}
