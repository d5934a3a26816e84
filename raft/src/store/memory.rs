//! An in-memory checkpoint store for tests.
//!
//! Like a disk, it can outlive the node that uses it. It is also the simple model against which
//! `raft/tests/store` checks the file store.

use std::collections::BTreeMap;

use bytes::Bytes;
use parking_lot::Mutex;

use super::{Checkpoint, CheckpointError, CheckpointStore, DamagedCheckpoint};
use crate::machine::Delta;
use crate::types::GroupId;

type MemoryRows = BTreeMap<Bytes, Bytes>;

/// Checkpoints in memory.
#[derive(Default)]
pub struct MemoryStore {
    groups: Mutex<BTreeMap<GroupId, (Bytes, MemoryRows)>>,
    staged: Mutex<BTreeMap<GroupId, MemoryRows>>,
    aside: Mutex<BTreeMap<GroupId, Vec<DamagedCheckpoint>>>,
}

impl CheckpointStore for MemoryStore {
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, CheckpointError> {
        let groups = self.groups.lock();
        Ok(groups
            .get(&group)
            .map(|(header, rows)| Checkpoint { header: header.clone(), rows: pairs(rows) }))
    }

    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), CheckpointError> {
        let mut groups = self.groups.lock();
        if !delta.clear && !groups.contains_key(&group) {
            return Err(CheckpointError::NoBase(group));
        }
        let (old_header, rows) = groups.entry(group).or_default();
        *old_header = header;
        if delta.clear {
            rows.clear();
        }
        if delta.clear {
            self.aside.lock().remove(&group);
        }
        change(rows, delta);
        Ok(())
    }

    fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        let mut staged = self.staged.lock();
        if part.clear {
            staged.insert(group, MemoryRows::default());
        }
        change(staged.get_mut(&group).ok_or(CheckpointError::NotStaged(group))?, part);
        Ok(())
    }

    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
        let staged = self.staged.lock();
        let rows = staged.get(&group).ok_or(CheckpointError::NotStaged(group))?;
        Ok(pairs(rows))
    }

    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), CheckpointError> {
        let rows = self.staged.lock().remove(&group);
        let rows = rows.ok_or(CheckpointError::NotStaged(group))?;
        self.groups.lock().insert(group, (header, rows));
        self.aside.lock().remove(&group);
        Ok(())
    }

    fn unstage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.staged.lock().remove(&group);
        Ok(())
    }

    fn forget(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.groups.lock().remove(&group);
        self.aside.lock().remove(&group);
        self.unstage(group)?;
        Ok(())
    }

    fn groups(&self) -> Result<Vec<GroupId>, CheckpointError> {
        Ok(self.groups.lock().keys().copied().collect())
    }

    fn set_aside(&self, group: GroupId, reason: &str) -> Result<(), CheckpointError> {
        if self.groups.lock().remove(&group).is_some() {
            let set_aside = DamagedCheckpoint {
                reason: reason.to_owned(),
                ..DamagedCheckpoint::found(group, 0, Default::default())
            };
            self.aside.lock().entry(group).or_default().push(set_aside);
        }
        Ok(())
    }

    fn confirm_loaded(&self, _: GroupId) -> Result<(), CheckpointError> {
        Ok(())
    }

    fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint> {
        self.aside.lock().values().flatten().cloned().collect()
    }
}

fn change(rows: &mut MemoryRows, delta: Delta) {
    for key in &delta.deletes {
        rows.remove(key);
    }
    for row in delta.puts {
        rows.insert(row.key, row.value.encode());
    }
}

fn pairs(rows: &MemoryRows) -> Vec<(Bytes, Bytes)> {
    let pairs = rows.iter();
    pairs.map(|(key, value)| (key.clone(), value.clone())).collect()
}
