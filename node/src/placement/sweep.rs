//! Looks at all groups, a page at a time. Requests are served between two pages.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use raft::types::GroupId;

use super::Placement;
use super::lanes::Lane;
use super::pages::PAGE_GROUPS;

impl Placement {
    /// Begins at the first group, even if a sweep is under way.
    pub(super) fn begin_sweep(&mut self) {
        self.sweep = Some(GroupId::CATALOG);
    }

    /// Does what the next page of groups asks for, if a sweep is under way.
    pub(super) async fn sweep_page(&mut self) -> anyhow::Result<()> {
        let Some(first) = self.sweep else { return Ok(()) };
        let mut page: BTreeSet<GroupId> = self.catalog.read(|c| {
            let records = c.groups_from(first).take(PAGE_GROUPS + 1);
            records.map(|record| GroupId(record.group_id)).collect()
        });
        self.sweep = (page.len() > PAGE_GROUPS).then(|| page.pop_last()).flatten();
        let ids = first..=GroupId(self.sweep.map_or(u64::MAX, |next| next.0 - 1));
        // The catalog has no record of a deleted group.
        page.extend(self.here_in(ids.clone()));
        for lane in [Lane::Here, Lane::Joins] {
            // Those that are still to be opened are found again.
            let placed = self.placed.entry(lane).or_default();
            placed.retain(|id| !ids.contains(id));
        }
        self.change(&page).await?;
        if self.sweep.is_some() {
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    /// Which of some groups have a replica on this node, in whatever state.
    fn here_in(&self, ids: RangeInclusive<GroupId>) -> Vec<GroupId> {
        let mut here = self.groups.open_in(ids.clone());
        here.extend(self.groups.parked_in(ids.clone()));
        here.extend(self.left.range(ids.clone()));
        let quarantined = self.groups.quarantined().into_iter().map(|q| q.group);
        here.extend(quarantined.filter(|id| ids.contains(id)));
        here
    }
}
