//! What a replica knows of its checkpoints: how far they go, and whether one may be tried.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use parking_lot::MutexGuard;
use tokio::time::Instant;

use super::{Replica, State, next_index};
use crate::env::Backoff;
use crate::group::types::SnapshotMeta;
use crate::group::unwritten::Unwritten;

/// Pauses after checkpoints for which there was no space.
const NO_SPACE: Backoff = Backoff::new(Duration::from_secs(10), Duration::from_secs(160));

impl Replica {
    /// How many entries a durable checkpoint covers.
    pub fn checkpointed(&self) -> u64 {
        self.checkpointed.load(Ordering::Relaxed)
    }

    /// There was no space for a checkpoint: each attempt would write much for nothing.
    pub(in crate::group) fn pause_for_space(&self) {
        let times = self.no_space_times.fetch_add(1, Ordering::Relaxed);
        let pause = NO_SPACE.pause(times);
        *self.no_space_until.lock() = Some(Instant::now() + pause);
    }

    /// What changed before the last cut and is in no checkpoint. Of who writes to the store.
    pub(in crate::group) fn unwritten(&self) -> MutexGuard<'_, Unwritten> {
        self.unwritten.lock()
    }

    /// Whether a checkpoint may be tried.
    pub(in crate::group) fn may_have_space(&self) -> bool {
        self.no_space_until
            .lock()
            .is_none_or(|until| Instant::now() >= until)
    }

    /// Notes this node's role, before it asks for a checkpoint.
    pub(in crate::group) fn note_role(&self, follows: bool) {
        self.follows.store(follows, Ordering::Relaxed);
    }

    /// Whether the payloads of a checkpoint are worth the page cache. Clients read the leader's.
    pub(in crate::group) fn reads_payloads(&self) -> bool {
        !self.follows.load(Ordering::Relaxed)
    }

    /// Whether a checkpoint is being written.
    pub(in crate::group) fn is_checkpointing(&self) -> bool {
        self.checkpoints_under_way.load(Ordering::Relaxed) > 0
    }

    /// Whether a durable checkpoint has everything that this state has. It is asked for under the
    /// state's lock.
    pub(in crate::group) fn is_checkpointed(&self, state: &State) -> bool {
        !self.is_checkpointing() && next_index(&state.applied) == self.checkpointed()
    }

    pub(in crate::group) fn set_checkpointed(&self, meta: &SnapshotMeta) {
        *self.unwritten.lock() = Unwritten::Nothing;
        self.no_space_times.store(0, Ordering::Relaxed);
        self.checkpointed
            .fetch_max(next_index(&meta.last_log_id), Ordering::Relaxed);
    }
}

/// Says that a checkpoint is being written, as long as it lives.
pub(in crate::group) struct Checkpointing(Arc<Replica>);

impl Checkpointing {
    pub(in crate::group) fn begin(replica: &Arc<Replica>) -> Checkpointing {
        replica.checkpoints_under_way.fetch_add(1, Ordering::Relaxed);
        Checkpointing(replica.clone())
    }
}

impl Drop for Checkpointing {
    fn drop(&mut self) {
        self.0.checkpoints_under_way.fetch_sub(1, Ordering::Relaxed);
    }
}
