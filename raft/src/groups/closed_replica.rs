//! Handles a peer's messages for a replica that is not open on this node.
//!
//! The replica may be parked (`parked.rs`), newly created, or quarantined. Most messages wake a
//! parked replica, and are passed on once it is open. Requests for log entries, and for the
//! payloads of a replica that cannot open, are answered from its files. So damaged replicas can
//! repair each other.

use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt;
use tonic::Status;

use super::Groups;
use crate::env::BoxFuture;
use crate::group::{Group, closed_payloads, describe_log};
use crate::peers::pb::{self, frame::Body};
use crate::peers::server::ReplicaService;
use crate::peers::snapshot::BACKUP;
use crate::planted::{PlantedBug, planted};
use crate::types::{GroupId, NodeId};

/// This node's catalog may learn of a new group slightly later than other nodes. So a missing group
/// is looked up this many times, with `PAUSE` in between.
const LOOKUPS_MAX: usize = 20;
const PAUSE: Duration = Duration::from_millis(10);
/// If a replica has not opened after this long, payloads are read from its files instead.
const WAKE_TIMEOUT: Duration = Duration::from_secs(1);

/// Stands in for a replica that was not open when a message arrived.
struct ClosedReplica {
    groups: Arc<Groups>,
    id: GroupId,
}

impl Groups {
    /// Returns the handler for a peer's messages to a group. A message opens the replica if it is
    /// parked.
    pub fn service(self: &Arc<Self>, id: GroupId) -> Arc<dyn ReplicaService> {
        match self.get(id) {
            Some(group) => group,
            None => Arc::new(ClosedReplica { groups: self.clone(), id }),
        }
    }
}

impl ClosedReplica {
    async fn open(&self) -> Option<Arc<Group>> {
        for _ in 0..LOOKUPS_MAX {
            if planted(PlantedBug::WakeUnheard) && self.groups.is_parked(self.id) {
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
            if !planted(PlantedBug::WakeUnheard) {
                self.groups.request_wake(self.id);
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

    fn serve_payload_request(
        self: Arc<Self>,
        request: pb::PayloadRequest,
    ) -> BoxFuture<'static, Result<pb::PayloadReply, Status>> {
        async move {
            // A replica that is being repaired may itself wait for the requesting peer, so this
            // times out.
            let open = tokio::time::timeout(WAKE_TIMEOUT, self.open()).await;
            match open.ok().flatten() {
                Some(group) => group.serve_payload_request(request).await,
                None => closed_payloads(&self.groups.deps, request).await,
            }
        }
        .boxed()
    }

    fn serve_log_request(
        self: Arc<Self>,
        request: pb::LogRequest,
    ) -> BoxFuture<'static, Result<pb::LogReply, Status>> {
        async move {
            let evicted = &self.groups.evicted_logs;
            let is_evicted = || evicted.file_of(self.id).is_some();
            let was_evicted = is_evicted();
            let reply = describe_log(&self.groups.deps, self.id, request.indexes).await?;
            if was_evicted || is_evicted() {
                return Err(Status::unavailable("the replica's log is evicted"));
            }
            Ok(reply)
        }
        .boxed()
    }

    fn handle_snapshot_offer(
        self: Arc<Self>,
        offer: pb::SnapshotOffer,
    ) -> BoxFuture<'static, Result<pb::SnapshotTaken, Status>> {
        async move {
            // A new replica fetches its state itself, but its leader must learn if the disk has no
            // space.
            let deps = &self.groups.deps;
            deps.fetches.room.check_cached(deps, self.id)?;
            let group = self.open_for_state().await?;
            group.handle_snapshot_offer(offer).await
        }
        .boxed()
    }

    fn read_snapshot(
        self: Arc<Self>,
        request: pb::SnapshotRequest,
    ) -> BoxFuture<'static, Result<pb::SnapshotChunk, Status>> {
        async move {
            // Damaged replicas that are opening could wait for each other, so peers time out and
            // retry.
            let limit =
                if NodeId(request.from) == BACKUP { Duration::MAX } else { 2 * WAKE_TIMEOUT };
            let group = tokio::time::timeout(limit, self.open_for_state()).await;
            let group = group.map_err(|_| Status::not_found("the replica is being opened"))??;
            group.read_snapshot(request).await
        }
        .boxed()
    }
}
