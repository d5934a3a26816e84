//! A replica's part in tiered storage, which moves old blocks from local files to a bucket.
//!
//! The node uploads and deletes the objects, and implements [`TierReader`], so this crate needs no
//! client for an object store. A replica uses that trait to complete reads of tiered blocks. It
//! also checkpoints soon after an upload, because only a checkpoint frees the local files.

use super::{Group, ProposeError};
use crate::env::BoxFuture;
use crate::machine::Machine;
use crate::machine::tier::{ObjectId, ObjectRef, RemoteRead};
use crate::types::GroupId;

/// Reads the objects of tiered storage.
pub trait TierReader: Send + Sync {
    /// Fetches the bytes that `read` needs, within seconds. On failure, it logs the reason and
    /// returns [`ProposeError::Bucket`] or [`ProposeError::Damaged`].
    fn complete<'a>(
        &'a self,
        group: GroupId,
        read: &'a mut RemoteRead,
    ) -> BoxFuture<'a, Result<(), ProposeError>>;

    /// Returns the problems that this node has found.
    fn health(&self) -> TierHealth;

    /// Reads a whole object, and updates [`TierReader::health`]. Fails if the store does.
    fn check(
        &self,
        group: GroupId,
        object: ObjectRef,
    ) -> BoxFuture<'_, Result<Option<DamagedObject>, String>>;

    /// Removes an object that no reader needs from [`TierReader::health`].
    fn forget(&self, group: GroupId, object: ObjectId);

    /// The bucket and prefix of this cluster's objects, if the node has tiered storage.
    fn location(&self) -> Option<String> {
        None
    }
}

/// The problems of tiered storage that one node knows.
#[derive(Default)]
pub struct TierHealth {
    /// The last failure, until tiered storage works again.
    pub error: Option<String>,
    /// The objects that cannot be read.
    pub damaged: Vec<DamagedObject>,
}

/// An object that its group needs, but that is missing from the bucket or differs from its upload.
#[derive(Clone, Copy)]
pub struct DamagedObject {
    /// The group that needs it.
    pub group: GroupId,
    /// The group's record of the object.
    pub object: ObjectRef,
    /// Whether the bucket has nothing under its name.
    pub is_missing: bool,
}

/// The last upload that a replica has noticed.
#[derive(Default)]
pub(super) struct LastUpload {
    sequence: u64,
    /// The number of entries that a checkpoint must cover to include the upload.
    applied: u64,
}

impl Group {
    /// Completes a read from the bucket. A failure affects only this read, not the replica.
    pub(super) async fn read_remote(&self, read: &mut RemoteRead) -> Result<(), ProposeError> {
        let bucket = self.deps.bucket.get().ok_or(ProposeError::Bucket)?;
        let Err(error) = bucket.complete(self.id, read).await else {
            return Ok(());
        };
        // The object may have expired, and been deleted, since the read began.
        let needed = |machine: &Machine| machine.objects()?.get(read.next_range()?.0.id);
        Err(self.replica.read(needed).map_or(ProposeError::Bucket, |_| error))
    }

    /// Whether a checkpoint would remove blocks that are in the bucket from this replica's files.
    pub(super) fn keeps_uploaded_blocks(&self) -> bool {
        let now = self.replica.view(|state| {
            Some(LastUpload {
                sequence: state.machine.objects()?.sequence(),
                applied: state.applied?.index + 1,
            })
        });
        let mut last = self.last_upload.lock();
        if let Some(now) = now.filter(|now| now.sequence != last.sequence) {
            *last = now;
        }
        self.replica.checkpointed() < last.applied
    }
}
