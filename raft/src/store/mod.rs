//! Checkpoints: durable copies of the machines' states.
//!
//! A group's state lives in memory. A checkpoint saves it at one log index, so that the WAL can be
//! purged and the group can reopen without its peers. It has an opaque *header* and *rows*, which
//! change atomically.
//!
//! A damaged checkpoint is set aside, reported as missing, and rebuilt from peers. Nothing is
//! deleted before its replacement is durable. The Raft log is never stored here.
//!
//! [`FileStore`] is for production and simulation, and [`MemoryStore`] for tests. [`BlobStore`]
//! adds payload files, and [`Checkpointer`] runs it on a worker.

use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;

use bytes::Bytes;

use crate::env::Io;
use crate::machine::{Delta, Row};
use crate::types::GroupId;

mod blobs;
mod checkpointer;
mod error;
mod files;
mod memory;

pub(crate) use blobs::Budget;
pub(crate) use blobs::damage::{DamageReports, Location, RepairState, read_repaired};
pub(crate) use blobs::inspect::{Diagnosis, FileContents};
pub(crate) use blobs::remains::ANSWER_BYTES;
pub(crate) use blobs::restore::Restoring;
pub use blobs::{BlobOptions, BlobStore, Loaded, Numbers};
pub use checkpointer::{CheckpointStats, Checkpointer};
pub use error::StoreError;
pub(crate) use files::digest::row_hash;
pub use files::{FileStore, FileStoreOptions};
pub use memory::MemoryStore;

/// A group's state as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint {
    /// The header of the last write.
    pub header: Bytes,
    /// Key and value, in the order of the keys.
    pub rows: Vec<(Bytes, Bytes)>,
}

/// A checkpoint store. Calls block.
pub trait Store: Send + Sync {
    /// A group's checkpoint; none if there never was one, or if it was damaged and was set aside.
    ///
    /// # Errors
    /// [`StoreError::TooNew`], [`StoreError::TooOld`] and [`StoreError::Reading`] leave everything
    /// as it is.
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, StoreError>;

    /// Like [`Store::load`], but it changes nothing: a damaged checkpoint is only not returned.
    fn peek(&self, group: GroupId) -> Option<Checkpoint> {
        self.load(group).ok()?
    }

    /// Reads a group's checkpoint from the disk. Returns its size, or what is wrong with it.
    fn verify(&self, _group: GroupId) -> Result<u64, String> {
        Ok(0)
    }

    /// Applies a delta (first `clear`, then `deletes`, then `puts`) and replaces the header, in one
    /// atomic step that is durable when this returns. A delta without `clear` needs a checkpoint to
    /// build on: without one the answer is [`StoreError::NoBase`], and the caller writes the whole
    /// state with `clear` set. So the first delta of a new group has it set, too.
    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), StoreError>;

    /// Like [`Store::write`], but durable only after [`Store::make_durable`]. Until then no other
    /// call may touch this group.
    fn begin_write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), StoreError> {
        self.write(group, header, delta)
    }

    /// Makes all writes durable that were begun. Returns the errors of those that failed.
    fn make_durable(&self) -> BTreeMap<GroupId, StoreError> {
        BTreeMap::new()
    }

    /// Adds a part to a staged snapshot: first its `deletes`, then its `puts`. The first part must
    /// have `clear` set, which drops any earlier one; otherwise the result is
    /// [`StoreError::NotStaged`]. Nothing is durable yet, and the checkpoint stays current.
    fn stage(&self, group: GroupId, part: Delta) -> Result<(), StoreError>;

    /// The staged rows, in key order.
    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, StoreError>;

    /// Makes the staged snapshot the checkpoint, atomically and durably.
    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), StoreError>;

    /// Removes the staged snapshot, if any.
    fn unstage(&self, group: GroupId) -> Result<(), StoreError>;

    /// Durably removes all checkpoints of a group that has left this node, including staged and
    /// damaged ones.
    fn forget(&self, group: GroupId) -> Result<(), StoreError>;

    /// The groups that have a checkpoint, in order.
    fn groups(&self) -> Result<Vec<GroupId>, StoreError>;

    /// Sets the loaded checkpoint aside as invalid. The previous one becomes current, if it still
    /// exists.
    fn put_aside(&self, group: GroupId, reason: &str) -> Result<(), StoreError>;

    /// Confirms that the loaded checkpoint is intact, so that older ones can be removed.
    fn proven(&self, group: GroupId) -> Result<(), StoreError>;

    /// The damaged checkpoints that are still kept. Never waits for the disk.
    fn aside(&self) -> Vec<DamagedCheckpoint>;
}

/// A damaged checkpoint. It is kept until its group has another durable state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DamagedCheckpoint {
    /// Its group.
    pub group: GroupId,
    /// The generation of its file.
    pub generation: u64,
    /// Its current path; empty if it has no file.
    pub path: PathBuf,
    /// The damage; empty if it was found before the node's last start.
    pub reason: String,
}

impl DamagedCheckpoint {
    /// One found at startup, whose reason is unknown.
    fn found(group: GroupId, generation: u64, path: PathBuf) -> DamagedCheckpoint {
        DamagedCheckpoint { group, generation, path, reason: String::new() }
    }
}

/// Keys and values of rows as they are stored. Payloads may have to be read from their files: that
/// needs no worker of the store, and does not wait for the checkpoint that it writes.
///
/// # Errors
/// See [`read_repaired`].
pub(crate) async fn encode(io: &Io, rows: Vec<Row>) -> Result<Vec<(Bytes, Bytes)>, StoreError> {
    let encode = move || {
        let encoded = rows.iter().map(|row| Ok((row.key.clone(), row.value.try_encode()?)));
        encoded.collect::<io::Result<_>>()
    };
    read_repaired(io, encode).await
}
