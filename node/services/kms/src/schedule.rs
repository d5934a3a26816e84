//! Rotates and deletes keys when their dates have come. It runs on the catalog's leader.
//!
//! A deletion first empties the record, but only if it is unchanged. So either a concurrent
//! `CancelKeyDeletion` succeeds or the deletion does. The aliases and the empty record go next. A
//! new leader finds the empty record, and finishes the work.

use std::sync::Arc;
use std::time::Duration;

use api_kms::{KeyState, RotationType};
use node_core::workers::frame::{PanicGuard, Sweep};
use raft::command::catalog::{CatalogAnswer, CatalogOp, ResourceKey, ResourceType, SetAttributes};
use raft::groups::Groups;
use raft::machine::catalog::Catalog;
use raft::types::Millis;

use crate::key::{self, KeyStatus, KmsKey};
use crate::store::KeyStore;

const INTERVAL: Duration = Duration::from_secs(2);
/// While no key is due, keys are read this seldom. A new date is usually days away.
const SCAN_PAUSE: Millis = Millis(60_000);
/// The most keys that one round changes.
const ROUND_KEYS_MAX: usize = 100;

pub(crate) struct KeySchedule {
    pub(crate) store: KeyStore,
    pub(crate) groups: Arc<Groups>,
}

impl Sweep for KeySchedule {
    const NAME: &'static str = "key_schedule";

    async fn sweep(&self, _: &PanicGuard) {
        let catalog = &self.store.catalog;
        let mut interval = self.groups.cadence().every(INTERVAL);
        let mut next_scan = Millis(0);
        loop {
            interval.tick().await;
            if !catalog.group().leadership().leads || !catalog.group().knows_time() {
                next_scan = Millis(0);
                continue;
            }
            let now = catalog.time();
            if now < next_scan || !catalog.read(has_keys) {
                continue;
            }
            let due = self.due_keys(now).await;
            if due.is_empty() {
                next_scan = now.after(SCAN_PAUSE);
            }
            for place in due {
                if self.advance(&place, now).await.is_none() {
                    tracing::debug!(key = %place, "a key cannot be rotated or deleted yet");
                }
            }
        }
    }
}

impl KeySchedule {
    async fn due_keys(&self, now: Millis) -> Vec<ResourceKey> {
        let mut due = Vec::new();
        let scan = self.store.each_key(|place, record| {
            if due.len() < ROUND_KEYS_MAX && is_due(KeyStatus::of(record), now) {
                due.push(place.clone());
            }
        });
        scan.await;
        due
    }

    /// Takes a key's next step.
    async fn advance(&self, place: &ResourceKey, now: Millis) -> Option<()> {
        self.store.catch_up(&place.name).await.ok()?;
        let key = self
            .store
            .catalog
            .local_resource::<KmsKey>(place)
            .filter(|key| is_due(key.status, now))?;
        let (changes, event) = match key.status.state {
            None => return self.remove(&key).await,
            Some(KeyState::PendingDeletion) => {
                let names = key.record.attributes.keys();
                (names.map(|name| (name.clone(), String::new())).collect(), "deleted")
            }
            Some(_) => {
                let mut changes = key.rotation(now, RotationType::Automatic);
                changes.insert(key::ROTATION_FROM.to_owned(), now.0.to_string());
                (changes, "rotated")
            }
        };
        let set = SetAttributes { key: Some(place.clone()), changes, version: key.record.version };
        self.execute(CatalogOp::SetAttributes(set)).await?;
        tracing::info!(key = key.arn(), "{event} a KMS key on schedule");
        Some(())
    }

    async fn remove(&self, key: &KmsKey) -> Option<()> {
        let ResourceKey { account, region, .. } = &key.location;
        for alias in self.store.aliases(key) {
            let alias = ResourceKey::new(ResourceType::KeyAlias, account, region, &alias);
            self.execute(CatalogOp::DeleteResource(alias)).await?;
        }
        self.execute(CatalogOp::DeleteResource(key.location.clone())).await
    }

    async fn execute(&self, op: CatalogOp) -> Option<()> {
        let answer = self.store.client.catalog(op).await.ok()?;
        (!matches!(answer, CatalogAnswer::Rejected(_))).then_some(())
    }
}

fn has_keys(catalog: &Catalog) -> bool {
    catalog.all(ResourceType::Key).next().is_some()
}

fn is_due(status: KeyStatus, now: Millis) -> bool {
    match status.state {
        None => true,
        Some(KeyState::PendingDeletion) => status.delete_at.is_some_and(|date| date <= now),
        Some(KeyState::Enabled) => status.rotation.is_some_and(|(_, date)| date <= now),
        Some(_) => false,
    }
}
