//! Collects the rows that changed since the last checkpoint, without blocking the replica.
//!
//! A checkpoint is written as a *delta*: the changed rows. A burst can change several hundred
//! thousand rows, and taking them all under the state's lock would delay new entries. So they are
//! taken in portions, with entries applied in between. The last portion fixes the log index that
//! the checkpoint covers.
//!
//! If the disk is full, the delta is kept for the next attempt. If it is too large to keep, that
//! attempt writes the whole state.

use std::io;

use super::replica::LocalReplica;
use super::state_machine::cut;
use super::types::SnapshotMeta;
use crate::env::IoPool;
use crate::feature_level::FeatureLevel;
use crate::machine::Delta;

/// The rows that are taken each time the state is locked. That takes about a millisecond.
const PORTION_ROWS: usize = 4096;
/// A larger delta is not kept after a failed write. On a nearly full disk a checkpoint is due every
/// 4 MiB, so admission control stops clients before this limit is reached. Most of a delta consists
/// of payloads that are in memory anyway.
const KEPT_BYTES_MAX: usize = 64 << 20;

/// The delta of one checkpoint, with the metadata and feature level of the state that it leads to.
pub(super) struct CheckpointChanges {
    pub(super) meta: SnapshotMeta,
    pub(super) level: FeatureLevel,
    pub(super) delta: Delta,
    /// A copy to keep if the write fails.
    pub(super) copy: UnwrittenChanges,
}

/// Takes the changed rows, and merges them onto the `kept` delta of a failed attempt. No other
/// delta may be taken meanwhile.
pub(super) async fn collect_changes(
    replica: &LocalReplica,
    io: &IoPool,
    kept: Option<Delta>,
) -> io::Result<CheckpointChanges> {
    let mut portions: Vec<Delta> = kept.into_iter().collect();
    // A running snapshot transfer must see every change, and portions bypass it. A transfer that
    // starts later reads the earlier portions as part of the state.
    let take = || {
        replica.update(None, |s| {
            if replica.senders().is_empty() {
                s.machine.take_partial_delta(PORTION_ROWS)
            } else {
                None
            }
        })
    };
    while let Some(portion) = take()? {
        portions.push(portion);
        tokio::task::yield_now().await;
    }
    let (level, (meta, delta, later)) =
        replica.update(None, |s| (s.machine.level(), cut(replica, s)))?;
    let gather = move || {
        portions.push(later.add_to(delta));
        let delta = Delta::merge_all(portions);
        (UnwrittenChanges::copy(&delta), delta)
    };
    let (copy, delta) = io.run(gather).await?;
    Ok(CheckpointChanges { meta, level, delta, copy })
}

/// Changes that were taken from the machine, but are in no checkpoint yet.
#[derive(Default)]
pub(super) enum UnwrittenChanges {
    /// The last checkpoint has all changes that were taken.
    #[default]
    Nothing,
    /// The delta of checkpoints that could not be written.
    Kept(Delta),
    /// The changes were dropped, so the next checkpoint must be a whole one.
    Lost,
}

impl UnwrittenChanges {
    /// Takes the changes. They count as lost until they are put back.
    pub(super) fn take(&mut self) -> UnwrittenChanges {
        std::mem::replace(self, UnwrittenChanges::Lost)
    }

    /// Copies a delta before it is written, in case the write fails. The copy shares all large
    /// buffers. Returns `Lost` if the delta is too large to keep.
    pub(super) fn copy(delta: &Delta) -> UnwrittenChanges {
        if delta.memory_bytes() <= KEPT_BYTES_MAX {
            UnwrittenChanges::Kept(delta.clone())
        } else {
            UnwrittenChanges::Lost
        }
    }
}
