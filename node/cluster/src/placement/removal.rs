//! Removes replicas whose group was deleted or has moved away.
//!
//! Each removal waits for the disk, and thousands may be due at once. So removals are queued, and
//! run one at a time when there is no other work. A client that needs a parked group never waits
//! behind them.

use std::collections::BTreeSet;

use raft::types::GroupId;

use super::PlacementTask;

/// The reason for removing a replica. Deleted groups go first, because their names stay reserved
/// until then.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RemovalReason {
    Deleted,
    Moved,
}

impl PlacementTask {
    /// Queues the replicas among these groups that are to be removed.
    pub(super) fn queue_removals(&mut self, groups: &BTreeSet<GroupId>) {
        for &id in groups {
            if let Some(reason) = self.removal_reason(id).filter(|_| self.has_local_replica(id)) {
                self.to_remove.insert((reason, id));
            }
        }
    }

    /// Group ids are never reused, so even a lagging catalog replica cannot mistake a new group for
    /// a deleted one.
    pub(super) fn removal_reason(&self, id: GroupId) -> Option<RemovalReason> {
        if id == GroupId::CATALOG {
            return None;
        }
        self.catalog.read(|catalog| {
            if catalog.was_deleted(id) {
                return Some(RemovalReason::Deleted);
            }
            let is_member = catalog.group(id)?.members.contains(&self.groups.node_id().0);
            (!is_member && self.is_current).then_some(RemovalReason::Moved)
        })
    }

    /// Removes the next replica of the queue, unless its group has come back meanwhile.
    pub(super) async fn remove_next(&mut self) -> anyhow::Result<()> {
        let Some((queued_as, id)) = self.to_remove.pop_first() else {
            return Ok(());
        };
        // A replica that is being opened is checked again afterwards.
        if let Some(reason) = self.removal_reason(id).filter(|_| !self.is_opening(id)) {
            self.remove(id, reason).await?;
        }
        let next = self.to_remove.first().map(|(reason, _)| *reason);
        if queued_as == RemovalReason::Deleted && next != Some(RemovalReason::Deleted) {
            self.report_closed();
        }
        Ok(())
    }

    async fn remove(&mut self, id: GroupId, reason: RemovalReason) -> anyhow::Result<()> {
        let is_unused = !self.closed_on_disk.contains(&id) && self.groups.is_parked(id);
        match reason {
            // It has nothing on disk.
            _ if is_unused => self.groups.unpark(id),
            RemovalReason::Deleted => {
                self.groups.remove(id).await?;
                tracing::debug!(group = %id, "closed the replica of a deleted queue");
            }
            RemovalReason::Moved => {
                self.groups.leave(id).await?;
                tracing::info!(group = %id, "a group has moved to other nodes; removing the local replica");
            }
        }
        self.closed_on_disk.remove(&id);
        self.used.remove(&id);
        self.to_lead.remove(&id);
        self.polls.forget(id);
        Ok(())
    }

    /// Whether this node has a replica of a group, in whatever state.
    pub(super) fn has_local_replica(&self, id: GroupId) -> bool {
        let is_closed = || {
            self.groups.is_parked(id)
                || self.closed_on_disk.contains(&id)
                || self.used.contains(&id)
        };
        self.groups.get(id).is_some() || self.groups.quarantine_of(id).is_some() || is_closed()
    }
}
