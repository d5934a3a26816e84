//! The replicated state that alarms and Auto Scaling share.
//!
//! Each account and region has one group of items, created at the first write. A record is one
//! item, in JSON. A [`Transaction`] changes several records in one log entry, if none that it has
//! read has changed since.

use std::sync::Arc;

use api_wire::error::{self, ApiError};
use bytes::Bytes;
use node_core::routing::internal_client::InternalClient;
use node_core::service::client::unexpected_reply;
use node_core::service::create::create_once_free;
use node_core::service::{Backend, Request, fresh_invocation};
use node_core::workers::frame::Need;
use raft::command::catalog::{CreateResource, ResourceKey, ResourceType};
use raft::command::items::{Item, ItemsAnswer, ItemsOp, ListItems, ReadItems, WORK_PREFIX};
use raft::env::Env;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::catalog::Catalog;
use raft::machine::{MachineKind, Wake};
use raft::types::GroupId;
use ring::digest::{SHA256, digest};
use serde::Serialize;
use serde::de::DeserializeOwned;

mod transaction;

pub use transaction::{Notification, Transaction, update};

/// Separates the owner in a record's name from the rest. An owner's records have adjacent keys.
const OWNER_END: char = '\n';

/// A key has 4 bytes of prefix, the table, 3 bytes of the owner's digest and 8 of the name's.
type Key = [u8; 16];
const TABLE_BYTES: usize = 5;
pub(crate) const OWNER_BYTES: usize = 8;

/// A type of record.
pub trait Record: Serialize + DeserializeOwned + Send {
    /// The number on disk. CloudWatch uses 1 to 15, and Auto Scaling those from 16.
    const TABLE: u8;
    /// Whether such a record keeps its group from being parked. Writing one wakes the workers.
    const IS_WORK: bool;
}

/// The records of one account and region. Reads are linearizable, and fail with
/// `ServiceUnavailable` while the group has no leader.
#[derive(Clone)]
pub struct State {
    /// The account's 12 digits.
    pub account: String,
    /// The region.
    pub region: String,
    /// `None` before the first write.
    group: Option<GroupId>,
    client: InternalClient,
    env: Env,
}

impl State {
    /// The caller's state.
    ///
    /// # Errors
    /// `ServiceUnavailable` if the catalog is needed and has no leader.
    pub async fn of_caller(request: &Request<'_>) -> Result<State, ApiError> {
        let caller = &request.call.caller;
        State::find(request, resource_key(&caller.account.to_string(), &caller.region.to_string()))
            .await
    }

    /// The state of any account and region. Its group is created if there is none.
    ///
    /// # Errors
    /// As for [`State::of_caller`], and also while a node runs a version without alarms.
    pub async fn create(
        request: &Request<'_>,
        account: &str,
        region: &str,
    ) -> Result<State, ApiError> {
        let (backend, key) = (request.backend, resource_key(account, region));
        if backend.catalog.read(|catalog| catalog.resource(&key).is_none()) {
            let create = CreateResource {
                key: Some(key.clone()),
                partitions: 1,
                replicas: backend.partitions.replicas,
                ..CreateResource::default()
            };
            let (invocation, failure) = (fresh_invocation(&backend.env), error::internal_failure);
            create_once_free(request, invocation, create, failure, failure).await?;
        }
        State::find(request, key).await
    }

    async fn find(request: &Request<'_>, key: ResourceKey) -> Result<State, ApiError> {
        let find = |catalog: &Catalog| catalog.resource(&key)?.partitions.first().copied();
        if request.backend.catalog.read(find).is_none() {
            request.catch_up().await?;
        }
        Ok(State {
            group: request.backend.catalog.read(find).map(GroupId),
            account: key.account,
            region: key.region,
            client: request.backend.internal(),
            env: request.backend.env.clone(),
        })
    }

    /// The state that a group holds, or `None` if the group is of another type.
    pub fn of_group(client: &InternalClient, env: &Env, group: GroupId) -> Option<State> {
        let key = client.catalog.read(|catalog| {
            let key = catalog.group(group)?.resource.as_ref()?;
            (key.resource_type() == ResourceType::Alarms).then(|| key.clone())
        })?;
        Some(State {
            account: key.account,
            region: key.region,
            group: Some(group),
            client: client.clone(),
            env: env.clone(),
        })
    }

    /// Reads one record.
    pub async fn get<R: Record>(&self, name: &str) -> Result<Option<R>, ApiError> {
        let item = self.item(key::<R>(name)).await?;
        item.map(|item| Ok(decode(&item.value)?.1)).transpose()
    }

    /// Reads all records of a type, sorted by name. Beyond 1 MiB they are not one snapshot.
    pub(crate) async fn scan<R: Record>(&self) -> Result<Vec<(String, R)>, ApiError> {
        let mut records: Vec<(String, R)> = Vec::new();
        for item in self.items::<R>(None).await? {
            records.push(decode(&item.value)?);
            tokio::task::consume_budget().await;
        }
        records.sort_by(|left, right| left.0.cmp(&right.0));
        Ok(records)
    }

    /// The items of a type. With an `owner`, those of nearly all other owners are left out.
    pub(crate) async fn items<R: Record>(
        &self,
        owner: Option<&str>,
    ) -> Result<Vec<Item>, ApiError> {
        let key = key::<R>(owner.unwrap_or_default());
        let prefix = &key[..owner.map_or(TABLE_BYTES, |_| OWNER_BYTES)];
        let padded = |byte| Bytes::from([prefix, &[byte; 16][prefix.len()..]].concat());
        let mut items: Vec<Item> = Vec::new();
        loop {
            // A page starts at the last key of the page before.
            let first = items.pop().map_or_else(|| padded(0), |item| item.key);
            let (last, max) = (padded(u8::MAX), u32::MAX);
            let (page, more) = self.read(ItemsOp::List(ListItems { first, last, max })).await?;
            items.extend(page);
            if !more {
                return Ok(items);
            }
        }
    }

    async fn item(&self, key: Key) -> Result<Option<Item>, ApiError> {
        let read = ReadItems { key: Bytes::copy_from_slice(&key), ..ReadItems::default() };
        Ok(self.read(ItemsOp::Read(read)).await?.0.pop())
    }

    async fn read(&self, op: ItemsOp) -> Result<(Vec<Item>, bool), ApiError> {
        let Some(group) = self.group else {
            return Ok((Vec::new(), false));
        };
        match self.client.items(group, op).await {
            Ok(ItemsAnswer::Found(found)) => Ok((found.items, found.more)),
            Ok(other) => Err(unexpected_reply(&other)),
            Err(_) => Err(error::service_unavailable()),
        }
    }
}

/// Whether a wake may bring work for a worker that reads records.
pub fn hears(wake: Wake) -> bool {
    matches!(wake, Wake::NewLeader | Wake::WorkItem)
}

/// Asks for a turn if the group has a [`State`] with records of this type.
pub fn need<R: Record>(backend: &Backend, group: &Group) -> Need {
    let has_state = group.kind() == MachineKind::Items
        && State::of_group(&backend.internal(), &backend.env, group.id()).is_some();
    if has_state && !local_items::<R>(group).is_empty() { Need::Turn } else { Need::Nothing }
}

/// The group, if this node leads it.
pub fn led(groups: &Groups, group: GroupId) -> Option<Arc<Group>> {
    groups.get(group).filter(|group| group.is_leader_now() == Some(true))
}

/// The items of a type in this node's replica, oldest first. They may be stale. The group must
/// have a [`State`].
pub fn local_items<R: Record>(group: &Group) -> Vec<Item> {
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
pub fn decode<R: Record>(value: &[u8]) -> Result<(String, R), ApiError> {
    serde_json::from_slice(value).map_err(|error| unexpected_reply(&error))
}

fn key<R: Record>(name: &str) -> Key {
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

fn resource_key(account: &str, region: &str) -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::Alarms.into(),
        account: account.to_owned(),
        region: region.to_owned(),
        name: "alarms".to_owned(),
    }
}
