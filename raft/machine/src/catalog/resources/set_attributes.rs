//! SetAttributes: changes attributes of a resource.

use raft_types::Millis;

use super::{Attributes, Resources};
use crate::catalog::cluster::Cluster;
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{CatalogAnswer, RefusalReason, ResourceKey, SetAttributes};

impl Resources {
    pub(in crate::catalog) fn set_attributes(
        &mut self,
        cluster: &mut Cluster,
        now: Millis,
        command: SetAttributes,
    ) -> Answer {
        let key = command.key.unwrap_or_default();
        let version = self.existing(&key)?.version;
        if command.version != 0 && command.version != version {
            return Err(refusal(RefusalReason::ResourceChanged, &key.name));
        }
        let (records, rules) = self.with_rules(&key);
        rules.check(cluster.level, records, &key, &command.changes)?;
        self.change_attributes(cluster, now, &key, command.changes);
        Ok(CatalogAnswer::Resource(self.existing(&key)?.clone()))
    }

    /// Changes attributes of a resource, and what follows from them.
    pub(in crate::catalog) fn change_attributes(
        &mut self,
        cluster: &mut Cluster,
        now: Millis,
        key: &ResourceKey,
        changes: Attributes,
    ) {
        let (records, rules) = self.with_rules(key);
        let Some(resource) = records.get_mut(key) else {
            return;
        };
        let before = resource.attributes.clone();
        if change(&mut resource.attributes, changes) {
            rules.changed(key, &before, &resource.attributes);
            resource.modified_ms = now.0;
            self.changed(cluster, key.clone());
        }
    }
}

/// Sets attributes, removes those whose new value is empty, and tells whether that changed
/// anything.
pub(super) fn change(attributes: &mut Attributes, changes: Attributes) -> bool {
    let mut changed = false;
    for (name, value) in changes {
        changed |= if value.is_empty() {
            attributes.remove(&name).is_some()
        } else {
            attributes.insert(name, value.clone()).as_ref() != Some(&value)
        };
    }
    changed
}
