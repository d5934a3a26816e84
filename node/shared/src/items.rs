//! Reads and writes a group of items, and retries changes after version conflicts.
//!
//! An item is a value under a key of 16 bytes. [`ItemStore`] changes one at a time, and
//! [`records`](crate::records) builds transactions on it. [`retry_conflicts`] is the one loop for
//! both, and for DynamoDB.

use api_wire::error::{ApiError, service_unavailable};
use bytes::Bytes;
use futures::FutureExt;
use futures::future::BoxFuture;
use node_core::routing::catalog::{Partition, ResourceView};
use node_core::service::client::unexpected_reply;
use node_core::service::update::ConflictPauses;
use node_core::service::{Backend, ServiceRequest};
use parking_lot::Mutex;
use raft::command::items::{
    AnnounceEvent, EventCause, FoundItems, ItemEvent, ItemsAnswer, ItemsOp, PutItem, ReadItems,
    RemoveItem, StoredItem,
};
use raft::types::GroupId;

type Result<T> = std::result::Result<T, ApiError>;

/// Computes an item's new content from the current item. `None` leaves the item as it is.
pub type ItemChange<'a> = &'a (dyn Fn(Option<&StoredItem>) -> Result<Option<ItemContent>> + Sync);

/// One group of items. Reads are linearizable, and fail with `ServiceUnavailable` while the group
/// has no leader.
#[derive(Clone, Copy)]
pub enum ItemStore<'a> {
    /// The items of a resource, for a call. If the resource is deleted meanwhile, reads find
    /// nothing and writes fail with `ServiceUnavailable`.
    OfResource(&'a ServiceRequest<'a>, &'a Partition),
    /// The items of a group, for a worker or for a resource that is never deleted.
    OfGroup(&'a Backend, GroupId),
}

/// What a write stores.
#[derive(Default)]
pub struct ItemContent {
    pub value: Bytes,
    /// 16 bytes that no other item of the group may have as its alias, or empty.
    pub alias: Bytes,
    /// It enters the group's outbox if the write succeeds.
    pub event: Option<ItemEvent>,
}

/// The result of a write.
pub enum PutOutcome {
    Written(StoredItem),
    /// The item has another version. This is the item now, if it exists.
    Changed(Option<StoredItem>),
    /// This other item has the alias.
    AliasTaken(StoredItem),
}

impl<'a> ItemStore<'a> {
    /// The items in a resource's only partition.
    pub fn of<R>(request: &'a ServiceRequest<'a>, resource: &'a ResourceView<R>) -> Self {
        ItemStore::OfResource(request, resource.partition(0))
    }

    pub async fn get(self, key: &[u8; 16]) -> Result<Option<StoredItem>> {
        let read = ReadItems { key: Bytes::copy_from_slice(key), ..ReadItems::default() };
        Ok(self.read(ItemsOp::Read(read)).await?.items.pop())
    }

    /// Reads an item from this node's replica, which may be stale. The outer `None` means that this
    /// node has no open replica.
    pub fn get_here(self, key: &[u8; 16]) -> Option<Option<StoredItem>> {
        let (backend, group) = self.location();
        Some(backend.groups.get(group)?.replica().read(|m| m.as_items()?.get(key).cloned()))
    }

    /// Reads up to `max` items whose numbers are above `after`, oldest first. The group may return
    /// fewer, so only an empty page is the end.
    pub async fn page(self, after: u64, max: u32) -> Result<Vec<StoredItem>> {
        let read = ReadItems { after, max, ..ReadItems::default() };
        Ok(self.read(ItemsOp::Read(read)).await?.items)
    }

    /// Writes an item if it has this version. Version 0 means that it must not exist.
    pub async fn put(
        self,
        key: &[u8; 16],
        version: u64,
        content: ItemContent,
    ) -> Result<PutOutcome> {
        let ItemContent { value, alias, event } = content;
        let put = PutItem { key: Bytes::copy_from_slice(key), alias, value, version };
        let answer = match event {
            Some(event) => self.announce(event, EventCause::Put(put)).await?,
            None => self.execute(ItemsOp::Put(put)).await?,
        };
        match answer.ok_or_else(service_unavailable)? {
            ItemsAnswer::Written(item) => Ok(PutOutcome::Written(item)),
            ItemsAnswer::Conflict(conflict) => Ok(match conflict.item {
                Some(other) if other.key != key[..] => PutOutcome::AliasTaken(other),
                own => PutOutcome::Changed(own),
            }),
            other => Err(unexpected_reply(&other)),
        }
    }

    /// Removes an item if it exists.
    pub async fn remove(self, key: Bytes) -> Result<()> {
        self.execute(ItemsOp::Remove(RemoveItem { key })).await.map(drop)
    }

    /// Applies `cause`, and adds `event` to the group's outbox if that changed something.
    ///
    /// # Errors
    /// Throttling while the outbox is full.
    pub async fn announce(
        self,
        event: ItemEvent,
        cause: EventCause,
    ) -> Result<Option<ItemsAnswer>> {
        match self.execute(ItemsOp::Announce(AnnounceEvent { event, cause: Some(cause) })).await? {
            Some(ItemsAnswer::Full(_)) => {
                let message = "Too many events of this resource wait for their topics.";
                Err(ApiError::new(self.throttled().spec(), message))
            }
            answer => Ok(answer),
        }
    }

    /// Reads an item, and writes what `change` returns. After a conflict it starts again. If
    /// another item has the new alias, it writes nothing and returns that item.
    ///
    /// # Errors
    /// Those of `change`. Throttling if conflicts last until the timeout of requests.
    pub fn update(
        self,
        key: [u8; 16],
        change: ItemChange<'a>,
    ) -> BoxFuture<'a, Result<Option<StoredItem>>> {
        let attempt = move || async move {
            let before = self.get(&key).await?;
            let Some(content) = change(before.as_ref())? else {
                return Ok(Some(None));
            };
            Ok(match self.put(&key, before.map_or(0, |item| item.version), content).await? {
                PutOutcome::Written(_) => Some(None),
                PutOutcome::AliasTaken(other) => Some(Some(other)),
                PutOutcome::Changed(_) => None,
            })
        };
        Box::pin(async move {
            retry_conflicts(self.location().0, attempt).await?.ok_or_else(|| self.throttled())
        })
    }

    pub(crate) async fn read(self, op: ItemsOp) -> Result<FoundItems> {
        match self.execute(op).await? {
            Some(ItemsAnswer::Found(found)) => Ok(found),
            Some(other) => Err(unexpected_reply(&other)),
            None => Ok(FoundItems::default()),
        }
    }

    /// Returns `None` if the resource was deleted.
    fn execute(self, op: ItemsOp) -> BoxFuture<'a, Result<Option<ItemsAnswer>>> {
        Box::pin(async move {
            match self {
                ItemStore::OfResource(request, partition) => {
                    request.items_answer(partition, op).await
                }
                ItemStore::OfGroup(backend, group) => {
                    let answer = backend.internal().items(group, op).await;
                    answer.map(Some).map_err(|_| service_unavailable())
                }
            }
        })
    }

    fn throttled(self) -> ApiError {
        match self {
            ItemStore::OfResource(request, _) => request.call.framing.throttled(),
            ItemStore::OfGroup(..) => service_unavailable(),
        }
    }

    fn location(self) -> (&'a Backend, GroupId) {
        match self {
            ItemStore::OfResource(request, partition) => (request.backend, partition.group),
            ItemStore::OfGroup(backend, group) => (backend, group),
        }
    }
}

/// Runs `attempt` until it has a result. An attempt reads items, writes with their versions, and
/// returns `None` after a conflict. This returns `None` if conflicts last until the timeout of
/// requests.
pub async fn retry_conflicts<T: Send, F: Future<Output = Result<Option<T>>> + Send>(
    backend: &Backend,
    attempt: impl Fn() -> F + Sync,
) -> Result<Option<T>> {
    let output = Mutex::new(None);
    let keeping = || {
        let done = async {
            let Some(result) = attempt().await? else {
                return Ok(false);
            };
            *output.lock() = Some(result);
            Ok(true)
        };
        done.boxed()
    };
    until_done(backend, &keeping).await?;
    Ok(output.into_inner())
}

/// The loop of [`retry_conflicts`]. It has no generics, so that it is compiled once.
fn until_done<'a>(
    backend: &'a Backend,
    attempt: &'a (dyn Fn() -> BoxFuture<'a, Result<bool>> + Sync),
) -> BoxFuture<'a, Result<()>> {
    Box::pin(async move {
        let mut pauses = ConflictPauses::new(backend);
        while !attempt().await? && pauses.wait().await {}
        Ok(())
    })
}
