//! Smooths the reported sizes of groups for the planner.
//!
//! Sizes change constantly, and a move costs as much as the replica's size. So a group's effective
//! size changes only after the group has stayed larger or smaller for a while.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use tokio::time::Instant;

/// Growth to more than twice the effective size takes effect after this time.
const DOUBLING_DELAY: Duration = Duration::from_secs(10);
/// A change by a quarter takes effect after this time. A queue that fills and drains more often
/// keeps its full size. One that stays empty drops to zero.
const CHANGE_DELAY: Duration = Duration::from_secs(600);

/// The effective size of each group, in bytes.
#[derive(Default)]
pub(crate) struct GroupSizes(BTreeMap<u64, Size>);

struct Size {
    effective: u64,
    doubled: Stretch,
    larger: Stretch,
    smaller: Stretch,
}

impl GroupSizes {
    /// Records a reported size. The first report takes effect immediately. Returns whether the
    /// effective size changed.
    pub(crate) fn report(&mut self, group: u64, bytes: u64, now: Instant) -> bool {
        let before = self.bytes(group);
        let size = self.0.entry(group).or_insert_with(|| Size::first(bytes));
        size.report(bytes, now);
        before != Some(size.effective)
    }

    /// A group's effective size, if it was ever reported.
    pub(crate) fn bytes(&self, group: u64) -> Option<u64> {
        self.0.get(&group).map(|size| size.effective)
    }

    /// Forgets all groups except `groups`.
    pub(crate) fn retain(&mut self, groups: &BTreeSet<u64>) {
        self.0.retain(|group, _| groups.contains(group));
    }
}

impl Size {
    fn first(bytes: u64) -> Size {
        Size {
            effective: bytes,
            doubled: Stretch::default(),
            larger: Stretch::default(),
            smaller: Stretch::default(),
        }
    }

    fn report(&mut self, bytes: u64, now: Instant) {
        let effective = self.effective;
        self.doubled.record(bytes / 2 > effective, bytes, now);
        self.larger.record(bytes > effective + effective / 4, bytes, now);
        self.smaller.record(bytes < effective - effective / 5, bytes, now);
        // Use the smallest size seen, to avoid overestimating.
        let grown =
            self.doubled.held_for(DOUBLING_DELAY, now).or(self.larger.held_for(CHANGE_DELAY, now));
        let min_bytes = grown.map(|seen| seen.min_bytes);
        let max_bytes = self.smaller.held_for(CHANGE_DELAY, now).map(|seen| seen.max_bytes);
        if let Some(bytes) = min_bytes.or(max_bytes) {
            *self = Size::first(bytes);
        }
    }
}

/// A run of consecutive reports in which a condition held.
#[derive(Default)]
struct Stretch(Option<Seen>);

#[derive(Clone, Copy)]
struct Seen {
    since: Instant,
    min_bytes: u64,
    max_bytes: u64,
}

impl Stretch {
    fn record(&mut self, is_met: bool, bytes: u64, now: Instant) {
        self.0 = is_met.then(|| match self.0 {
            None => Seen { since: now, min_bytes: bytes, max_bytes: bytes },
            Some(seen) => Seen {
                min_bytes: seen.min_bytes.min(bytes),
                max_bytes: seen.max_bytes.max(bytes),
                ..seen
            },
        });
    }

    fn held_for(&self, time: Duration, now: Instant) -> Option<Seen> {
        self.0.filter(|seen| now.duration_since(seen.since) >= time)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Tells the size of a group each 5 s, and gives what it counts after each of them.
    fn effective(seen: impl IntoIterator<Item = u64>) -> Vec<u64> {
        let (mut sizes, mut now) = (GroupSizes::default(), Instant::now());
        let seen = seen.into_iter().map(|bytes| {
            sizes.report(7, bytes, now);
            now += Duration::from_secs(5);
            sizes.bytes(7).unwrap_or(u64::MAX)
        });
        seen.collect()
    }

    #[test]
    fn growth_counts_soon_but_not_a_peak() {
        assert_eq!(effective([100, 300, 100, 250, 250]), [100; 5]);
        assert_eq!(effective([100, 500, 400, 600]), [100, 100, 100, 400]);
        assert_eq!(effective([0, 9, 9, 9]), [0, 0, 0, 9]);
        assert_eq!(effective([100, 200, 200, 200]), [100; 4], "it is not twice as large yet");
    }

    #[test]
    fn small_differences_count_once_they_have_lasted() {
        let larger = effective([vec![100], vec![130; 121]].concat());
        assert_eq!(larger[120], 100);
        assert_eq!(larger[121], 130);
        let near = effective([vec![100], [125, 80].repeat(200)].concat());
        assert_eq!(near, [100; 401]);
    }

    #[test]
    fn a_drained_group_counts_nothing_after_a_while_and_one_that_fills_again_always_counts() {
        let drained = effective([vec![1_000], vec![0; 121]].concat());
        assert_eq!(drained[120], 1_000);
        assert_eq!(drained[121], 0);
        let cycle = [vec![1_000; 12], vec![0; 100]].concat();
        assert_eq!(effective(cycle.repeat(10)), [1_000; 1_120]);
    }

    #[test]
    fn who_is_gone_is_forgotten() {
        let mut sizes = GroupSizes::default();
        sizes.report(1, 10, Instant::now());
        sizes.report(2, 20, Instant::now());
        sizes.retain(&BTreeSet::from([2]));
        assert_eq!((sizes.bytes(1), sizes.bytes(2)), (None, Some(20)));
    }
}
