//! Keeps a node's list of missing and damaged objects, and notices when a failed store is back.
//!
//! Reads and the cleaner's listings find such objects. The list is in memory. An object leaves it
//! when a check finds it whole, or when its group no longer needs it.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use node_core::service::Backend;
use node_core::workers::frame::{PanicGuard, Sweep};
use raft::env::encryption::Cipher;
use raft::group::DamagedObject;
use raft::machine::tier::{ObjectId, ObjectRef};
use raft::types::GroupId;

use super::{ObjectTable, PAGE_BYTES, Tier, is_whole_object, key};

const INTERVAL: Duration = Duration::from_secs(10);
/// Damaged objects that a node lists. It finds others once these are dealt with.
const DAMAGED_MAX: usize = 10_000;

pub(super) struct TierWatcher {
    pub(super) tier: Arc<Tier>,
    pub(super) backend: Backend,
}

impl Sweep for TierWatcher {
    const NAME: &'static str = "tier_watch";

    async fn sweep(&self, _: &PanicGuard) {
        let mut interval = self.backend.groups.cadence().every(INTERVAL);
        loop {
            interval.tick().await;
            let groups = BTreeSet::from_iter(self.tier.damaged.lock().keys().map(|name| name.0));
            for group in groups {
                self.forget_obsolete(group).await;
            }
            // No key sorts after this marker, so the listing only probes the store.
            if self.tier.totals.error().is_some() && self.tier.prefix.list("", "z").await.is_ok() {
                self.tier.totals.forget_old_failures();
            }
        }
    }
}

impl TierWatcher {
    /// Forgets objects that have expired or were declared lost, and those of a group that has left.
    async fn forget_obsolete(&self, id: GroupId) {
        let node_id = self.backend.groups.node_id().0;
        let is_here = self.backend.catalog.read(|catalog| {
            catalog.group(id).is_some_and(|record| record.members.contains(&node_id))
        });
        let table = ObjectTable::of(&self.backend, id).await;
        self.tier.damaged.lock().retain(|(group, object), _| {
            let is_needed = || table.as_ref()?.read(|objects| objects.get(*object).is_some());
            *group != id || (is_here && is_needed().unwrap_or(true))
        });
    }
}

impl Tier {
    pub(super) fn record_damage(&self, damage: DamagedObject) {
        let name = (damage.group, damage.object.id);
        if self.may_list_damage() && self.damaged.lock().insert(name, damage).is_none() {
            let (key, is_missing) = (key(name.0, name.1), damage.is_missing);
            tracing::error!(
                key,
                is_missing,
                "a tiered object cannot be read; see `millrace status`"
            );
        }
    }

    pub(super) fn may_list_damage(&self) -> bool {
        self.damaged.lock().len() < DAMAGED_MAX
    }

    /// Whether a check could add an object to the list.
    pub(super) fn may_check(&self, group: GroupId, object: ObjectId) -> bool {
        self.may_list_damage() && !self.damaged.lock().contains_key(&(group, object))
    }

    pub(super) fn damage(&self) -> Vec<DamagedObject> {
        self.damaged.lock().values().copied().collect()
    }

    /// Reads a whole object, and updates the list. Fails if the store does.
    pub(super) async fn check(
        &self,
        group: GroupId,
        object: ObjectRef,
    ) -> Result<Option<DamagedObject>, String> {
        let _guard = self.checking.lock().await;
        // One more byte shows whether the object is too long.
        let end = self.stored_bytes(&object).saturating_add(1);
        let stored = self.prefix.get(&key(group, object.id), Some(0..end), end as usize).await?;
        let (env, is_missing) = (self.env.clone(), stored.is_none());
        let verify = move || stored.is_some_and(|stored| is_whole_object(&env, &object, &stored));
        if self.env.io.compute(verify).await.map_err(|error| error.to_string())? {
            self.damaged.lock().remove(&(group, object.id));
            return Ok(None);
        }
        let damage = DamagedObject { group, object, is_missing };
        self.record_damage(damage);
        Ok(Some(damage))
    }

    /// An object's size in the bucket.
    pub(super) fn stored_bytes(&self, object: &ObjectRef) -> u64 {
        let overhead = Cipher::of_key(object.key, self.env.random.clone()).overhead_bytes() as u64;
        object.bytes.div_ceil(PAGE_BYTES).saturating_mul(overhead).saturating_add(object.bytes)
    }
}
