//! The in-memory index of one group's entries, with a cache of recent bodies.
//!
//! The index maps each log index to a location in a segment. It runs ahead of the disk: an appended
//! entry is *pending*, and stays cached, until the writer publishes its location. Truncations and
//! purges return how many entries they removed from each segment, so that `live_segments.rs` can
//! free segments.

use std::collections::{BTreeSet, VecDeque};

use bytes::Bytes;

/// A fingerprint covers this much of an entry. Raft's entries begin with their term and index.
const FINGERPRINT_BYTES: usize = 64;

/// Where an entry's record begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WalLocation {
    /// The segment's sequence number.
    pub(super) segment: u64,
    /// The offset of the record's header in the file.
    pub(super) offset: u32,
    pub(super) body_bytes: u32,
    /// A checksum of the body's first bytes. It distinguishes entries that had the same index.
    pub(super) fingerprint: u32,
}

impl WalLocation {
    /// The `segment` of an entry that is not on disk yet.
    const PENDING: u64 = u64::MAX;

    /// The location of a record with this body.
    pub(super) fn of(segment: u64, offset: u64, body: &[u8]) -> WalLocation {
        let offset = u32::try_from(offset).expect("segments are smaller than 4 GiB");
        let fingerprint = crc32c::crc32c(&body[..body.len().min(FINGERPRINT_BYTES)]);
        WalLocation { segment, offset, body_bytes: body.len() as u32, fingerprint }
    }

    /// Whether `body` has the length and fingerprint of the body that was written here.
    pub(super) fn matches_body(&self, body: &[u8]) -> bool {
        *self == WalLocation::of(self.segment, self.offset.into(), body)
    }

    pub(super) fn is_pending(&self) -> bool {
        self.segment == WalLocation::PENDING
    }
}

/// Pairs of a segment's sequence number and a count of its entries that are no longer needed.
pub(super) type DeadEntries = Vec<(u64, u64)>;

/// The entries `first..end()`, without holes.
#[derive(Default)]
pub(super) struct EntryIndex {
    first: u64,
    locations: VecDeque<WalLocation>,
    /// The bodies of the last `cached.len()` entries. Every entry that is not on disk yet is here.
    cached: VecDeque<Bytes>,
    cached_bytes: usize,
    live_bytes: u64,
    /// The end indexes of truncations that the writer has not reached. They identify in-flight
    /// entries that are gone, even if their indexes were reused.
    pending_truncations: VecDeque<u64>,
    /// The entries whose records are known to be unreadable.
    damaged: BTreeSet<u64>,
}

impl EntryIndex {
    pub(super) fn is_empty(&self) -> bool {
        self.locations.is_empty()
    }

    pub(super) fn first(&self) -> u64 {
        self.first
    }

    pub(super) fn end(&self) -> u64 {
        self.first + self.locations.len() as u64
    }

    pub(super) fn live_bytes(&self) -> u64 {
        self.live_bytes
    }

    /// Bytes of the entries before `end`.
    pub(super) fn bytes_before(&self, end: u64) -> u64 {
        let count = usize::try_from(end.saturating_sub(self.first)).unwrap_or(usize::MAX);
        let before = self.locations.iter().take(count);
        before.map(|location| u64::from(location.body_bytes)).sum()
    }

    /// The first index of the longest run before `end` that fits into `bytes`.
    pub(super) fn first_within(&self, end: u64, bytes: u64) -> u64 {
        let mut before = self.bytes_before(end);
        let mut first = self.first;
        for location in &self.locations {
            if first >= end || before <= bytes {
                break;
            }
            before -= u64::from(location.body_bytes);
            first += 1;
        }
        first
    }

    pub(super) fn location(&self, index: u64) -> Option<WalLocation> {
        let at = index.checked_sub(self.first)?;
        self.locations.get(usize::try_from(at).ok()?).copied()
    }

    pub(super) fn cached(&self, index: u64) -> Option<&Bytes> {
        let from_end = usize::try_from(self.end().checked_sub(index)?).ok()?;
        self.cached.get(self.cached.len().checked_sub(from_end)?)
    }

    pub(super) fn damaged(&self) -> impl Iterator<Item = u64> {
        self.damaged.iter().copied()
    }

    pub(super) fn set_damaged(&mut self, index: u64, is_damaged: bool) {
        if is_damaged && self.location(index).is_some() {
            self.damaged.insert(index);
        } else {
            self.damaged.remove(&index);
        }
    }

    /// The segment that the oldest entry lies in, if it is on disk.
    pub(super) fn oldest_segment(&self) -> Option<u64> {
        let oldest = self.locations.front()?;
        (!oldest.is_pending()).then_some(oldest.segment)
    }

    /// Adds entries; the caller has checked that `first` is next.
    pub(super) fn append(&mut self, first: u64, bodies: &[Bytes]) {
        if self.is_empty() {
            self.first = first;
        }
        for body in bodies {
            self.locations.push_back(WalLocation {
                segment: WalLocation::PENDING,
                offset: 0,
                body_bytes: body.len() as u32,
                fingerprint: 0,
            });
            self.live_bytes += body.len() as u64;
            self.cached_bytes += body.len();
            self.cached.push_back(body.clone());
        }
    }

    /// Adds an entry that recovery found on disk; false if it leaves a hole.
    pub(super) fn recover(&mut self, index: u64, location: WalLocation) -> bool {
        if self.is_empty() {
            self.first = index;
        }
        if index != self.end() {
            return false;
        }
        self.live_bytes += u64::from(location.body_bytes);
        self.locations.push_back(location);
        true
    }

    /// Records where the writer put the entries from `first` on. Skips those that were truncated or
    /// purged meanwhile, and calls `live` with the segment of each other entry.
    pub(super) fn publish(
        &mut self,
        first: u64,
        locations: &[WalLocation],
        mut live: impl FnMut(u64),
    ) {
        let truncated_from = self.pending_truncations.iter().copied().min().unwrap_or(u64::MAX);
        for (index, location) in (first..).zip(locations) {
            if index < self.first || index >= self.end().min(truncated_from) {
                continue;
            }
            let slot = &mut self.locations[(index - self.first) as usize];
            assert!(slot.is_pending(), "entry {index} was written twice");
            *slot = *location;
            live(location.segment);
        }
    }

    /// Drops the entries from `end` on. One call of [`EntryIndex::truncation_written`] must follow.
    pub(super) fn truncate(&mut self, end: u64) -> DeadEntries {
        self.pending_truncations.push_back(end);
        self.truncate_recovered(end)
    }

    /// Drops the entries from `end` on, all of which are on disk.
    pub(super) fn truncate_recovered(&mut self, end: u64) -> DeadEntries {
        let mut dead = DeadEntries::new();
        self.damaged.split_off(&end);
        while self.end() > end {
            let Some(location) = self.locations.pop_back() else {
                break;
            };
            if let Some(body) = self.cached.pop_back() {
                self.cached_bytes -= body.len();
            }
            self.count_dead(location, &mut dead);
        }
        dead
    }

    /// The writer has written the oldest pending truncation.
    pub(super) fn truncation_written(&mut self) {
        self.pending_truncations.pop_front();
    }

    /// Drops the entries before `first`.
    pub(super) fn purge(&mut self, first: u64) -> DeadEntries {
        let mut dead = DeadEntries::new();
        self.damaged = self.damaged.split_off(&first);
        while self.first < first {
            let Some(location) = self.locations.pop_front() else {
                self.first = first;
                break;
            };
            self.first += 1;
            if self.cached.len() > self.locations.len() {
                self.uncache_oldest();
            }
            self.count_dead(location, &mut dead);
        }
        dead
    }

    fn count_dead(&mut self, location: WalLocation, dead: &mut DeadEntries) {
        self.live_bytes -= u64::from(location.body_bytes);
        if location.is_pending() {
            return;
        }
        match dead.last_mut() {
            Some((segment, count)) if *segment == location.segment => *count += 1,
            _ => dead.push((location.segment, 1)),
        }
    }

    /// Evicts the cached bodies of durable entries through index `last`.
    pub(super) fn evict_through(&mut self, last: u64) {
        while self.oldest_cached().is_some_and(|index| index <= last) && self.uncache_written() {}
    }

    /// Evicts the cached bodies of durable entries, oldest first, until at most `bytes` are left.
    pub(super) fn evict_to(&mut self, bytes: usize) {
        while self.cached_bytes > bytes && self.uncache_written() {}
    }

    fn oldest_cached(&self) -> Option<u64> {
        (!self.cached.is_empty()).then(|| self.end() - self.cached.len() as u64)
    }

    fn uncache_written(&mut self) -> bool {
        let written = self
            .oldest_cached()
            .and_then(|index| self.location(index))
            .is_some_and(|location| !location.is_pending());
        if written {
            self.uncache_oldest();
        }
        written
    }

    fn uncache_oldest(&mut self) {
        if let Some(body) = self.cached.pop_front() {
            self.cached_bytes -= body.len();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(offset: u32) -> WalLocation {
        WalLocation::of(1, offset.into(), b"x")
    }

    fn body() -> Bytes {
        Bytes::from_static(b"x")
    }

    #[test]
    fn a_truncated_append_does_not_publish_its_locations() {
        let mut entries = EntryIndex::default();
        entries.append(5, &[body(), body(), body()]);
        assert!(entries.truncate(6).is_empty());
        entries.append(6, &[body()]);
        let mut live = 0;
        entries.publish(5, &[at(50), at(60), at(70)], |_| live += 1);
        assert_eq!(live, 1);
        assert!(entries.location(6).unwrap().is_pending());
        entries.truncation_written();
        entries.publish(6, &[at(61)], |_| live += 1);
        assert_eq!((live, entries.location(6)), (2, Some(at(61))));
        assert_eq!(entries.purge(100), [(1, 2)]);
        assert_eq!((entries.live_bytes(), entries.cached_bytes), (0, 0));
        assert_eq!(entries.end(), 100);
    }

    #[test]
    fn only_what_is_on_disk_leaves_the_cache() {
        let mut entries = EntryIndex::default();
        entries.append(1, &[body(), body(), body()]);
        entries.evict_to(0);
        assert_eq!(entries.cached_bytes, 3);
        entries.publish(1, &[at(10), at(20)], |_| {});
        entries.evict_through(1);
        assert!(entries.cached(1).is_none() && entries.cached(2).is_some());
        entries.evict_to(0);
        assert_eq!(entries.cached_bytes, 1);
        assert!(entries.cached(3).is_some() && entries.cached(4).is_none());
    }
}
