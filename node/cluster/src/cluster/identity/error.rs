//! Errors from loading a node's identity.

use std::io;
use std::path::PathBuf;

use raft::feature_level::LevelError;
use raft::types::NodeId;

/// The reason why the data directory cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum IdentityError {
    /// The directory cannot be read or written.
    #[error("data directory {0}: {1}")]
    Io(PathBuf, io::Error),
    /// The file is malformed or has an unsupported format.
    #[error("{0} cannot be read: {1}")]
    Malformed(PathBuf, String),
    /// The directory was written at a feature level that this binary does not support.
    #[error(transparent)]
    Level(#[from] LevelError),
    /// The directory is another node's.
    #[error("data directory {0} belongs to node {1}, not to node {2}")]
    Another(PathBuf, NodeId, NodeId),
    /// The log is lost, and with it what the node voted for and acknowledged.
    #[error(
        "{0} is lost or empty, but this node had a log there: restore it, or start the node with \
         an empty data directory and a new id (--renumber)"
    )]
    LogLost(PathBuf),
    /// The log is not this node's.
    #[error("{0} is the log of another node or of an earlier incarnation of this one")]
    LogOfAnother(PathBuf),
}
