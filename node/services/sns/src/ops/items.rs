//! Reads and writes items on behalf of a call.

use api_wire::error;
use node_core::routing::catalog::View;
use raft::command::items::{Item, ItemsAnswer, ItemsOp, PutItem, ReadItems};

use super::{Context, Result, unexpected_reply};

/// Maximum number of attempts when an item is modified concurrently.
pub(super) const ATTEMPTS_MAX: usize = 8;
/// Maximum items per read.
const READ_MAX: u32 = 1_000;

/// Reads items. There are none if the resource was deleted meanwhile.
pub(super) async fn read_items<R>(
    context: &Context<'_>,
    resource: &View<R>,
    read: ReadItems,
) -> Result<Vec<Item>> {
    match context.items_answer(resource, ItemsOp::Read(read)).await? {
        Some(ItemsAnswer::Found(found)) => Ok(found.items),
        None => Ok(Vec::new()),
        Some(other) => Err(unexpected_reply(&other)),
    }
}

/// Reads all items.
pub(super) async fn all_items<R>(context: &Context<'_>, resource: &View<R>) -> Result<Vec<Item>> {
    let mut all: Vec<Item> = Vec::new();
    loop {
        let read = ReadItems {
            after: all.last().map_or(0, |last| last.number),
            max: READ_MAX,
            ..ReadItems::default()
        };
        let items = read_items(context, resource, read).await?;
        if items.is_empty() {
            return Ok(all);
        }
        all.extend(items);
    }
}

/// Writes an item, or returns the conflicting one.
///
/// # Errors
/// `ServiceUnavailable` if the resource was deleted meanwhile. The next call detects the deletion.
pub(super) async fn put_item<R>(
    context: &Context<'_>,
    resource: &View<R>,
    put: PutItem,
) -> Result<std::result::Result<Item, Option<Item>>> {
    match context.items_answer(resource, ItemsOp::Put(put)).await? {
        Some(ItemsAnswer::Written(item)) => Ok(Ok(item)),
        Some(ItemsAnswer::Conflict(conflict)) => Ok(Err(conflict.item)),
        None => Err(error::service_unavailable()),
        Some(other) => Err(unexpected_reply(&other)),
    }
}
