//! Sweeps all groups, a page at a time. Requests are served between pages.
//!
//! A node sweeps all groups when it starts, and when it has missed catalog entries. After that,
//! wakes name the groups to check. A routine sweep only guards against a lost wake, so it is
//! bounded, and resumes where the previous sweep stopped.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use node_core::routing::catalog::pages::PAGE_GROUPS;
use raft::types::GroupId;

use super::PlacementTask;
use super::lanes::OpenLane;

/// Pages of one routine sweep.
const ROUTINE_PAGES: usize = 10;

/// A sweep's position and its remaining pages.
pub(super) struct PlacementSweep {
    next: GroupId,
    pages: usize,
}

impl PlacementSweep {
    pub(super) fn full() -> PlacementSweep {
        PlacementSweep { next: GroupId::CATALOG, pages: usize::MAX }
    }

    /// Begins a routine sweep.
    pub(super) fn start_routine(&mut self) {
        self.pages = self.pages.max(ROUTINE_PAGES);
    }

    /// The first group of the next page, if a sweep is under way.
    pub(super) fn page(&self) -> Option<GroupId> {
        (self.pages > 0).then_some(self.next)
    }

    /// Advances past a page. `next` is the first group of the next page, if any.
    fn advance(&mut self, next: Option<GroupId>) {
        (self.next, self.pages) = next.map_or((GroupId::CATALOG, 0), |next| (next, self.pages - 1));
    }
}

impl PlacementTask {
    /// Reconciles the next page of groups, if a sweep is running.
    pub(super) async fn sweep_page(&mut self) {
        let Some(first) = self.sweep.page() else {
            return;
        };
        let mut page: BTreeSet<GroupId> = self.catalog.read(|c| {
            let records = c.groups_from(first).take(PAGE_GROUPS + 1);
            records.map(|record| GroupId(record.group_id)).collect()
        });
        let next = (page.len() > PAGE_GROUPS).then(|| page.pop_last()).flatten();
        self.sweep.advance(next);
        let ids = first..=GroupId(next.map_or(u64::MAX, |next| next.0 - 1));
        // The catalog has no record of a deleted group.
        page.extend(self.local_groups_in(ids.clone()));
        for lane in [OpenLane::Local, OpenLane::Joining] {
            // Those that are still to be opened are found again.
            let placed = self.open_queue.entry(lane).or_default();
            placed.retain(|id| !ids.contains(id));
        }
        self.change(&page).await;
        if next.is_some() {
            tokio::task::yield_now().await;
        }
    }

    /// The groups in a range that have a replica on this node, in any state.
    fn local_groups_in(&self, ids: RangeInclusive<GroupId>) -> Vec<GroupId> {
        let mut here = self.groups.open_in(ids.clone());
        here.extend(self.groups.parked_in(ids.clone()));
        here.extend(self.closed_on_disk.range(ids.clone()));
        let quarantined = self.groups.quarantined().into_iter().map(|q| q.group);
        here.extend(quarantined.filter(|id| ids.contains(id)));
        here
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The pages that are read now, of 25 in all.
    fn pages(sweep: &mut PlacementSweep) -> Vec<u64> {
        let pages = std::iter::from_fn(|| {
            let GroupId(page) = sweep.page()?;
            sweep.advance((page < 24).then_some(GroupId(page + 1)));
            Some(page)
        });
        pages.collect()
    }

    #[test]
    fn routine_sweeps_are_bounded_and_reach_every_group_in_turn() {
        let mut sweep = PlacementSweep::full();
        sweep.start_routine();
        assert_eq!(pages(&mut sweep), Vec::from_iter(0..25));
        for expected in [0..10, 10..20, 20..25, 0..10] {
            assert!(pages(&mut sweep).is_empty());
            sweep.start_routine();
            assert_eq!(pages(&mut sweep), Vec::from_iter(expected));
        }
    }
}
