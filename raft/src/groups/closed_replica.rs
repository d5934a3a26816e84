//! Handles messages for a replica that is not open. They wake it if it is parked.

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use tonic::Status;

use super::Groups;
use crate::env::BoxFuture;
use crate::group::{Group, closed_payloads, describe};
use crate::peers::pb::{self, frame::Body};
use crate::peers::server::ReplicaService;
use crate::peers::snapshot::BACKUP;
use crate::planted::{Bug, planted};
use crate::types::{GroupId, NodeId};

/// The catalog's replica here may hear of a new group a little later than others. How often, and
/// after which pause, the group is looked for.
const LOOKS_MAX: usize = 20;
const PAUSE: Duration = Duration::from_millis(10);
/// After this long, payloads come from the files of a replica that has not opened.
const WAKE_MAX: Duration = Duration::from_secs(1);

/// A replica that was not open when a message came.
struct ClosedReplica {
    groups: Arc<Groups>,
    id: GroupId,
}

impl Groups {
    /// The replica of a group for messages of others. Messages open it if it is parked.
    pub fn service(self: &Arc<Self>, id: GroupId) -> Arc<dyn ReplicaService> {
        match self.get(id) {
            Some(group) => group,
            None => Arc::new(ClosedReplica { groups: self.clone(), id }),
        }
    }
}

impl ClosedReplica {
    async fn open(&self) -> Option<Arc<Group>> {
        for _ in 0..LOOKS_MAX {
            if planted(Bug::WakeUnheard) && self.groups.is_parked(self.id) {
                break;
            }
            if let Some(group) = self.groups.wake(self.id).await {
                return Some(group);
            }
            if self.groups.quarantine_of(self.id).is_some() {
                break;
            }
            tokio::time::sleep(PAUSE).await;
        }
        None
    }

    async fn open_for_state(&self) -> Result<Arc<Group>, Status> {
        let opened = self.open().await;
        opened.ok_or_else(|| Status::not_found(format!("{} is not open here", self.id)))
    }
}

fn not_open(id: GroupId) -> Body {
    let reason = format!("{id} is not open here");
    Body::Failure(pb::Failure { reason, epoch: 0 })
}

impl ReplicaService for ClosedReplica {
    /// Appends do not wait for the replica to open, because waiting would reorder them. Their
    /// leader resends them.
    fn answer(self: Arc<Self>, message: Body) -> BoxFuture<'static, Body> {
        if matches!(message, Body::Append(_)) {
            if !planted(Bug::WakeUnheard) {
                self.groups.open_soon(self.id);
            }
            return std::future::ready(not_open(self.id)).boxed();
        }
        async move {
            match self.open().await {
                Some(group) => group.answer(message).await,
                None => not_open(self.id),
            }
        }
        .boxed()
    }

    fn give_payloads(
        self: Arc<Self>,
        request: pb::PayloadRequest,
    ) -> BoxFuture<'static, Result<pb::PayloadReply, Status>> {
        async move {
            // Waking a replica that is being repaired would wait for the peer that asks.
            let open = tokio::time::timeout(WAKE_MAX, self.open()).await;
            match open.ok().flatten() {
                Some(group) => group.give_payloads(request).await,
                None => closed_payloads(&self.groups.deps, request).await,
            }
        }
        .boxed()
    }

    fn give_log(
        self: Arc<Self>,
        request: pb::LogRequest,
    ) -> BoxFuture<'static, Result<pb::LogReply, Status>> {
        async move {
            let evicted = &self.groups.evicted_logs;
            let is_evicted = || evicted.file_of(self.id).is_some();
            let was_evicted = is_evicted();
            let reply = describe(&self.groups.deps, self.id, request.indexes).await?;
            if was_evicted || is_evicted() {
                return Err(Status::unavailable("the replica's log is evicted"));
            }
            Ok(reply)
        }
        .boxed()
    }

    fn take_offer(
        self: Arc<Self>,
        offer: pb::SnapshotOffer,
    ) -> BoxFuture<'static, Result<pb::SnapshotTaken, Status>> {
        async move {
            // A new replica fetches its state itself. Its leader must learn that it has no room.
            let deps = &self.groups.deps;
            deps.fetches.room.check_again(deps, self.id)?;
            let group = self.open_for_state().await?;
            group.take_offer(offer).await
        }
        .boxed()
    }

    fn read_snapshot(
        self: Arc<Self>,
        request: pb::SnapshotRequest,
    ) -> BoxFuture<'static, Result<pb::SnapshotChunk, Status>> {
        async move {
            // Damaged replicas that are being opened would wait for each other. They ask again.
            let limit = if NodeId(request.from) == BACKUP { Duration::MAX } else { 2 * WAKE_MAX };
            let group = tokio::time::timeout(limit, self.open_for_state()).await;
            let group = group.map_err(|_| Status::not_found("the replica is being opened"))??;
            group.read_snapshot(request).await
        }
        .boxed()
    }
}
