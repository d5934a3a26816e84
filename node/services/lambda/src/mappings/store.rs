//! The replicated state of mappings, as JSON in items of the coordinators' partitions.
//!
//! A mapping has one item for its status, and one for each shard or for its waiting messages. A
//! write names the version that it replaces, so a deposed coordinator cannot overwrite its
//! successor's progress.

use std::collections::BTreeSet;
use std::time::Duration;

use api_wire::error::{ApiError, service_unavailable};
use api_wire::types::MessageId;
use bytes::Bytes;
use node_core::service::Backend;
use node_shared::items::{ItemContent, ItemStore, PutOutcome};
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::machine::catalog::Catalog;
use raft::types::GroupId;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::time::sleep;

use crate::partitions;

/// A key is this byte, 7 bytes of the mapping's UUID, and the group of a shard.
const KEY_PREFIX: u8 = b'm';
/// Takes the place of the group in the key of a status.
pub(super) const NO_SHARD: u64 = 0;
/// Takes the place of the group in the key of a queue's waiting messages.
pub(super) const WAITING: u64 = u64::MAX;
const SWEEP_INTERVAL: Duration = Duration::from_secs(60);

/// An item, as it was last read or written.
pub(super) struct StoredMappingItem<T> {
    /// `None` if there is no item.
    pub(super) value: Option<T>,
    group: GroupId,
    key: [u8; 16],
    version: u64,
}

impl<T: Clone + PartialEq + Serialize + DeserializeOwned> StoredMappingItem<T> {
    pub(super) async fn read(backend: &Backend, uuid: &str, shard: u64) -> Result<Self, ApiError> {
        let group = partitions::group_of(backend, uuid).ok_or_else(service_unavailable)?;
        let key = key(uuid, shard);
        let item = ItemStore::OfGroup(backend, group).get(&key).await?;
        let value = item.as_ref().map(|item| serde_json::from_slice(&item.value));
        Ok(StoredMappingItem {
            value: value.transpose().map_err(|_| service_unavailable())?,
            group,
            key,
            version: item.map_or(0, |item| item.version),
        })
    }

    /// Stores a value, unless it is there already. Returns false if another writer came first.
    pub(super) async fn write(&mut self, backend: &Backend, value: &T) -> Result<bool, ApiError> {
        if self.value.as_ref() == Some(value) {
            return Ok(true);
        }
        let json = Bytes::from(serde_json::to_vec(value).map_err(|_| service_unavailable())?);
        let content = ItemContent { value: json.clone(), ..ItemContent::default() };
        let store = ItemStore::OfGroup(backend, self.group);
        let item = match store.put(&self.key, self.version, content).await? {
            PutOutcome::Written(item) => Some(item),
            // A retry conflicts with its own first attempt.
            PutOutcome::Changed(now) => now.filter(|item| item.value == json),
            PutOutcome::AliasTaken(_) => None,
        };
        if let Some(item) = &item {
            (self.value, self.version) = (Some(value.clone()), item.version);
        }
        Ok(item.is_some())
    }
}

/// Reads an item from this node's replica, if it has an open one.
pub(super) fn read_here<T: DeserializeOwned>(
    backend: &Backend,
    uuid: &str,
    shard: u64,
) -> Option<Option<T>> {
    let store = ItemStore::OfGroup(backend, partitions::group_of(backend, uuid)?);
    let item = store.get_here(&key(uuid, shard))?;
    item.map(|item| serde_json::from_slice(&item.value)).transpose().ok()
}

/// Keeps removing the items of deleted mappings and shards from a partition that this node leads.
pub(crate) async fn sweep(backend: &Backend, group: GroupId) {
    loop {
        sleep(SWEEP_INTERVAL).await;
        let items = backend.groups.get(group).and_then(|group| {
            group.replica().read(|machine| Some(machine.as_items()?.with_prefix(&[KEY_PREFIX])))
        });
        let keys: Vec<Bytes> = items.into_iter().flatten().map(|item| item.key).collect();
        // The catalog must be newer than the keys, or a new mapping would look deleted.
        if keys.is_empty() || backend.catalog.catch_up(SWEEP_INTERVAL).await.is_err() {
            continue;
        }
        for key in backend.catalog.read(|catalog| orphans(catalog, &keys)) {
            if ItemStore::OfGroup(backend, group).remove(key).await.is_err() {
                break;
            }
        }
    }
}

fn orphans(catalog: &Catalog, keys: &[Bytes]) -> Vec<Bytes> {
    let first = ResourceKey::default().with_type(ResourceType::EventSourceMapping);
    let owners: BTreeSet<[u8; 8]> = catalog
        .resources_from(&first)
        .filter_map(|record| record.key.as_ref())
        .take_while(|key| key.resource_type == first.resource_type)
        .map(|key| owner(&key.name))
        .collect();
    let is_orphan = |key: &&Bytes| {
        let shard = key.last_chunk().copied().map_or(NO_SHARD, u64::from_be_bytes);
        !owners.contains(&key[..8])
            || (!matches!(shard, NO_SHARD | WAITING) && catalog.group(GroupId(shard)).is_none())
    };
    keys.iter().filter(is_orphan).cloned().collect()
}

fn key(uuid: &str, shard: u64) -> [u8; 16] {
    (u128::from(u64::from_be_bytes(owner(uuid))) << 64 | u128::from(shard)).to_be_bytes()
}

/// The first half of a mapping's keys.
fn owner(uuid: &str) -> [u8; 8] {
    let random = MessageId::parse(uuid).map_or(0, |id| u128::from_be_bytes(id.0));
    let mut owner = (random as u64).to_be_bytes();
    owner[0] = KEY_PREFIX;
    owner
}
