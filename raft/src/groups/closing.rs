//! Closes replicas, and forgets those that this node has no more.

use std::sync::atomic::Ordering;

use super::{Groups, StartError};
use crate::types::GroupId;

impl Groups {
    /// Closes a group that was deleted and forgets it.
    ///
    /// # Errors
    /// If the log or the store fails.
    pub async fn remove(&self, id: GroupId) -> Result<(), StartError> {
        self.close(id).await;
        if let Some(probe) = &self.deps.env.probe {
            probe.forgotten(id);
        }
        self.forget(id).await
    }

    /// Closes a replica whose group has no member here any more, and forgets it. Should the group
    /// move here again, it is opened with [`Origin::Joins`](super::Origin::Joins).
    ///
    /// # Errors
    /// If the log or the store fails.
    pub async fn leave(&self, id: GroupId) -> Result<(), StartError> {
        self.close(id).await;
        if let Some(probe) = &self.deps.env.probe {
            probe.left(id);
        }
        self.forget(id).await
    }

    /// Closes this node's replica of a group. What it has stays on disk.
    pub async fn close(&self, id: GroupId) {
        self.parked.remove(id);
        let group = self.open.write().remove(&id);
        if let Some(group) = group {
            self.deps.stirred.add(id);
            group.replica().note_update();
            group.shutdown().await;
            if id != GroupId::CATALOG {
                group.drop_state();
            }
        }
    }

    /// The checkpoint goes first, because the log tells what this node has promised: if this is cut
    /// short, a replica without its state is left, which asks others for it before it takes part in
    /// anything.
    async fn forget(&self, id: GroupId) -> Result<(), StartError> {
        self.deps.fetches.forget(id).await;
        self.deps.checkpointer.forget(id).await?;
        self.deps.wal.forget(id).await?;
        self.aside.remove(id).map_err(StartError::Quarantine)?;
        self.quarantined.remove(id);
        Ok(())
    }

    /// Ends all replicas. What they acknowledged is durable already.
    pub async fn shutdown(&self) {
        self.ended.store(true, Ordering::Release);
        self.parked.clear();
        let groups = std::mem::take(&mut *self.open.write());
        futures::future::join_all(groups.values().map(|g| g.shutdown())).await;
    }
}
