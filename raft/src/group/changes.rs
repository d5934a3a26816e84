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

/// Rows that are taken under the state's lock at a time: about a millisecond.
const PORTION_ROWS: usize = 4096;
/// Changes of more bytes than this are not kept. While the disk is nearly full, a group's
/// checkpoint is due with each 4 MiB of its log (`log_compaction.rs`): this is room for more
/// attempts than can fail before admission stops clients. Most of it are payloads that the machine
/// has in memory anyway, until a checkpoint has them.
const KEPT_BYTES_MAX: usize = 64 << 20;

/// What a checkpoint is to write.
pub(super) struct Changes {
    pub(super) meta: SnapshotMeta,
    pub(super) level: Level,
    pub(super) delta: Delta,
    /// What is to be kept if it cannot be written.
    pub(super) copy: Unwritten,
}

/// Takes the changes, and puts those before them that have no checkpoint yet. Nothing else may be
/// cut meanwhile.
pub(super) async fn changes(
    replica: &Replica,
    io: &Io,
    kept: Option<Delta>,
) -> io::Result<Changes> {
    let mut portions: Vec<Delta> = kept.into_iter().collect();
    // A transfer of the state follows whole cuts. One that begins later has what was taken before
    // it.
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
    Ok(Changes {
        meta,
        level,
        delta,
        copy,
    })
}

/// What the last checkpoint lacks, apart from what changed since the last cut.
#[derive(Default)]
pub(super) enum Unwritten {
    /// Nothing.
    #[default]
    Nothing,
    /// The changes of cuts before the last one.
    Kept(Delta),
    /// It is not known any more: only a whole state has it.
    Lost,
}

impl Unwritten {
    /// Takes what there is. Until something is put back, it counts as lost.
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
