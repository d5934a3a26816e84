//! Caches data keys in memory, so that not every message needs a call to KMS.
//!
//! A cached key implies that KMS allowed its use. So an entry serves only the principal that
//! requested it, and only until a key or an alias changes. A user whose policies change gets a new
//! `CallerIdentity`, and therefore new entries.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_policy_engine::{CallerIdentity, Principal};
use parking_lot::Mutex;
use raft::machine::catalog::TypesVersion;
use tokio::time::Instant;

use crate::bounded::insert_bounded;

/// An entry takes about 1 KiB.
const ENTRIES_MAX: usize = 4_096;

pub(super) struct DataKeyCache<K>(Mutex<Entries<K>>);

struct Entries<K> {
    keys_version: TypesVersion,
    by_name: BTreeMap<Vec<u8>, Entry<K>>,
}

struct Entry<K> {
    key: Arc<K>,
    added: Instant,
    /// The entry's name contains this identity's address. Holding it keeps the address from reuse.
    _holder: Option<Arc<CallerIdentity>>,
}

/// The key of a cache entry, with the version of the KMS keys at the time of the lookup.
pub(super) struct DataKeySlot<'a> {
    keys_version: TypesVersion,
    holder: Option<&'a Arc<CallerIdentity>>,
    name: Vec<u8>,
}

impl<'a> DataKeySlot<'a> {
    /// `keys_version` must be read before KMS is called. No holder means the cluster itself.
    pub(super) fn new(
        keys_version: TypesVersion,
        holder: Option<&'a Arc<CallerIdentity>>,
        subject: &[&[u8]],
    ) -> DataKeySlot<'a> {
        let mut name = Vec::with_capacity(320);
        let mut add = |part: &[u8]| {
            name.extend_from_slice(&part.len().to_le_bytes());
            name.extend_from_slice(part);
        };
        subject.iter().for_each(|part| add(part));
        if let Some(identity) = holder {
            add(identity.principal.arn().as_bytes());
            match &identity.principal {
                Principal::Anonymous => {}
                Principal::Service { .. } => {
                    add(identity.keys.get("aws:sourcearn").concat().as_bytes())
                }
                // Sessions with the same ARN may have different policies and tags.
                _ => add(&Arc::as_ptr(identity).addr().to_le_bytes()),
            }
        }
        DataKeySlot { keys_version, holder, name }
    }
}

impl<K> DataKeyCache<K> {
    pub(super) fn new() -> DataKeyCache<K> {
        DataKeyCache(Mutex::new(Entries {
            keys_version: TypesVersion::default(),
            by_name: BTreeMap::new(),
        }))
    }

    /// The key in a slot, if it is younger than `reuse`.
    pub(super) fn get(&self, slot: &DataKeySlot<'_>, reuse: Duration) -> Option<Arc<K>> {
        let mut entries = self.0.lock();
        if entries.keys_version != slot.keys_version {
            entries.keys_version = slot.keys_version;
            entries.by_name.clear();
        }
        let entry = entries.by_name.get(&slot.name)?;
        (entry.added.elapsed() < reuse).then(|| entry.key.clone())
    }

    /// Fills a slot after a miss, unless a key has changed since.
    pub(super) fn insert(&self, slot: DataKeySlot<'_>, key: K) -> Arc<K> {
        let (key, mut entries) = (Arc::new(key), self.0.lock());
        if entries.keys_version == slot.keys_version {
            let entry =
                Entry { key: key.clone(), added: Instant::now(), _holder: slot.holder.cloned() };
            insert_bounded(&mut entries.by_name, ENTRIES_MAX, slot.name, entry);
        }
        key
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::access::Requester;

    const REUSE: Duration = Duration::from_secs(60);

    #[tokio::test(start_paused = true)]
    async fn a_key_serves_one_principal_for_one_period_and_version_of_the_keys() {
        let cache = DataKeyCache::new();
        let of = |topic| Requester::service("sns.amazonaws.com", topic).identity;
        let (a, same, b) = (of("a"), of("a"), of("b"));
        let after = |changes: u64| TypesVersion { loaded: 0, changes };
        let slot = |version, holder| DataKeySlot::new(after(version), holder, &[b"queue"]);
        let has = |version, holder| cache.get(&slot(version, holder), REUSE).is_some();
        cache.insert(slot(0, Some(&a)), ());
        assert!(has(0, Some(&same)) && !has(0, Some(&b)) && !has(0, None));
        tokio::time::advance(REUSE).await;
        assert!(!has(0, Some(&a)));
        cache.insert(slot(0, None), ());
        assert!(has(0, None) && !has(1, None));
        cache.insert(slot(0, None), ());
        assert!(!has(1, None), "a late answer was cached");
        for number in 0..=ENTRIES_MAX {
            cache.insert(DataKeySlot::new(after(1), None, &[&number.to_le_bytes()]), ());
        }
        assert_eq!(cache.0.lock().by_name.len(), ENTRIES_MAX);
    }
}
