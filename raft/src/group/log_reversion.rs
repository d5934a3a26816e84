//! Handles followers that have lost acknowledged entries, because their disk did not honour a sync
//! or was restored from a copy.
//!
//! Raft assumes that this never happens, and openraft would never resend those entries. This module
//! logs the loss, counts it for a metric, and lets replication start over. The follower's earlier
//! acknowledgements cannot be undone, so an operator has to check its disk.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use parking_lot::Mutex;

use super::RaftHandle;
use super::leader_lease::LostEntries;
use crate::types::{GroupId, NodeId};

/// Counts followers that lost entries, in all groups that this node led.
#[derive(Clone, Default)]
pub(crate) struct ReversionCounter(Arc<AtomicU64>);

impl ReversionCounter {
    pub(crate) fn count(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}

/// Restarts replication to the followers of one group that have lost entries.
#[derive(Default)]
pub(super) struct ReversionHandler {
    /// Set only while the replica is open. openraft owns the connections that own this value, so a
    /// permanent handle would form a reference cycle.
    raft: Mutex<Option<RaftHandle>>,
    reversions: ReversionCounter,
}

impl ReversionHandler {
    pub(super) fn new(reversions: ReversionCounter) -> ReversionHandler {
        ReversionHandler { raft: Mutex::default(), reversions }
    }

    /// Stores the handle, once openraft has started.
    pub(super) fn open(&self, raft: &RaftHandle) {
        *self.raft.lock() = Some(raft.clone());
    }

    /// Drops the handle, so that openraft can end.
    pub(super) fn close(&self) {
        *self.raft.lock() = None;
    }

    /// Handles a reply that shows a follower to lack an acknowledged entry. Returns once openraft
    /// permits the reversion, so each such reply must pass through here before openraft sees it.
    pub(super) async fn handle_loss(
        &self,
        group: GroupId,
        follower: NodeId,
        lost: LostEntries,
        lacks: u64,
    ) {
        if lost.is_first_report {
            self.reversions.0.fetch_add(1, Ordering::Relaxed);
            tracing::error!(%group, node = %follower, had = lost.had, lacks,
                "a follower has lost log entries that it had acknowledged; do not trust its disk");
        }
        let raft = self.raft.lock().clone();
        let Some(raft) = raft else { return };
        let error = match raft.trigger().allow_next_revert(&follower, true).await {
            Ok(Ok(())) => return,
            Ok(Err(error)) => error.to_string(),
            Err(error) => error.to_string(),
        };
        tracing::warn!(%group, node = %follower, error, "cannot resend the lost entries");
    }
}
