//! Creates this node's replica of a group from the snapshot chunks of a backup.
//!
//! All members get the same checkpoint, and the same first entry of a new epoch. That entry names
//! the new members. It also raises the machine's counters, so that numbers issued after the backup
//! are not reused (`group/epoch.rs`). The vote is written last, so a replica without it is
//! incomplete and is restored again.

use std::collections::BTreeSet;
use std::io;

use super::Groups;
use crate::command::catalog::GroupRecord;
use crate::group::epoch;
use crate::machine::{Delta, MachineKind, StateRow};
use crate::peers::pb::SnapshotChunk;
use crate::types::{GroupId, NodeId};

impl Groups {
    /// Whether this node's replica is completely restored.
    ///
    /// # Errors
    /// If the log cannot be read.
    pub async fn is_restored(&self, record: &GroupRecord) -> io::Result<bool> {
        let had = self.log_on_disk(GroupId(record.group_id)).await?;
        Ok(had.is_some_and(|had| had.has_begun(record.epoch)))
    }

    /// Stages the next chunk of a backup. The first chunk discards all of the group's data on this
    /// node. The chunk with a header completes the replica, and an empty header stands for a group
    /// that was never used.
    ///
    /// # Errors
    /// If the disk is full or fails, or the rows are not a valid state.
    pub async fn restore(&self, record: &GroupRecord, chunk: SnapshotChunk) -> io::Result<()> {
        let (id, clear) = (GroupId(record.group_id), chunk.number == 0);
        if clear {
            self.leave(id).await.map_err(io::Error::other)?;
        }
        if !chunk.rows.is_empty() {
            let rows = chunk.rows.into_iter();
            let part = Delta {
                clear,
                puts: Vec::from_iter(
                    rows.filter_map(|row| Some(StateRow::from((row.key, row.value?)))),
                ),
                ..Delta::default()
            };
            let staged = self.deps.checkpointer.stage(id, part).await;
            staged.map_err(io::Error::other)?;
        }
        let Some(header) = chunk.header else {
            return Ok(());
        };
        let members = BTreeSet::from_iter(record.replicas.iter().copied().map(NodeId));
        let kind = MachineKind::of_group(record);
        epoch::begin_restored(&self.deps, id, kind, header, record.epoch, members).await
    }
}
