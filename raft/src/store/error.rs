//! Errors of the checkpoint store.
//!
//! Each variant tells the caller what to do: retry later, write the whole state, repair the group,
//! or stop the node. Damage is kept apart from a version mismatch and from a temporary read error,
//! because only damage justifies setting a checkpoint aside.

use std::io;
use std::path::PathBuf;

use crate::env::is_no_space;
use crate::quarantine::catch_panic;
use crate::types::GroupId;

/// An error of the checkpoint store. A damaged checkpoint is set aside and reported as missing.
#[derive(Clone, Debug, thiserror::Error)]
pub enum CheckpointError {
    /// The directory cannot be used: not writable, or in use by another process.
    #[error("cannot open the checkpoints in {}: {reason}", path.display())]
    Open {
        /// The directory.
        path: PathBuf,
        /// The cause.
        reason: String,
    },
    /// A newer version of this program wrote the checkpoint. The text names the file, the version
    /// found and the version supported. Nothing was changed.
    #[error("{0}: a newer version wrote it; run that version again. Nothing was changed")]
    TooNew(String),
    /// The checkpoint has a format that this version no longer reads. Nothing was changed.
    #[error(
        "{0}: a version that is too old wrote it; run one in between first. Nothing was changed"
    )]
    TooOld(String),
    /// A delta came for a group that has no checkpoint. Write its whole state with `clear` set.
    #[error("group {0} has no checkpoint to apply a delta to")]
    NoBase(GroupId),
    /// No snapshot is staged: none was begun, or it was removed.
    #[error("group {0} has no staged snapshot")]
    NotStaged(GroupId),
    /// The disk failed. This is never retried; the node must stop.
    #[error("the checkpoint store has failed: {0}")]
    Failed(String),
    /// The disk is full, or a row is too long. The old checkpoint is intact. The next write must
    /// include this delta, or be a whole state with `clear` set.
    #[error("there is no space for a checkpoint: {0}")]
    Full(String),
    /// A read failed. That may be temporary, and does not mean that the data is damaged.
    #[error("a checkpoint cannot be read: {0}")]
    Reading(String),
    /// A row, payload or chunk list is corrupt. The checkpoint should be set aside.
    #[error("a checkpoint is damaged: {0}")]
    Unreadable(String),
    /// The rows are intact, but payload files or their lists are lost. Nothing was changed.
    #[error("a checkpoint has lost payloads: {0}")]
    Incomplete(String),
    /// A payload is damaged, and waits for its repair. Retry later, as after
    /// [`CheckpointError::Full`].
    #[error("a damaged payload is not repaired yet: {0}")]
    Unrepaired(String),
    /// Converting between a machine and its rows panicked, with this message.
    #[error("the checkpoint worker has panicked: {0}")]
    Panicked(String),
    /// The store's worker is gone.
    #[error("the checkpoint store has stopped")]
    Stopped,
}

impl CheckpointError {
    /// Classifies a failed write.
    pub(super) fn from_write_error(what: &str, error: &io::Error) -> CheckpointError {
        let reason = format!("{what}: {error}");
        if is_no_space(error) {
            CheckpointError::Full(reason)
        } else {
            CheckpointError::Failed(reason)
        }
    }

    /// Turns a panic of `body` into an error, so that other groups' checkpoints continue.
    pub(super) fn catch_panic<T>(
        body: impl FnOnce() -> Result<T, CheckpointError>,
    ) -> Result<T, CheckpointError> {
        catch_panic(body).unwrap_or_else(|panic| Err(CheckpointError::Panicked(panic)))
    }

    /// Whether the error affects only one group, and not the store as a whole.
    pub(crate) fn affects_one_group(&self) -> bool {
        matches!(
            self,
            CheckpointError::Unreadable(_)
                | CheckpointError::Incomplete(_)
                | CheckpointError::Unrepaired(_)
                | CheckpointError::Panicked(_)
        )
    }
}
