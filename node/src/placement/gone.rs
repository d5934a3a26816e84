//! Closes replicas whose group was deleted or has moved away.

use std::collections::BTreeSet;

use raft::types::GroupId;

use super::Placement;

impl Placement {
    /// Closes those of these groups that the catalog once had and has no more, and that have no
    /// member here any more. Group numbers are never reused, so that even a catalog replica that
    /// lags behind cannot mistake a new group for a deleted one.
    pub(super) async fn close_if_gone(&mut self, groups: &BTreeSet<GroupId>) -> anyhow::Result<()> {
        let me = self.groups.me().0;
        let gone: Vec<(GroupId, bool)> = self.catalog.read(|c| {
            let others = groups.iter().copied().filter(|id| *id != GroupId::CATALOG);
            let look = others.map(|id| {
                let is_member = c.group(id).is_none_or(|group| group.members.contains(&me));
                (id, c.was_deleted(id), is_member)
            });
            let gone =
                look.filter(|(_, deleted, is_member)| *deleted || !is_member && self.is_current);
            gone.map(|(id, deleted, _)| (id, deleted)).collect()
        });
        for (id, deleted) in gone {
            if self.is_under_way(id) || !self.is_here(id) {
                continue;
            }
            if !self.left.contains(&id) && self.groups.is_parked(id) {
                // It was never used, and has nothing on disk.
                self.groups.unpark(id);
            } else if deleted {
                self.groups.remove(id).await?;
                tracing::debug!(group = %id, "closed the replica of a deleted queue");
            } else {
                self.groups.leave(id).await?;
                tracing::info!(group = %id, "a group has moved to other nodes; its replica here is removed");
            }
            self.left.remove(&id);
            self.used.remove(&id);
            self.polls.forget(id);
        }
        Ok(())
    }

    /// Whether this node has a replica of a group, in whatever state.
    pub(super) fn is_here(&self, id: GroupId) -> bool {
        let is_closed =
            || self.groups.is_parked(id) || self.left.contains(&id) || self.used.contains(&id);
        self.groups.get(id).is_some() || self.groups.quarantine_of(id).is_some() || is_closed()
    }
}
