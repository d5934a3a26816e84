//! Checkpoints: durable copies of the machines' states.
//!
//! # The problem
//!
//! A group's state lives in memory, and its log grows with every command. A *checkpoint* saves the
//! state at one log index. The log before that index can then be purged, and the replica can reopen
//! without its peers. A state may have millions of messages, of which few change between two
//! checkpoints. So a checkpoint must cost in proportion to the changes, not to the state.
//!
//! # The data structure
//!
//! A machine exports its state as *rows*, each a key and a value. A *delta* lists the rows that
//! were put or deleted since the previous checkpoint. The store applies a delta atomically,
//! together with an opaque *header* in which the caller records the log position.
//!
//! ```text
//!   Checkpointer    async handle; one worker thread serves all groups    checkpointer/
//!        |
//!   BlobStore       moves message bodies out of the rows                 blobs/
//!        |      \
//!        |       payloads/7/1          append-only payload file of group 7
//!        |
//!   FileStore       implements CheckpointStore, as MemoryStore does      files/
//!        |
//!   7-1.rows        [head] [put put put commit 1] [delete put commit 2] ...
//! ```
//!
//! Each group has one file of rows. A delta is appended to it, and counts only once its commit
//! record follows. A snapshot from a peer is *staged* beside the checkpoint, and replaces it
//! atomically when it is complete. The Raft log is never stored here.
//!
//! # An example
//!
//! 1. At log index 1,000, group 7 has 2,000 rows of 100 bytes. Its first checkpoint writes all of
//!    them to a temporary file. The store syncs that file, reads it back, and renames it to
//!    `7-1.rows`.
//! 2. By index 1,500, the group has deleted 300 rows and added 50. The store appends those 350
//!    records and commit 2, which holds the new row count of 1,750 and a digest of all rows. It
//!    syncs once. The group may now purge its log through index 1,500.
//! 3. If the node crashes during that append, the load ignores everything after commit 1. The
//!    replica then applies the entries from 1,001 again.
//! 4. Once the file is more than twice as large as its live rows, they are copied to `7-2.rows`.
//!    The old file is removed only after the new one is durable and verified.
//!
//! # Damage
//!
//! A damaged checkpoint is *set aside*: its file is renamed and kept, and the load reports no
//! checkpoint. The replica then rebuilds its state from its log or from a peer. A checkpoint of an
//! unsupported version is not damage, so it is rejected and left untouched.

use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;

use bytes::Bytes;

use crate::env::IoPool;
use crate::machine::{Delta, StateRow};
use crate::types::GroupId;

mod blobs;
mod checkpointer;
mod error;
mod files;
mod memory;

pub(crate) use blobs::PayloadBudget;
pub(crate) use blobs::damage::{DamageReports, PayloadLocation, RepairState, read_repaired};
pub(crate) use blobs::inspect::{DamageDiagnosis, PayloadFileContents};
pub(crate) use blobs::remains::RESPONSE_BYTES;
pub(crate) use blobs::restore::ChunkRestorer;
pub use blobs::{BlobOptions, BlobStore, LoadedCheckpoint, PayloadNumbers};
pub use checkpointer::{CheckpointStats, Checkpointer};
pub use error::CheckpointError;
pub(crate) use files::digest::row_hash;
pub use files::{FileStore, FileStoreOptions};
pub use memory::MemoryStore;

/// A group's stored state: the result of all its deltas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkpoint {
    /// The header of the last write.
    pub header: Bytes,
    /// The rows as keys and values, sorted by key.
    pub rows: Vec<(Bytes, Bytes)>,
}

/// Stores the rows of each group's checkpoint. Calls block on the disk.
pub trait CheckpointStore: Send + Sync {
    /// Loads a group's checkpoint. Returns `None` if it has none, or if it was damaged and set
    /// aside.
    ///
    /// # Errors
    /// [`CheckpointError::TooNew`], [`CheckpointError::TooOld`] and [`CheckpointError::Reading`]
    /// leave everything as it is.
    fn load(&self, group: GroupId) -> Result<Option<Checkpoint>, CheckpointError>;

    /// Like [`CheckpointStore::load`], but does not set a damaged checkpoint aside.
    fn peek(&self, group: GroupId) -> Option<Checkpoint> {
        self.load(group).ok()?
    }

    /// Reads a group's checkpoint from the disk. Returns its size, or what is wrong with it.
    fn verify(&self, _group: GroupId) -> Result<u64, String> {
        Ok(0)
    }

    /// Applies a delta and replaces the header, atomically and durably. The order within the delta
    /// is `clear`, `deletes`, `puts`.
    ///
    /// A delta without `clear` needs an existing checkpoint. Otherwise the result is
    /// [`CheckpointError::NoBase`], and the caller must write the whole state with `clear` set.
    fn write(&self, group: GroupId, header: Bytes, delta: Delta) -> Result<(), CheckpointError>;

    /// Like [`CheckpointStore::write`], but durable only after [`CheckpointStore::make_durable`].
    /// Until then no other call may touch this group.
    fn begin_write(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<(), CheckpointError> {
        self.write(group, header, delta)
    }

    /// Makes all begun writes durable together. Returns the errors of those that failed.
    fn make_durable(&self) -> BTreeMap<GroupId, CheckpointError> {
        BTreeMap::new()
    }

    /// Adds a part to a staged snapshot: first its `deletes`, then its `puts`. The first part must
    /// have `clear` set, which drops any earlier one; otherwise the result is
    /// [`CheckpointError::NotStaged`]. Nothing is durable yet, and the checkpoint stays current.
    fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError>;

    /// The staged rows, in key order.
    fn staged(&self, group: GroupId) -> Result<Vec<(Bytes, Bytes)>, CheckpointError>;

    /// Makes the staged snapshot the checkpoint, atomically and durably.
    fn commit(&self, group: GroupId, header: Bytes) -> Result<(), CheckpointError>;

    /// Removes the staged snapshot, if any.
    fn unstage(&self, group: GroupId) -> Result<(), CheckpointError>;

    /// Durably removes all checkpoints of a group that has left this node, including staged and
    /// damaged ones.
    fn forget(&self, group: GroupId) -> Result<(), CheckpointError>;

    /// The groups that have a checkpoint, in order.
    fn groups(&self) -> Result<Vec<GroupId>, CheckpointError>;

    /// Sets the loaded checkpoint aside as invalid. The previous one becomes current, if it still
    /// exists.
    fn set_aside(&self, group: GroupId, reason: &str) -> Result<(), CheckpointError>;

    /// Confirms that the loaded checkpoint is intact, so that older ones can be removed.
    fn confirm_loaded(&self, group: GroupId) -> Result<(), CheckpointError>;

    /// The damaged checkpoints that are still kept. Never waits for the disk.
    fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint>;
}

/// A damaged checkpoint. It is kept until its group has another durable state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DamagedCheckpoint {
    /// The group that the checkpoint belonged to.
    pub group: GroupId,
    /// The generation of its file.
    pub generation: u64,
    /// Its current path; empty if it has no file.
    pub path: PathBuf,
    /// A description of the damage. It is empty if the damage was found before the last start.
    pub reason: String,
}

impl DamagedCheckpoint {
    /// Describes a damaged checkpoint that was found at startup, without a reason.
    fn found(group: GroupId, generation: u64, path: PathBuf) -> DamagedCheckpoint {
        DamagedCheckpoint { group, generation, path, reason: String::new() }
    }
}

/// Encodes rows as keys and values, and reads evicted payloads from their files. It runs on an I/O
/// thread, so it never waits behind a checkpoint on the store's worker.
///
/// # Errors
/// See [`read_repaired`].
pub(crate) async fn encode_rows(
    io: &IoPool,
    rows: Vec<StateRow>,
) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
    let encode_rows = move || {
        let encoded = rows.iter().map(|row| Ok((row.key.clone(), row.value.try_encode()?)));
        encoded.collect::<io::Result<_>>()
    };
    read_repaired(io, encode_rows).await
}
