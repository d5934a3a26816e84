//! A test helper: a checkpoint store in memory that counts its writes, and fails on demand.
//!
//! `space.rs` uses it to check how often groups write checkpoints. `faults.rs` uses it to check
//! that a failed store stops the node.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use bytes::Bytes;
use raft::machine::Delta;
use raft::store::{Checkpoint, CheckpointError, CheckpointStore, DamagedCheckpoint, MemoryStore};
use raft::types::GroupId;

#[derive(Default)]
pub(crate) struct ScriptedStore {
    memory: MemoryStore,
    writes: AtomicUsize,
    fails: AtomicBool,
}

impl ScriptedStore {
    /// How many checkpoints were written.
    pub(crate) fn writes(&self) -> usize {
        self.writes.load(Ordering::SeqCst)
    }

    /// Makes all further writes fail.
    pub(crate) fn fail(&self) {
        self.fails.store(true, Ordering::SeqCst);
    }
}

impl CheckpointStore for ScriptedStore {
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, CheckpointError> {
        self.memory.load(group)
    }

    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), CheckpointError> {
        if self.fails.load(Ordering::SeqCst) {
            return Err(CheckpointError::Failed("the test wants it".into()));
        }
        self.memory.write(group, header, delta)?;
        self.writes.fetch_add(1, Ordering::SeqCst);
        Ok(())
    }

    fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        self.memory.stage(group, part)
    }

    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
        self.memory.staged(group)
    }

    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), CheckpointError> {
        self.memory.commit(group, header)
    }

    fn unstage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.memory.unstage(group)
    }

    fn forget(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.memory.forget(group)
    }

    fn groups(&self) -> Result<Vec<GroupId>, CheckpointError> {
        self.memory.groups()
    }

    fn set_aside(&self, group: GroupId, reason: &str) -> Result<(), CheckpointError> {
        self.memory.set_aside(group, reason)
    }

    fn confirm_loaded(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.memory.confirm_loaded(group)
    }

    fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint> {
        self.memory.damaged_checkpoints()
    }
}
