//! A replica's part in tiered storage: it completes reads from the bucket, and frees its files soon
//! after an upload. The node uploads and deletes the objects.

use super::{Group, ProposeError};
use crate::env::BoxFuture;
use crate::machine::Machine;
use crate::machine::tier::{ObjectId, ObjectRef, RemoteRead};
use crate::types::GroupId;

/// Reads the objects of tiered storage.
pub trait Bucket: Send + Sync {
    /// Supplies all that a read needs, within seconds. Otherwise it logs why, and fails with
    /// [`ProposeError::Bucket`] or [`ProposeError::Damaged`].
    fn complete<'a>(
        &'a self,
        group: GroupId,
        read: &'a mut RemoteRead,
    ) -> BoxFuture<'a, Result<(), ProposeError>>;

    /// What this node has found to be wrong.
    fn health(&self) -> TierHealth;

    /// Reads a whole object, and updates [`Bucket::health`]. Fails if the store does.
    fn check(
        &self,
        group: GroupId,
        object: ObjectRef,
    ) -> BoxFuture<'_, Result<Option<DamagedObject>, String>>;

    /// Removes an object that no reader needs from [`Bucket::health`].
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

/// An object that its group needs, and that the bucket does not have as it was uploaded.
#[derive(Clone, Copy)]
pub struct DamagedObject {
    /// The group that needs it.
    pub group: GroupId,
    /// What the group knows of it.
    pub object: ObjectRef,
    /// Whether the bucket has nothing under its name.
    pub is_missing: bool,
}

/// The last upload that a replica has noticed.
#[derive(Default)]
pub(super) struct LastUpload {
    sequence: u64,
    /// A checkpoint of this many entries includes it.
    applied: u64,
}

impl Group {
    /// A failure says nothing about the replica, which goes on.
    pub(super) async fn read_remote(&self, read: &mut RemoteRead) -> Result<(), ProposeError> {
        let bucket = self.deps.bucket.get().ok_or(ProposeError::Bucket)?;
        let Err(error) = bucket.complete(self.id, read).await else {
            return Ok(());
        };
        // The object may have expired, and been deleted, since the read began.
        let needed = |machine: &Machine| machine.objects()?.get(read.needs()?.0.id);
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
