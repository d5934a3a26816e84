//! Errors of the write-ahead log.
//!
//! The variants separate what needs different remedies. An operator may discard damage, but a newer
//! format or a wrong key leaves the files untouched. A failed write stops the node.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use raft_env::encryption::DecryptError;
use raft_types::{GroupId, LogIndex};

use super::format::FORMAT_VERSION;

/// An error of the write-ahead log. Each operation that waits for a failed write gets a clone.
#[derive(Clone, Debug, thiserror::Error)]
pub enum WalError {
    /// Another process has locked the directory.
    #[error("the write-ahead log in {} is in use by another process", .0.display())]
    Locked(PathBuf),
    /// A file or directory could not be used while opening or reading.
    #[error("cannot {action} {}: {source}", path.display())]
    Io {
        /// The failed action.
        action: &'static str,
        /// The file or directory.
        path: PathBuf,
        /// The operating system's error.
        source: Arc<io::Error>,
    },
    /// A newer version of this program wrote the file.
    #[error("{} has format version {found}, and this build knows {FORMAT_VERSION}", path.display())]
    Version {
        /// The file.
        path: PathBuf,
        /// The version it names.
        found: u32,
    },
    /// The file is corrupt. During recovery, this means that no outline covers the damage.
    #[error("{} is damaged at offset {offset}: {reason}", path.display())]
    Damaged {
        /// The file.
        path: PathBuf,
        /// Where, in bytes from its start.
        offset: u64,
        /// What shows that the file is damaged.
        reason: String,
    },
    /// An intact record of a kind that this build does not know. The file stays unchanged, because
    /// truncating it would lose what a newer version has acknowledged.
    #[error(
        "{} has a record of kind {kind} at offset {offset}, and this build (log format \
         {FORMAT_VERSION}) does not know that kind: start the version that wrote it", path.display()
    )]
    UnknownRecord {
        /// The file.
        path: PathBuf,
        /// Where, in bytes from its start.
        offset: u64,
        /// The number of the kind.
        kind: u8,
    },
    /// An intact record that this node's data key cannot decrypt. The file stays as it is.
    #[error("{} at offset {offset}: {}", path.display(), DecryptError)]
    Decrypt {
        /// The file.
        path: PathBuf,
        /// Where, in bytes from its start.
        offset: u64,
    },
    /// The newest segments are gone, and with them votes and entries that were acknowledged.
    #[error(
        "the newest files of the write-ahead log in {} are missing: segment {prepared} was made, and \
         the newest one there is {found}", directory.display()
    )]
    Missing {
        /// The log's directory.
        directory: PathBuf,
        /// The newest segment according to the manifest.
        prepared: u64,
        /// The newest segment found; 0 if there is none.
        found: u64,
    },
    /// A write or sync failed. After a failed fdatasync the disk's contents are unknown, so the
    /// node must stop.
    #[error("the write-ahead log has failed: {0}")]
    Failed(Arc<str>),
    /// The log was closed cleanly.
    #[error("the write-ahead log is closed")]
    Closed,
    /// The handle's group was deleted from the log.
    #[error("group {0} was forgotten")]
    Forgotten(GroupId),
    /// An append that would leave a hole.
    #[error("entry {index} of group {group} leaves a gap: {expected} comes next")]
    Gap {
        /// The group.
        group: GroupId,
        /// The index of the entry.
        index: LogIndex,
        /// The index that comes next.
        expected: LogIndex,
    },
    /// A record that no segment can hold.
    #[error("a record of {bytes} bytes does not fit into a segment of the write-ahead log")]
    TooLarge {
        /// Its size.
        bytes: usize,
    },
}

impl WalError {
    /// Whether [`WalOptions::discards_damage`](super::WalOptions::discards_damage) would let the
    /// log open despite this error.
    pub fn is_damage(&self) -> bool {
        matches!(self, WalError::Damaged { .. } | WalError::Missing { .. })
    }

    pub(super) fn io(action: &'static str, path: &Path, source: io::Error) -> WalError {
        let (path, source) = (path.to_owned(), Arc::new(source));
        WalError::Io { action, path, source }
    }

    pub(super) fn damaged(path: &Path, offset: u64, reason: impl Into<String>) -> WalError {
        WalError::Damaged { path: path.to_owned(), offset, reason: reason.into() }
    }
}

impl From<WalError> for io::Error {
    fn from(error: WalError) -> io::Error {
        let kind = match &error {
            WalError::Io { source, .. } => source.kind(),
            WalError::Damaged { .. }
            | WalError::Decrypt { .. }
            | WalError::Missing { .. }
            | WalError::UnknownRecord { .. } => io::ErrorKind::InvalidData,
            _ => io::ErrorKind::Other,
        };
        io::Error::new(kind, error)
    }
}
