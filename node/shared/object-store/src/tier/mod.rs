//! Tiered storage on a node: uploads old blocks, reads them back, deletes dead objects, and watches
//! the live ones.
//!
//! [`raft::machine::tier`] decides what an object contains, and whether it is live. Its key is
//! `CLUSTER/GROUP/OBJECT`. It is encrypted, fetched and cached in pages.

#![warn(clippy::arithmetic_side_effects)]

use std::collections::BTreeMap;
use std::sync::Arc;

use node_core::metrics::MetricsPage;
use node_core::service::Backend;
use node_core::workers::Workers;
use parking_lot::Mutex;
use raft::env::Env;
use raft::env::encryption::{Cipher, CipherContext, CipherPurpose};
use raft::group::{DamagedObject, Group};
use raft::machine::tables::OBJECTS;
use raft::machine::tier::{ObjectId, ObjectRef, TierObjects};
use raft::types::GroupId;

use crate::config::TierConfig;
use crate::metrics::TierTotals;
use crate::prefix::PrefixClient;

mod cleaner;
mod reader;
mod uploader;
mod watcher;

/// The plaintext of a page. It is part of the format of encrypted objects.
const PAGE_BYTES: u64 = 1 << 20;

/// A node's tiered storage, which may be off.
pub struct TieredStorage {
    tier: Option<Arc<Tier>>,
    totals: Arc<TierTotals>,
}

/// What the uploader, the reader, the cleaner and the watcher share.
struct Tier {
    env: Env,
    config: TierConfig,
    /// This cluster's part of the configured prefix.
    prefix: PrefixClient,
    totals: Arc<TierTotals>,
    damaged: Mutex<BTreeMap<(GroupId, ObjectId), DamagedObject>>,
    /// Held while a whole object is in memory for a check.
    checking: tokio::sync::Mutex<()>,
}

/// Where a node finds a group's objects.
enum ObjectTable {
    Open(Arc<Group>),
    Parked(Box<TierObjects>),
}

impl ObjectTable {
    /// A parked group's checkpoint is read without waking it.
    async fn of(backend: &Backend, id: GroupId) -> Option<ObjectTable> {
        let Some(rows) = backend.groups.parked_rows(id, OBJECTS).await else {
            return backend.groups.get(id).map(ObjectTable::Open);
        };
        let loaded = backend.env.io.compute(|| TierObjects::from_values(rows)).await;
        Some(ObjectTable::Parked(Box::new(loaded.ok()?.ok()?)))
    }

    fn read<T>(&self, mut read: impl FnMut(&TierObjects) -> T) -> Option<T> {
        match self {
            ObjectTable::Open(group) => {
                group.replica().read(|machine| machine.objects().map(&mut read))
            }
            ObjectTable::Parked(objects) => Some(read(objects)),
        }
    }
}

impl TieredStorage {
    /// Lets the node's replicas read from the bucket.
    pub fn start(backend: &Backend, config: Option<&TierConfig>) -> TieredStorage {
        let (totals, cluster) = (Arc::<TierTotals>::default(), backend.catalog.peers().cluster());
        let tier = config.map(|config| {
            assert!(!cluster.is_empty(), "services start after the node has joined");
            Arc::new(Tier {
                env: backend.env.clone(),
                config: config.clone(),
                prefix: config.prefix.open(&backend.env).child(&cluster),
                totals: totals.clone(),
                damaged: Mutex::default(),
                checking: tokio::sync::Mutex::default(),
            })
        });
        backend.groups.set_bucket(match &tier {
            Some(tier) => Box::new(reader::CachingTierReader::new(tier.clone())),
            None => Box::new(reader::NoBucket(totals.clone())),
        });
        TieredStorage { tier, totals }
    }

    pub fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        if let Some(tier) = &self.tier {
            let uploader = uploader::TierUploader::new(tier.clone(), backend.clone());
            workers.add(uploader.clone());
            workers.add_sweep(uploader);
            workers
                .add_sweep(cleaner::TierCleaner { tier: tier.clone(), backend: backend.clone() });
            workers
                .add_sweep(watcher::TierWatcher { tier: tier.clone(), backend: backend.clone() });
        }
    }

    pub fn collect(&self, page: &mut MetricsPage) {
        self.totals.collect(page, self.tier.as_ref().map_or(0, |tier| tier.damaged.lock().len()));
    }
}

/// The start of a group's keys. Padding makes groups list in order.
fn prefix(group: GroupId) -> String {
    format!("{:020}/", group.0)
}

fn key(group: GroupId, object: ObjectId) -> String {
    format!("{}{object}", prefix(group))
}

fn parse_key(text: &str) -> Option<(GroupId, ObjectId)> {
    let (group, object) = text.split_once('/')?;
    let (group, object) = (GroupId(group.parse().ok()?), object.parse().ok()?);
    (key(group, object) == text).then_some((group, object))
}

/// Binds a page to its place. The key stands for the group, so a restore can copy objects verbatim.
fn context(object: ObjectId, page: u64) -> CipherContext {
    CipherContext(CipherPurpose::Object, [object.sequence, object.nonce, page, 0])
}

/// Whether a stored object is the one that was uploaded.
pub fn is_whole_object(env: &Env, object: &ObjectRef, stored: &[u8]) -> bool {
    if object.key.is_none() {
        return object.is_intact(stored);
    }
    let cipher = Cipher::of_key(object.key, env.random.clone());
    let mut bytes = 0_u64;
    let pages = stored.chunks(cipher.overhead_bytes().saturating_add(PAGE_BYTES as usize));
    for (number, page) in (0..).zip(pages) {
        let mut page = page.to_vec();
        let Ok(plain) = cipher.decrypt(context(object.id, number), &mut page) else {
            return false;
        };
        bytes = bytes.saturating_add(plain.len() as u64);
    }
    bytes == object.bytes
}

/// Whether this node is the first of a reachable majority of the group's members.
fn is_first_member(backend: &Backend, group: GroupId) -> bool {
    let peers = backend.catalog.peers();
    let rank = backend.catalog.read(|catalog| {
        let is_reachable = |node| peers.is_connected(node);
        node_core::routing::catalog::rank(catalog.group(group)?, peers.node_id(), is_reachable)
    });
    rank == Some(0)
}
