//! The cache of parsed resources (`view.rs`), so that a request need not parse attributes again.
//!
//! Each resource type has its own view type, so entries are stored as `Any`. Nothing tells the
//! cache of a deletion. It sweeps out deleted resources as it grows.

use std::any::Any;
use std::collections::BTreeMap;
use std::sync::Arc;

use raft::command::catalog::ResourceKey;

/// A view of a resource, of the type that its key names.
type AnyView = Arc<dyn Any + Send + Sync>;

/// Views by resource key. Those of deleted resources are swept out whenever the number of entries
/// has doubled, so an insertion takes constant time on average.
#[derive(Default)]
pub(super) struct ViewCache {
    by_key: BTreeMap<ResourceKey, AnyView>,
    len_after_sweep: usize,
}

/// Fewer views than this are never swept.
const VIEWS_MIN: usize = 1_024;

impl ViewCache {
    pub(super) fn get<V: Any + Send + Sync>(&self, key: &ResourceKey) -> Option<Arc<V>> {
        self.by_key.get(key).cloned()?.downcast().ok()
    }

    pub(super) fn insert(
        &mut self,
        key: ResourceKey,
        view: AnyView,
        exists: impl Fn(&ResourceKey) -> bool,
    ) {
        if self.by_key.len() >= VIEWS_MIN.max(2 * self.len_after_sweep) {
            self.by_key.retain(|key, _| exists(key));
            self.len_after_sweep = self.by_key.len();
        }
        self.by_key.insert(key, view);
    }

    pub(super) fn remove(&mut self, key: &ResourceKey) {
        self.by_key.remove(key);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(n: usize) -> ResourceKey {
        ResourceKey { name: format!("queue-{n}"), ..Default::default() }
    }

    #[test]
    fn views_of_deleted_resources_do_not_pile_up() {
        let mut views = ViewCache::default();
        let lasting: Vec<ResourceKey> = (0..10).map(key).collect();
        for n in 0..10 * VIEWS_MIN {
            views.insert(key(n), Arc::new(n), |key| lasting.contains(key));
            assert!(views.by_key.len() <= VIEWS_MIN);
        }
        for (n, key) in lasting.iter().enumerate() {
            assert_eq!(views.get::<usize>(key).as_deref(), Some(&n));
        }
    }
}
