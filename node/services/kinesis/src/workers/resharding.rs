//! Carries out splits and merges. The catalog marks the shards to close. The leader of such a shard
//! closes it and reports its end to the catalog. Its children then accept records.
//!
//! The worker also removes closed shards from the stream once all their records have expired.

use std::sync::Arc;
use std::time::Duration;

use node_core::routing::internal_client::InternalClient;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use node_streams::{ParsedStream, StreamView, StreamViewExt};
use raft::command::catalog::{CatalogAnswer, CatalogOp, EndShard, SetStream, ShardPhase};
use raft::command::shard::{CloseShard, ShardAnswer, ShardOp, ShardSpan};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::{Machine, MachineKind, WorkerWake};
use raft::types::{GroupId, Millis};

use crate::streams;

/// Delay before retrying after a failure.
const PAUSE: Duration = Duration::from_millis(500);

/// The worker that closes and removes shards.
pub(crate) struct ReshardingWorker {
    /// Sends commands to the catalog and the shard.
    pub internal: InternalClient,
    /// The Raft groups on this node.
    pub groups: Arc<Groups>,
}

/// The action that a shard needs.
enum Change {
    /// Close the shard.
    Close,
    /// Close the shard again: the catalog lists it as closed, but a recovery lost that entry.
    CloseAgain,
    /// Remove the shard from the stream.
    Leave,
}

impl Worker for ReshardingWorker {
    const NAME: &'static str = "resharding";
    const TURNS_MAX: usize = 16;
    const BYTES_MAX: usize = 0;

    fn wakes_on(wake: WorkerWake) -> bool {
        matches!(wake, WorkerWake::NewLeader | WorkerWake::Placement(_))
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        let is_shard = group.kind() == MachineKind::Shard;
        if is_shard && self.change(group.id()).is_some() {
            WorkNeed::Turn
        } else {
            WorkNeed::Nothing
        }
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let id = turn.group;
        let (view, change) = self.change(id)?;
        let span = match change {
            Change::Close => match self.internal.shard(id, ShardOp::Close(CloseShard {})).await {
                Ok(ShardAnswer::Span(span)) => Some(span),
                _ => return Some(PAUSE),
            },
            Change::CloseAgain => {
                let closed = self.internal.shard(id, ShardOp::Close(CloseShard {})).await;
                return closed.is_err().then_some(PAUSE);
            }
            Change::Leave => None,
        };
        self.record_state(id, &view, span).await.is_none().then_some(PAUSE)
    }
}

impl ReshardingWorker {
    /// The action that the stream's catalog record requires of a shard.
    fn change(&self, id: GroupId) -> Option<(Arc<StreamView>, Change)> {
        let catalog = &self.internal.catalog;
        let key = catalog.read(|c| c.group(id)?.resource.clone())?;
        let view = catalog.local_resource::<ParsedStream>(&key)?;
        let (shard, now) = (view.content().shard_of_group(id.0)?, catalog.time());
        let change = match shard.phase() {
            ShardPhase::Closing => Change::Close,
            ShardPhase::Closed if view.lineage.has_expired(shard, view.retention(), now) => {
                Change::Leave
            }
            ShardPhase::Closed if self.takes_records(id, now) => Change::CloseAgain,
            _ => return None,
        };
        Some((view, change))
    }

    fn takes_records(&self, id: GroupId, now: Millis) -> bool {
        let is_open =
            |machine: &Machine| machine.as_shard().is_some_and(|s| !s.span(now).is_closed);
        self.groups.get(id).is_some_and(|group| group.replica().read(is_open))
    }

    /// Records the shard's new state in the catalog. Returns `None` if that must be retried.
    async fn record_state(
        &self,
        id: GroupId,
        view: &StreamView,
        span: Option<ShardSpan>,
    ) -> Option<()> {
        let op = match span {
            Some(span) => CatalogOp::EndShard(EndShard {
                key: view.record.key.clone(),
                group: id.0,
                records: span.end,
                last_arrived_ms: span.last_arrived_ms,
            }),
            None => {
                let now = self.internal.catalog.time();
                let stream = streams::without_expired(view.content(), view.retention(), now);
                CatalogOp::SetStream(SetStream::new(&view.record, Some(stream)))
            }
        };
        match self.internal.catalog(op).await {
            Ok(CatalogAnswer::Resource(_) | CatalogAnswer::Done(_)) => Some(()),
            _ => None,
        }
    }
}
