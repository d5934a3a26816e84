//! RedriveMessages, DeleteMessages and ReleaseMessages.
//!
//! Each partition acts on its share of a selection with one command, and caches the reply. If one
//! fails, so does the call. Its retry then gets the receipts of the others from their caches.

use api_admin::{Outcome, Receipt, Receipts, Selection, invalid};
use api_wire::error::ApiError;
use futures::future::join_all;
use node_sqs::view::QueueView;
use raft::command::queue::SelectAction;

use crate::handle::MessageHandle;
use crate::{Context, resources};

mod destinations;
mod share;

use share::{SelectedMessage, SelectionShare};

type Result<T> = std::result::Result<T, ApiError>;

pub(crate) async fn redrive_messages(context: &Context<'_>, input: Selection) -> Result<Receipts> {
    act(context, &input, SelectAction::Redrive).await
}

pub(crate) async fn delete_messages(context: &Context<'_>, input: Selection) -> Result<Receipts> {
    act(context, &input, SelectAction::Delete).await
}

pub(crate) async fn release_messages(context: &Context<'_>, input: Selection) -> Result<Receipts> {
    act(context, &input, SelectAction::Release).await
}

async fn act(context: &Context<'_>, input: &Selection, action: SelectAction) -> Result<Receipts> {
    // A stale view could lack a handle's partition.
    context.catch_up().await?;
    check(input, action)?;
    let queue = resources::queue(context, &input.arn).await?;
    let mut shares = split(context, input, &queue)?;
    if action == SelectAction::Redrive {
        // Nothing moves before all destinations are authorized.
        for share in &mut shares {
            destinations::choose(share, &queue).await?;
        }
    }
    let foreign = input.messages.iter().map(|selected| Receipt {
        handle: selected.handle.clone(),
        outcome: Outcome::Gone,
        reason: Some("The handle is from another queue, or a deleted one. Peek again.".to_owned()),
        ..Receipt::default()
    });
    let mut receipts: Vec<Receipt> = foreign.collect();
    for of_share in join_all(shares.iter().map(|share| share.act(action))).await {
        for (position, receipt) in of_share? {
            receipts[position] = receipt;
        }
    }
    Ok(Receipts { receipts })
}

fn check(input: &Selection, action: SelectAction) -> Result<()> {
    let bodies = || input.messages.iter().filter_map(|selected| selected.body.as_ref());
    if action != SelectAction::Redrive
        && (input.destination_arn.is_some() || bodies().next().is_some())
    {
        return Err(invalid("Only RedriveMessages takes Body and DestinationArn."));
    }
    if bodies().map(String::len).sum::<usize>() > api_sqs::message::BYTES_MAX {
        return Err(invalid("The bodies exceed 1 MiB in total. Select fewer messages."));
    }
    match &input.destination_arn {
        Some(arn) if destinations::queue_key(arn).is_none() => {
            Err(invalid("DestinationArn must be the ARN of a queue."))
        }
        _ => Ok(()),
    }
}

/// Divides a selection among the queue's partitions, and skips the handles of other queues.
fn split<'a>(
    context: &'a Context<'a>,
    input: &'a Selection,
    queue: &'a QueueView,
) -> Result<Vec<SelectionShare<'a>>> {
    let mut handles = Vec::new();
    for (position, selected) in input.messages.iter().enumerate() {
        let handle = MessageHandle::parse(&selected.handle).ok_or_else(|| {
            invalid(format!("Messages[{position}].Handle is not a handle from PeekMessages."))
        })?;
        if handle.created_ms == queue.record.created_ms {
            handles.push((position, handle));
        }
    }
    handles.sort_by_key(|(_, handle)| handle.sequence);
    let shares = queue.partitions.iter().map(|partition| {
        let own = handles.iter().filter(|(_, handle)| handle.group == partition.group);
        let items = own.map(|(position, handle)| SelectedMessage::new(*position, handle.sequence));
        SelectionShare { context, input, partition, items: items.collect() }
    });
    Ok(shares.filter(|share| !share.items.is_empty()).collect())
}
