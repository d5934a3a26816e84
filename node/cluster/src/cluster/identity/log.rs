//! Checks that the log belongs to this node. The log may be on a different disk than the identity
//! file, so it can be lost separately or belong to another node.

use std::path::Path;

use super::contents::Contents;
use super::{Identity, IdentityError, read, replace};

/// A file in the log directory that holds the owner's incarnation.
const LOG_OWNER: &str = "owner";

impl Identity {
    /// Checks that `log` is the log that this node had before, or creates the directory for a new
    /// node. Call it before opening the log. A node that lost its log could vote twice in a term.
    ///
    /// # Errors
    /// [`IdentityError::LogLost`] and [`IdentityError::LogOfAnother`]. The node must not start
    /// after either.
    pub(crate) fn own_log(&mut self, log: &Path) -> Result<(), IdentityError> {
        let io = |e| IdentityError::Io(log.to_owned(), e);
        let own = self.contents.incarnation.as_bytes();
        match read(&self.env, &log.join(LOG_OWNER)).map_err(io)? {
            Some(owner) if owner != own => return Err(IdentityError::LogOfAnother(log.to_owned())),
            Some(_) => {}
            None if self.contents.has_log => return Err(IdentityError::LogLost(log.to_owned())),
            None => {
                self.env.disk.create_dir_all(log).map_err(io)?;
                self.env.disk.sync_dir(&self.directory).map_err(io)?;
                replace(&self.env, log, LOG_OWNER, own).map_err(io)?;
            }
        }
        if self.contents.has_log {
            return Ok(());
        }
        let owning = Contents { has_log: true, ..self.contents.clone() };
        self.become_durably(owning).map_err(io)
    }
}
