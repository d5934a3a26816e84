//! Indexes the sources of each dead-letter queue, so that listing them reads no policy.
//!
//! The index follows what policies name, whether the target exists or not.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use super::redrive;
use crate::catalog::resources::Attributes;
use crate::command::catalog::ResourceKey;

/// The names of sources by their target.
#[derive(Default)]
pub(in crate::catalog) struct DeadLetterSources {
    by_target: BTreeMap<ResourceKey, BTreeSet<String>>,
}

impl DeadLetterSources {
    /// Notes where a queue with these attributes sends its dead letters, if it does.
    pub(in crate::catalog) fn add(&mut self, source: &ResourceKey, attributes: &Attributes) {
        if let Some(target) = target(source, attributes) {
            let sources = self.by_target.entry(target).or_default();
            sources.insert(source.name.clone());
        }
    }

    /// The opposite.
    pub(in crate::catalog) fn remove(&mut self, source: &ResourceKey, attributes: &Attributes) {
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

    /// The sources of a target by name, from the first one after `after`.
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

fn target(source: &ResourceKey, attributes: &Attributes) -> Option<ResourceKey> {
    let target = redrive::target(attributes.get(redrive::POLICY)?)?;
    let near = target.account == source.account && target.region == source.region;
    near.then_some(target)
}
