//! The records that alarms and Auto Scaling share, with transactions.
//!
//! Each account and region has one group of items, created at the first write. A record is one
//! item, in JSON. A [`RecordTransaction`] changes several records in one log entry, if none that it
//! has read has changed since.

use std::sync::Arc;

use api_cloudwatch::alarm::{AlarmDefinition, HistoryEntry};
use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::service::client::unexpected_reply;
use node_core::service::create::create_once_free;
use node_core::service::{Backend, ServiceRequest, fresh_invocation};
use node_core::workers::frame::WorkNeed;
use raft::command::catalog::{CreateResource, ResourceKey, ResourceType};
use raft::command::items::{ItemsOp, ListItems, StoredItem, WORK_PREFIX};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::catalog::Catalog;
use raft::machine::{MachineKind, WorkerWake};
use raft::types::GroupId;
use ring::digest::{SHA256, digest};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::items::ItemStore;

mod transaction;

pub use transaction::{PendingNotification, RecordTransaction, update};

/// Separates the owner in a record's name from the rest. An owner's records have adjacent keys.
const OWNER_END: char = '\n';

/// A key has 4 bytes of prefix, the table, 3 bytes of the owner's digest and 8 of the name's.
type Key = [u8; 16];
const TABLE_BYTES: usize = 5;
/// The bytes at the start of a key that are the same for all records of one type and owner.
pub const OWNER_BYTES: usize = 8;

/// A type of record.
pub trait RecordType: Serialize + DeserializeOwned + Send {
    /// The number on disk. CloudWatch uses 1 to 15, and Auto Scaling those from 16.
    const TABLE: u8;
    /// Whether such a record keeps its group from being parked. Writing one wakes the workers.
    const IS_WORK: bool;
}

// These types belong to `api-cloudwatch`, so the service's crate cannot implement the trait.
impl RecordType for AlarmDefinition {
    const TABLE: u8 = 2;
    const IS_WORK: bool = true;
}

impl RecordType for HistoryEntry {
    const TABLE: u8 = 3;
    const IS_WORK: bool = false;
}

/// The records of one account and region. Reads are linearizable, and fail with
/// `ServiceUnavailable` while the group has no leader.
#[derive(Clone)]
pub struct RecordStore {
    /// The account's 12 digits.
    pub account: String,
    /// The region.
    pub region: String,
    /// `None` before the first write.
    group: Option<GroupId>,
    backend: Arc<Backend>,
}

impl RecordStore {
    /// The caller's records.
    ///
    /// # Errors
    /// `ServiceUnavailable` if the catalog is needed and has no leader.
    pub async fn of_caller(request: &ServiceRequest<'_>) -> Result<RecordStore, ApiError> {
        let caller = &request.call.caller;
        RecordStore::find(
            request,
            resource_key(&caller.account.to_string(), &caller.region.to_string()),
        )
        .await
    }

    /// The records of any account and region. Their group is created if there is none.
    ///
    /// # Errors
    /// As for [`RecordStore::of_caller`].
    pub fn create<'a>(
        request: &'a ServiceRequest<'a>,
        account: &'a str,
        region: &'a str,
    ) -> BoxFuture<'a, Result<RecordStore, ApiError>> {
        Box::pin(async move {
            let (backend, key) = (request.backend, resource_key(account, region));
            if backend.catalog.read(|catalog| catalog.resource(&key).is_none()) {
                let create = CreateResource {
                    key: Some(key.clone()),
                    partitions: 1,
                    replicas: backend.partitions.replicas,
                    ..CreateResource::default()
                };
                let (invocation, failure) =
                    (fresh_invocation(&backend.env), error::internal_failure);
                create_once_free(request, invocation, create, failure, failure).await?;
            }
            RecordStore::find(request, key).await
        })
    }

    async fn find(request: &ServiceRequest<'_>, key: ResourceKey) -> Result<RecordStore, ApiError> {
        let find = |catalog: &Catalog| catalog.resource(&key)?.partitions.first().copied();
        if request.backend.catalog.read(find).is_none() {
            request.catch_up().await?;
        }
        Ok(RecordStore {
            group: request.backend.catalog.read(find).map(GroupId),
            account: key.account,
            region: key.region,
            backend: Arc::new(request.backend.clone()),
        })
    }

    /// The records that a group holds, or `None` if the group is of another type.
    pub fn of_group(backend: &Backend, group: GroupId) -> Option<RecordStore> {
        let ResourceKey { account, region, .. } = owner_of_group(backend, group)?;
        Some(RecordStore {
            account,
            region,
            group: Some(group),
            backend: Arc::new(backend.clone()),
        })
    }

    /// Reads one record.
    pub async fn get<R: RecordType>(&self, name: &str) -> Result<Option<R>, ApiError> {
        let item = self.item(key::<R>(name)).await?;
        item.map(|item| Ok(decode(&item.value)?.1)).transpose()
    }

    /// Reads all records of a type, sorted by name. Beyond 1 MiB they are not one snapshot.
    pub async fn scan<R: RecordType>(&self) -> Result<Vec<(String, R)>, ApiError> {
        let mut records: Vec<(String, R)> = Vec::new();
        for item in self.items::<R>(None).await? {
            records.push(decode(&item.value)?);
            tokio::task::consume_budget().await;
        }
        records.sort_by(|left, right| left.0.cmp(&right.0));
        Ok(records)
    }

    /// The items of a type. With an `owner`, those of nearly all other owners are left out.
    pub async fn items<R: RecordType>(
        &self,
        owner: Option<&str>,
    ) -> Result<Vec<StoredItem>, ApiError> {
        let key = key::<R>(owner.unwrap_or_default());
        let prefix = &key[..owner.map_or(TABLE_BYTES, |_| OWNER_BYTES)];
        let padded = |byte| Bytes::from([prefix, &[byte; 16][prefix.len()..]].concat());
        let mut items: Vec<StoredItem> = Vec::new();
        let Some(store) = self.item_store() else {
            return Ok(items);
        };
        loop {
            // A page starts at the last key of the page before.
            let first = items.pop().map_or_else(|| padded(0), |item| item.key);
            let (last, max) = (padded(u8::MAX), u32::MAX);
            let page = store.read(ItemsOp::List(ListItems { first, last, max })).await?;
            items.extend(page.items);
            if !page.more {
                return Ok(items);
            }
        }
    }

    async fn item(&self, key: Key) -> Result<Option<StoredItem>, ApiError> {
        match self.item_store() {
            Some(store) => store.get(&key).await,
            None => Ok(None),
        }
    }

    fn item_store(&self) -> Option<ItemStore<'_>> {
        Some(ItemStore::OfGroup(&self.backend, self.group?))
    }
}

/// Whether a wake may bring work for a worker that reads records.
pub fn wakes_on(wake: WorkerWake) -> bool {
    matches!(wake, WorkerWake::NewLeader | WorkerWake::WorkItem)
}

/// Asks for a turn if the group has a [`RecordStore`] with records of this type.
pub fn need<R: RecordType>(backend: &Backend, group: &Group) -> WorkNeed {
    let has_records =
        group.kind() == MachineKind::Items && owner_of_group(backend, group.id()).is_some();
    if has_records && !local_items::<R>(group).is_empty() {
        WorkNeed::Turn
    } else {
        WorkNeed::Nothing
    }
}

/// The group, if this node leads it.
pub fn led_group(groups: &Groups, group: GroupId) -> Option<Arc<Group>> {
    groups.get(group).filter(|group| group.is_leader_now() == Some(true))
}

/// The items of a type in this node's replica, oldest first. They may be stale. The group must
/// have a [`RecordStore`].
pub fn local_items<R: RecordType>(group: &Group) -> Vec<StoredItem> {
    let key = key::<R>("");
    group.replica().read(|machine| {
        let items = machine.as_items();
        items.map_or_else(Vec::new, |items| items.with_prefix(&key[..TABLE_BYTES]))
    })
}

/// The name and the record in an item's value.
///
/// # Errors
/// `InternalFailure` if it is not of this type.
pub fn decode<R: RecordType>(value: &[u8]) -> Result<(String, R), ApiError> {
    serde_json::from_slice(value).map_err(|error| unexpected_reply(&error))
}

fn key<R: RecordType>(name: &str) -> Key {
    let mut key = Key::default();
    if R::IS_WORK {
        key[..WORK_PREFIX.len()].copy_from_slice(WORK_PREFIX);
    }
    key[TABLE_BYTES - 1] = R::TABLE;
    for (range, text) in [(TABLE_BYTES..OWNER_BYTES, owner_of(name)), (OWNER_BYTES..16, name)] {
        key[range.clone()].copy_from_slice(&digest(&SHA256, text.as_bytes()).as_ref()[range]);
    }
    key
}

fn owner_of(name: &str) -> &str {
    name.split_once(OWNER_END).map_or(name, |(owner, _)| owner)
}

/// The resource of a group, if the group holds records.
fn owner_of_group(backend: &Backend, group: GroupId) -> Option<ResourceKey> {
    backend.catalog.read(|catalog| {
        let key = catalog.group(group)?.resource.as_ref()?;
        (key.resource_type() == ResourceType::Alarms).then(|| key.clone())
    })
}

fn resource_key(account: &str, region: &str) -> ResourceKey {
    ResourceKey::new(ResourceType::Alarms, account, region, "alarms")
}
