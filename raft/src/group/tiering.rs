//! A replica's part in tiered storage: it completes reads from the bucket, and frees its files soon
//! after an upload. The node uploads and deletes the objects.

use super::{Group, ProposeError};
use crate::env::BoxFuture;
use crate::machine::tier::RemoteRead;
use crate::types::GroupId;

/// Reads the objects of tiered storage.
pub trait Bucket: Send + Sync {
    /// Supplies all that a read needs, within seconds. Returns `false`, and logs why, if it cannot.
    fn complete<'a>(&'a self, group: GroupId, read: &'a mut RemoteRead) -> BoxFuture<'a, bool>;

    /// The bucket and prefix of this cluster's objects, if the node has tiered storage.
    fn location(&self) -> Option<String> {
        None
    }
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
        match self.deps.bucket.get() {
            Some(bucket) if bucket.complete(self.id, read).await => Ok(()),
            _ => Err(ProposeError::Bucket),
        }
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
