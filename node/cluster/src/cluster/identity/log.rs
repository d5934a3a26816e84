//! The log's owner. The log's directory may lie on another disk than the node's file: it may be
//! lost alone, or be another node's.

use std::path::Path;

use super::contents::Contents;
use super::{Identity, IdentityError, read, replace};

/// In the log's directory: the incarnation of the node whose log that is.
const LOG_OWNER: &str = "owner";

impl Identity {
    /// Makes sure, before the log in `log` is opened, that it is the one this node had before;
    /// makes the directory for a node that had none. A node that lost its log could vote twice in a
    /// term.
    ///
    /// # Errors
    /// [`IdentityError::LogLost`] and [`IdentityError::LogOfAnother`]; the node must not start
    /// then.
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
        let owning = Contents {
            has_log: true,
            ..self.contents.clone()
        };
        self.become_durably(owning).map_err(io)
    }
}
