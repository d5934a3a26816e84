//! Opens, closes and deletes this node's replicas, and keeps the table of open ones current.
//!
//! The node decides from the catalog which replicas it should have, and calls these methods.
//! `group/open` does the loading and repair. This file adds what spans attempts: it respects
//! quarantines, restores an evicted log, and quarantines a replica that fails to open.

use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures::future::BoxFuture;
use tokio::time::Instant;

use super::{Groups, StartError};
use crate::group::{
    BatchPrelude, CloseReason, Group, OpenError, ReplicaDamage, ReplicaOrigin, open,
};
use crate::machine::{MachineKind, WorkerWake};
use crate::quarantine::{QuarantineCause, ReplicaFailure};
use crate::store::CheckpointError;
use crate::types::{GroupId, NodeId};

/// The pause after a failed repair is this multiple of the attempt's duration, up to the limit
/// below.
const DAMAGE_PAUSE_FACTOR: u32 = 4;
const DAMAGE_PAUSE_MAX: Duration = Duration::from_secs(30);

impl Groups {
    /// Opens this node's replica of a group. While this node leads, it calls `prelude` before each
    /// batch, and puts the returned commands first. `origin` says how a replica without any data
    /// starts.
    ///
    /// Two calls for the same group must not run at the same time.
    ///
    /// # Errors
    /// See [`OpenError`]. After [`OpenError::NoState`], the caller retries when one of `replicas`
    /// may have come back. After [`OpenError::Quarantined`], it retries when [`Groups::retries`]
    /// changes.
    ///
    /// The future is boxed so that openraft is compiled only in this crate. An `async fn` is
    /// compiled again in each crate that awaits it, with all that it calls.
    pub fn open<'a>(
        self: &'a Arc<Self>,
        id: GroupId,
        kind: MachineKind,
        replicas: &'a [NodeId],
        prelude: Option<Arc<BatchPrelude>>,
        origin: ReplicaOrigin,
    ) -> BoxFuture<'a, Result<Arc<Group>, OpenError>> {
        Box::pin(self.open_replica(id, kind, replicas, prelude, origin))
    }

    async fn open_replica(
        self: &Arc<Self>,
        id: GroupId,
        kind: MachineKind,
        replicas: &[NodeId],
        prelude: Option<Arc<BatchPrelude>>,
        origin: ReplicaOrigin,
    ) -> Result<Arc<Group>, OpenError> {
        if let Some(group) = self.get(id) {
            return Ok(group);
        }
        let (quarantine, begun) = (self.quarantined.get(id), Instant::now());
        let closed = match &quarantine {
            Some(quarantine) => match quarantine.broken.cause {
                QuarantineCause::Files => CloseReason::Unreadable,
                QuarantineCause::Damage => CloseReason::Damaged,
                QuarantineCause::Entry | QuarantineCause::Level => {
                    return Err(quarantine.clone().into());
                }
            },
            None => self.parked.since(id).map_or(CloseReason::Unknown, CloseReason::Parked),
        };
        if closed == CloseReason::Damaged
            && self.damage.read().get(&id).is_some_and(|it| begun < it.1)
        {
            return Err(OpenError::NoState(id));
        }
        let opened = async {
            self.evicted_logs.restore(&self.deps.wal, id).await.map_err(unreadable)?;
            open(&self.deps, id, kind, replicas, prelude, &origin, closed).await
        };
        let opened = opened.await;
        if let Ok(group) = &opened {
            self.open.write().insert(id, group.clone());
            self.parked.remove(id);
            self.deps.dirty_groups.add(id);
            group.replica().note_update();
            // The replica may lead already, and workers that were woken for that could not find it
            // yet.
            self.deps.wakes.notify(id, &BTreeSet::from([WorkerWake::NewLeader]));
        }
        self.evicted_logs.finish_opening(id).await;
        let group = match opened {
            Ok(group) => group,
            Err(OpenError::Broken(broken)) => return Err(self.quarantine(id, broken).into()),
            Err(OpenError::Damaged(damage)) => return Err(self.note_damage(id, damage, begun)),
            // This attempt has only just found the damage. The next one repairs it.
            Err(OpenError::Files(_) | OpenError::Raft(_))
                if !self.deps.wal.group(id).damaged().is_empty() =>
            {
                return Err(OpenError::NoState(id));
            }
            Err(OpenError::Store(CheckpointError::Incomplete(_))) => {
                return Err(OpenError::NoState(id));
            }
            Err(error) => return Err(error),
        };
        self.damage.write().remove(&id);
        if quarantine.is_some() {
            self.quarantined.remove(id);
            tracing::info!(group = %id, "replaced the unreadable files and reopened the replica");
        }
        Ok(group)
    }

    /// Quarantines a damaged replica, and schedules the next repair. The failed attempt started at
    /// `begun`.
    fn note_damage(&self, id: GroupId, damage: ReplicaDamage, begun: Instant) -> OpenError {
        let broken = ReplicaFailure {
            cause: QuarantineCause::Damage,
            index: None,
            reason: damage.reason(id),
        };
        // If all others have answered, another attempt soon would only repeat the work.
        let factor = if damage.silent.is_empty() { DAMAGE_PAUSE_FACTOR } else { 0 };
        let pause = DAMAGE_PAUSE_MAX.min(begun.elapsed() * factor);
        self.damage.write().insert(id, (damage, Instant::now() + pause));
        if self.quarantine_of(id).is_none_or(|known| known.broken != broken) {
            self.quarantine(id, broken);
        }
        OpenError::NoState(id)
    }

    /// Closes the replica of a deleted group, and deletes its data.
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

    /// Closes a replica that has been removed from its group, and deletes its data. If the group
    /// moves here again, it is opened with [`ReplicaOrigin::Joins`].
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

    /// Closes this node's replica of a group. Its data stays on disk.
    pub async fn close(&self, id: GroupId) {
        self.parked.remove(id);
        let group = self.open.write().remove(&id);
        if let Some(group) = group {
            self.deps.dirty_groups.add(id);
            group.replica().note_update();
            group.shutdown().await;
            if id != GroupId::CATALOG {
                group.drop_state();
            }
        } else {
            self.deps.updated.note_closed(id);
        }
    }

    /// Removes the checkpoint before the log, which holds the vote. After an interruption the
    /// replica has no state, and fetches a snapshot before it takes part.
    async fn forget(&self, id: GroupId) -> Result<(), StartError> {
        self.deps.fetches.forget(id).await;
        self.deps.checkpointer.forget(id).await?;
        self.deps.wal.forget(id).await?;
        self.evicted_logs.remove(id).map_err(StartError::Quarantine)?;
        self.damage.write().remove(&id);
        self.quarantined.remove(id);
        Ok(())
    }

    /// Shuts down all replicas. Nothing needs flushing, because all that they acknowledged is
    /// durable.
    pub async fn shutdown(&self) {
        self.ended.store(true, Ordering::Release);
        self.parked.clear();
        let groups = std::mem::take(&mut *self.open.write());
        futures::future::join_all(groups.values().map(|g| g.shutdown())).await;
    }
}

/// Classifies an error of an evicted log. A corrupt file affects one replica, but an unreadable
/// disk affects the node.
fn unreadable(error: io::Error) -> OpenError {
    match error.kind() {
        io::ErrorKind::InvalidData | io::ErrorKind::UnexpectedEof | io::ErrorKind::NotFound => {
            OpenError::Broken(ReplicaFailure {
                cause: QuarantineCause::Entry,
                index: None,
                reason: error.to_string(),
            })
        }
        _ => OpenError::Files(error),
    }
}
