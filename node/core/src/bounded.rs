//! Size-limited insertion into a map that serves as a cache.
//!
//! Clients choose the keys of some caches, such as access keys, so those caches need a bound. A
//! full cache evicts one entry for each new one, and is never emptied at once.

use std::collections::BTreeMap;

/// Inserts an entry. A full map first evicts the entry at or after `key`, or else its first entry.
/// Unlike LRU, this needs no record of uses. Two keys cannot keep evicting each other.
pub(crate) fn insert_bounded<K: Ord + Clone, V>(
    map: &mut BTreeMap<K, V>,
    entries_max: usize,
    key: K,
    value: V,
) {
    if map.len() >= entries_max {
        let evicted = map.range::<K, _>(&key..).next().or_else(|| map.first_key_value());
        if let Some(evicted) = evicted.map(|(key, _)| key.clone()) {
            map.remove(&evicted);
        }
    }
    map.insert(key, value);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_map_loses_one_entry_for_each_new_one() {
        let mut map = BTreeMap::new();
        let mut insert = |key: u32| {
            insert_bounded(&mut map, 3, key, ());
            Vec::from_iter(map.keys().copied())
        };
        assert_eq!([10, 20, 30].map(&mut insert)[2], [10, 20, 30]);
        assert_eq!(insert(20), [10, 20, 30]);
        assert_eq!(insert(15), [10, 15, 30]);
        assert_eq!(insert(40), [15, 30, 40]);
    }
}
