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
pub use blobs::{BlobOptions, BlobStore, Loaded};
pub use checkpointer::{CheckpointStats, Checkpointer};
pub use error::StoreError;
pub(crate) use files::digest::row_hash;
pub use files::{FileStore, FileStoreOptions};
pub use memory::MemoryStore;

/// A group's state as it was written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint {
    /// What came with the last write.
    pub header: Bytes,
    /// Key and value, in the order of the keys.
    pub rows: Vec<(Bytes, Bytes)>,
}

/// Where checkpoints are. Calls block.
pub trait Store: Send + Sync {
    /// A group's checkpoint; none if there never was one, or if it was damaged and was put aside.
    ///
    /// # Errors
    /// [`StoreError::TooNew`], [`StoreError::TooOld`] and [`StoreError::Reading`] leave everything
    /// as it is.
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, StoreError>;

    /// Applies a delta (first `clear`, then `deletes`, then `puts`) and replaces the header, in one
    /// atomic step that is durable when this returns. A delta without `clear` needs a checkpoint to
    /// build on: without one the answer is [`StoreError::NoBase`], and the caller writes the whole
    /// state with `clear` set. So the first delta of a new group has it set, too.
    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), StoreError>;

    /// The same as [`Store::write`], but the write need not be durable before
    /// [`Store::make_durable`]. Until then, no other call may be about this group.
    fn begin_write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), StoreError> {
        self.write(group, header, delta)
    }

    /// Makes all writes durable that were begun. Returns the errors of those that failed.
    fn make_durable(&self) -> BTreeMap<GroupId, StoreError> {
        BTreeMap::new()
    }

    /// Adds a part to a whole state that is put together beside the checkpoint, which goes on to
    /// count: first its `deletes`, then its `puts`. The first part has `clear` set, which lets go
    /// of an earlier state that was begun; without it, and after a `forget`, the answer is
    /// [`StoreError::NotStaged`]. Nothing of it is durable yet.
    fn stage(&self, group: GroupId, part: Delta) -> Result<(), StoreError>;

    /// The rows that were put together so far, in the order of their keys.
    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, StoreError>;

    /// What was put together becomes the checkpoint, in one atomic step that is durable when this
    /// returns.
    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), StoreError>;

    /// Lets go of what was put together, if anything was.
    fn unstage(&self, group: GroupId) -> Result<(), StoreError>;

    /// Removes a group's checkpoint, durably, and what was put together beside it or put aside. For
    /// a group that has gone from this node: what is damaged is put aside instead.
    fn forget(&self, group: GroupId) -> Result<(), StoreError>;

    /// The groups that have a checkpoint, in order.
    fn groups(&self) -> Result<Vec<GroupId>, StoreError>;

    /// What [`Store::load`] gave makes no sense. It is kept, but does not count any more. The one
    /// before it does, if it is still there.
    fn put_aside(&self, group: GroupId, reason: &str) -> Result<(), StoreError>;

    /// What [`Store::load`] gave was seen to be whole: what it replaced can go, if anything is
    /// still there.
    fn proven(&self, group: GroupId) -> Result<(), StoreError>;

    /// What was put aside and is still there. Never waits for the disk.
    fn aside(&self) -> Vec<DamagedCheckpoint>;
}

/// A checkpoint that is not what was written. It is kept until another state of its group is
/// durable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DamagedCheckpoint {
    /// Whose it is.
    pub group: GroupId,
    /// Counts the files of the group.
    pub generation: u64,
    /// Where it is now; empty if it is in no file.
    pub path: PathBuf,
    /// What is wrong with it; empty if that was found by an earlier life of the node.
    pub reason: String,
}

impl DamagedCheckpoint {
    /// One whose reason is not known any more.
    fn found(group: GroupId, generation: u64, path: PathBuf) -> DamagedCheckpoint {
        DamagedCheckpoint {
            group,
            generation,
            path,
            reason: String::new(),
        }
    }
}

/// Keys and values of rows as they are stored. Payloads may have to be read from their files: that
/// needs no worker of the store, and does not wait for the checkpoint that it writes.
///
/// # Errors
/// [`StoreError::Unreadable`] if one is damaged, [`StoreError::Failed`] if it cannot be read for
/// another reason.
pub(crate) async fn encode(io: &Io, rows: Vec<Row>) -> Result<Vec<(Bytes, Bytes)>, StoreError> {
    let encode = move || {
        let encoded = rows.into_iter().map(|row| Ok((row.key, row.value.try_encode()?)));
        encoded.collect::<io::Result<_>>()
    };
    let encoded = io.run(encode).await.map_err(blobs::files::failed)?;
    encoded.map_err(blobs::files::unreadable)
}
