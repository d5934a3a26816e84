//! Bounds the memory that the cached entries of all groups use together.
//!
//! Each group caches its recent entry bodies (`entries.rs`) up to its own limit. With thousands of
//! groups, those limits add up to too much. So the writer also records every append here, and
//! evicts the oldest appends when the node's limit is exceeded.

use std::collections::VecDeque;
use std::sync::Arc;

use super::group_index::GroupIndex;

/// The bytes charged for each append beside its bodies, so that tiny appends are bounded too.
const OVERHEAD: usize = 64;

/// The latest appends, up to a number of bytes. Older ones are evicted from their group's cache.
/// Purged entries still count, which errs towards less memory.
pub(super) struct CacheWindow {
    bytes_max: usize,
    bytes: usize,
    appends: VecDeque<(Arc<GroupIndex>, u64, usize)>,
}

impl CacheWindow {
    pub(super) fn new(bytes_max: usize) -> CacheWindow {
        CacheWindow { bytes_max, bytes: 0, appends: VecDeque::new() }
    }

    /// Records a written append of `bytes` that ends at index `last`, and evicts any excess.
    pub(super) fn push(&mut self, group: &Arc<GroupIndex>, last: u64, bytes: usize) {
        let weight = bytes + OVERHEAD;
        self.appends.push_back((group.clone(), last, weight));
        self.bytes += weight;
        while self.bytes > self.bytes_max
            && let Some((group, last, weight)) = self.appends.pop_front()
        {
            self.bytes -= weight;
            group.state.lock().entries.evict_through(last);
        }
    }
}
