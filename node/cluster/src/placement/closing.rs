//! Reports to the catalog that replicas of deleted groups are permanently closed here. See
//! `raft/machine/src/catalog/cluster/closings.rs`.

use node_core::routing::internal_client::InternalClient;
use raft::command::catalog::CatalogOp;
use raft::command::cluster::CloseReplicas;
use raft::types::GroupId;
use tokio::task::JoinHandle;

use super::PlacementTask;

/// Groups in one report.
const GROUPS_MAX: usize = 1_000;

/// Sends this node's reports, one at a time.
pub(super) struct ClosingReporter {
    internal: InternalClient,
    in_progress: Option<JoinHandle<()>>,
    /// Whether the last check found something to report.
    has_more: bool,
}

impl ClosingReporter {
    pub(super) fn new(internal: InternalClient) -> ClosingReporter {
        ClosingReporter { internal, in_progress: None, has_more: false }
    }

    /// Whether something is left to report. Reports can be lost, so only the catalog shows whether
    /// one arrived.
    pub(super) fn is_late(&self) -> bool {
        self.has_more
    }

    fn is_busy(&self) -> bool {
        self.in_progress.as_ref().is_some_and(|report| !report.is_finished())
    }

    fn send(&mut self, node_id: u64, groups: Vec<u64>) {
        let internal = self.internal.clone();
        self.in_progress = Some(tokio::spawn(async move {
            let report = CloseReplicas { node_id, groups };
            if let Err(error) = internal.catalog(CatalogOp::CloseReplicas(report)).await {
                tracing::debug!(%error, "the catalog was not told that replicas are closed");
            }
        }));
    }
}

impl Drop for ClosingReporter {
    fn drop(&mut self) {
        if let Some(report) = &self.in_progress {
            report.abort();
        }
    }
}

impl PlacementTask {
    /// Reports the closed replicas of deleted groups. A group with no replica here (open,
    /// quarantined, on disk or opening) never gets one again. Its id is not reused, and the local
    /// catalog already knows that it was deleted.
    pub(super) fn report_closed(&mut self) {
        let own_id = self.groups.node_id().0;
        let waiting: Vec<u64> =
            self.catalog.read(|c| c.to_close(own_id).take(GROUPS_MAX).collect());
        self.reports.has_more = !waiting.is_empty();
        if self.reports.is_busy() {
            return;
        }
        let is_closed = |group: &u64| {
            let id = GroupId(*group);
            !self.has_local_replica(id) && !self.is_opening(id)
        };
        let closed: Vec<u64> = waiting.into_iter().filter(is_closed).collect();
        if !closed.is_empty() {
            self.reports.send(own_id, closed);
        }
    }
}
