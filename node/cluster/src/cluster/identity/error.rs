//! Errors from loading a node's identity.

use std::io;
use std::path::PathBuf;

use raft::env::encryption::KeyError;
use raft::feature_level::LevelError;
use raft::types::NodeId;

use super::contents::FORMAT;

/// The reason why the data directory cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum IdentityError {
    /// The directory cannot be read or written.
    #[error("data directory {0}: {1}")]
    Io(PathBuf, io::Error),
    /// The file is malformed.
    #[error("{0} cannot be read: {1}")]
    Malformed(PathBuf, String),
    /// Neither copy of the file has a valid checksum.
    #[error(
        "{0} and {0}.copy are both damaged or missing: restore one of them, or start the node \
         with an empty data directory and a new id (--renumber)"
    )]
    Damaged(PathBuf),
    /// Another build wrote the directory, in a format that this one cannot read.
    #[error(
        "{0} has format {1}, and this version of Millrace reads only format {FORMAT}: run the \
         version that wrote it, or start with an empty data directory. Nothing was changed"
    )]
    Format(PathBuf, u32),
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
    /// The directory is encrypted with the master key of this id, and no key was given.
    #[error(
        "data directory {0} is encrypted with master key {1}: pass that key with \
         --master-key-file. Nothing was changed"
    )]
    KeyMissing(PathBuf, String),
    /// The given master keys do not unlock the directory.
    #[error("data directory {0}: {1}. Nothing was changed")]
    Key(PathBuf, KeyError),
    /// A master key was given for a directory that was created without one.
    #[error(
        "data directory {0} is not encrypted, and only an empty one can get a master key: start \
         without --master-key-file, or replace the node as deploy/docs/encryption.md describes. \
         Nothing was changed"
    )]
    NotEncrypted(PathBuf),
    /// A master key was given for a directory with data but no identity file.
    #[error(
        "{0} has data, but node.json, which holds the data key, is missing: restore it, or start \
         the node with an empty data directory"
    )]
    DataWithoutIdentity(PathBuf),
    /// The rewrapped data key could not be made durable.
    #[error("data directory {0}: cannot save the data key, so keep master key {1}: {2}")]
    Rotation(PathBuf, String, io::Error),
}
