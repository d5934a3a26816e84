//! Checks that the log belongs to this node. The log may be on a different disk than the identity
//! file, so it can be lost separately or belong to another node.

use std::path::Path;

use raft::env::is_no_space;

use super::contents::IdentityRecord;
use super::copies::{MirroredContents, MirroredFile};
use super::{FILE, IdentityError, NodeIdentity};

/// A file in the log directory that holds the owner's incarnation.
const LOG_OWNER: &str = "owner";

impl NodeIdentity {
    /// Checks that `log` is the log that this node had before, or creates the directory for a new
    /// node. Call it before opening the log. A node that lost its log could vote twice in a term.
    ///
    /// # Errors
    /// If the log is lost, or is not known to be this node's. The node must not start then.
    pub(crate) fn claim_log(&mut self, log: &Path) -> Result<(), IdentityError> {
        let io = |e| IdentityError::Io(log.to_owned(), e);
        let own = serde_json::json!({ "incarnation": self.contents.incarnation }).to_string();
        let owner = MirroredFile::new(&self.env, log, LOG_OWNER);
        match owner.read().map_err(io)? {
            MirroredContents::Good(json) if json == own.as_bytes() => {}
            MirroredContents::Good(_) => return Err(IdentityError::LogOfAnother(log.to_owned())),
            MirroredContents::Damaged(_) => {
                return Err(IdentityError::Damaged(log.join(LOG_OWNER)));
            }
            MirroredContents::Absent if self.contents.has_log => {
                return Err(IdentityError::LogLost(log.to_owned()));
            }
            MirroredContents::Absent => {
                self.env.disk.create_dir_all(log).map_err(io)?;
                self.env.disk.sync_dir(&self.directory).map_err(io)?;
                owner.write(own.as_bytes()).map_err(io)?;
            }
        }
        if self.contents.has_log {
            return Ok(());
        }
        let owning = IdentityRecord { has_log: true, ..self.contents.clone() };
        self.persist(owning).map_err(io)
    }

    /// Restores the identity file and the owner file of `log` from their other copies, where
    /// needed. Call it only with the log's lock, or it could undo a running node's write.
    ///
    /// # Errors
    /// If the disk fails. A full disk only postpones the repair until the next start.
    pub(crate) fn repair_copies(&self, log: &Path) -> Result<(), IdentityError> {
        for (directory, name) in [(self.directory.as_path(), FILE), (log, LOG_OWNER)] {
            match MirroredFile::new(&self.env, directory, name).repair() {
                Ok(()) => {}
                Err(error) if is_no_space(&error) => {
                    tracing::warn!(%error, file = name, "cannot restore a file from its other copy");
                }
                Err(error) => return Err(IdentityError::Io(directory.to_owned(), error)),
            }
        }
        Ok(())
    }
}
