//! An index from each dead-letter queue to its sources, the queues whose redrive policies name it.
//!
//! `ListDeadLetterSourceQueues` and move tasks would otherwise have to parse every queue's policy.
//! The index is derived from the attributes, and has no rows. It follows what the policies name,
//! whether or not the target exists.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use super::redrive;
use crate::catalog::resources::ResourceAttributes;
use crate::command::catalog::ResourceKey;

/// The names of sources by their target.
#[derive(Default)]
pub(in crate::catalog) struct DeadLetterSources {
    by_target: BTreeMap<ResourceKey, BTreeSet<String>>,
}

impl DeadLetterSources {
    /// Indexes a queue under its dead-letter queue, if its attributes name one.
    pub(in crate::catalog) fn add(
        &mut self,
        source: &ResourceKey,
        attributes: &ResourceAttributes,
    ) {
        if let Some(target) = target(source, attributes) {
            let sources = self.by_target.entry(target).or_default();
            sources.insert(source.name.clone());
        }
    }

    /// Removes the entry that `add` made for these attributes.
    pub(in crate::catalog) fn remove(
        &mut self,
        source: &ResourceKey,
        attributes: &ResourceAttributes,
    ) {
        let Some(target) = target(source, attributes) else {
            return;
        };
        if let Some(sources) = self.by_target.get_mut(&target) {
            sources.remove(&source.name);
            if sources.is_empty() {
                self.by_target.remove(&target);
            }
        }
    }

    /// The names of a target's sources in ascending order, starting after `after`.
    pub(in crate::catalog) fn of<'a>(
        &'a self,
        target: &ResourceKey,
        after: Option<&'a str>,
    ) -> impl Iterator<Item = &'a str> {
        let start = after.map_or(Bound::Unbounded, Bound::Excluded);
        let sources = self.by_target.get(target).into_iter();
        sources.flat_map(move |names| {
            names.range::<str, _>((start, Bound::Unbounded)).map(String::as_str)
        })
    }
}

fn target(source: &ResourceKey, attributes: &ResourceAttributes) -> Option<ResourceKey> {
    let target = redrive::target(attributes.get(redrive::POLICY)?)?;
    let is_same_account_and_region =
        target.account == source.account && target.region == source.region;
    is_same_account_and_region.then_some(target)
}
