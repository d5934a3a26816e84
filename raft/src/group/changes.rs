//! Collects the changes for a checkpoint.
//!
//! A burst can change several hundred thousand rows. They are taken in portions, with entries
//! applied in between. The last portion is the cut.
//!
//! If the disk is full, the changes are kept for the next attempt. If they are too large, that
//! attempt writes the whole state.

use std::io;

use super::replica::Replica;
use super::state_machine::cut;
use super::types::SnapshotMeta;
use crate::env::Io;
use crate::feature_level::Level;
use crate::machine::Delta;

/// Rows taken per hold of the state's lock: about a millisecond.
const PORTION_ROWS: usize = 4096;
/// Larger changes are not kept. On a nearly full disk a checkpoint is due every 4 MiB, so this
/// outlasts the attempts before admission stops clients. Most of it is payloads that are in memory
/// anyway.
const KEPT_BYTES_MAX: usize = 64 << 20;

/// The changes for a checkpoint to write.
pub(super) struct Changes {
    pub(super) meta: SnapshotMeta,
    pub(super) level: Level,
    pub(super) delta: Delta,
    /// A copy to keep if the write fails.
    pub(super) copy: Unwritten,
}

/// Takes the changes, preceded by any unwritten ones. No other cut may run meanwhile.
pub(super) async fn changes(
    replica: &Replica,
    io: &Io,
    kept: Option<Delta>,
) -> io::Result<Changes> {
    let mut portions: Vec<Delta> = kept.into_iter().collect();
    // A snapshot transfer follows whole cuts. One that starts later includes the earlier portions.
    let take = || {
        replica.update(None, |s| match replica.senders().is_empty() {
            true => s.machine.cut_some(PORTION_ROWS),
            false => None,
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
        let delta = Delta::of_portions(portions);
        (Unwritten::copy(&delta), delta)
    };
    let (copy, delta) = io.run(gather).await?;
    Ok(Changes { meta, level, delta, copy })
}

/// Changes from before the last cut that no checkpoint has.
#[derive(Default)]
pub(super) enum Unwritten {
    /// There are none.
    #[default]
    Nothing,
    /// The changes of cuts before the last one.
    Kept(Delta),
    /// The changes were dropped, so the next checkpoint must be a whole one.
    Lost,
}

impl Unwritten {
    /// Takes the changes. They count as lost until they are put back.
    pub(super) fn take(&mut self) -> Unwritten {
        std::mem::replace(self, Unwritten::Lost)
    }

    /// A copy of a delta for [`Unwritten::Kept`], made before it is written. It shares all that is
    /// large. None if it is too much to keep.
    pub(super) fn copy(delta: &Delta) -> Unwritten {
        match delta.memory_bytes() <= KEPT_BYTES_MAX {
            true => Unwritten::Kept(delta.clone()),
            false => Unwritten::Lost,
        }
    }
}
