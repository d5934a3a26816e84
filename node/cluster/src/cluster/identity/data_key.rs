//! The data key of an encrypted directory, which `node.json` holds wrapped by a master key.
//!
//! A directory is encrypted from its creation or never. So an encrypted one has no old plaintext,
//! and no reader has to accept both forms.

use std::path::Path;

use raft::env::Env;
use raft::env::encryption::{Cipher, MasterKeys};
use raft::types::NodeId;

use super::contents::IdentityRecord;
use super::{IdentityError, NodeIdentity, check_level, find, load};

/// Held while a data key is created, so that two processes cannot end up with different ones.
const CREATION_LOCK: &str = "node.lock";

impl NodeIdentity {
    /// Gives a new directory an identity with a data key. An existing identity stays as it is.
    ///
    /// # Errors
    /// If the directory cannot be read or written.
    pub(crate) fn encrypt_if_new(
        env: &Env,
        directory: &Path,
        node: NodeId,
        keys: &MasterKeys,
    ) -> Result<(), IdentityError> {
        let io = |e| IdentityError::Io(directory.to_owned(), e);
        let is_new = || find(env, directory).map(|contents| contents.is_none());
        env.disk.create_dir_all(directory).map_err(io)?;
        if !is_new()? {
            return Ok(());
        }
        let _lock = env.disk.lock(&directory.join(CREATION_LOCK)).map_err(io)?;
        if !is_new()? {
            return Ok(());
        }
        // Leftovers would be plaintext, or need a data key that is lost.
        let parts = ["wal", "checkpoints", "payloads", "segments", "quarantine", "journal"];
        let mut parts = parts.into_iter().map(|part| directory.join(part));
        if let Some(part) = parts.find(|part| has_files(env, part)) {
            return Err(IdentityError::DataWithoutIdentity(part));
        }
        NodeIdentity::create(env, directory, node, Some(keys.generate())).map_err(io)?;
        Ok(())
    }

    /// Returns the directory's cipher, for `Env::cipher`. Writes nothing.
    ///
    /// # Errors
    /// If the directory is not encrypted, or needs another master key.
    pub fn unlock(env: &Env, directory: &Path, keys: &MasterKeys) -> Result<Cipher, IdentityError> {
        let contents = load(env, directory)?;
        check_level(env, directory, &contents)?;
        let Some(wrapped) = &contents.data_key else {
            return Err(IdentityError::NotEncrypted(directory.to_owned()));
        };
        keys.unlock(wrapped).map_err(|e| IdentityError::Key(directory.to_owned(), e))
    }

    /// Wraps the data key with the current master key. Call it only with the log's lock, or a
    /// running node could write the old wrapping back.
    ///
    /// # Errors
    /// If the write fails. The node must not start then: operators delete the old key once all
    /// nodes are ready.
    pub(crate) fn rotate_master_key(&mut self, keys: &MasterKeys) -> Result<(), IdentityError> {
        let directory = self.directory.clone();
        let Some(old) = self.contents.data_key.clone() else {
            return Err(IdentityError::NotEncrypted(directory));
        };
        let new = keys.rewrap(&old).map_err(|e| IdentityError::Key(directory.clone(), e))?;
        let failed = |e| IdentityError::Rotation(directory, old.master_key_id.clone(), e);
        let Some(new) = new else {
            // The previous process may have died between a rename and its sync.
            self.env.disk.sync_dir(&self.directory).map_err(failed)?;
            tracing::info!(master_key_id = old.master_key_id, "the data directory is encrypted");
            return Ok(());
        };
        let rotated = IdentityRecord { data_key: Some(new.clone()), ..self.contents.clone() };
        self.persist(rotated).map_err(failed)?;
        tracing::info!(from = old.master_key_id, to = new.master_key_id, "rotated the master key");
        Ok(())
    }
}

/// Checks that `env` encrypts if and only if the directory is encrypted.
pub(super) fn check_cipher(
    env: &Env,
    directory: &Path,
    contents: &IdentityRecord,
) -> Result<(), IdentityError> {
    let directory = directory.to_owned();
    match (&contents.data_key, env.cipher.is_enabled()) {
        (Some(key), false) => Err(IdentityError::KeyMissing(directory, key.master_key_id.clone())),
        (None, true) => Err(IdentityError::NotEncrypted(directory)),
        _ => Ok(()),
    }
}

/// Whether a directory has more than empty directories. It may be the root of a file system.
fn has_files(env: &Env, directory: &Path) -> bool {
    let is_empty = |path: &Path| env.disk.list(path).is_ok_and(|entries| entries.is_empty());
    let entries = env.disk.list(directory).unwrap_or_default();
    entries.iter().any(|entry| !entry.ends_with("lost+found") && !is_empty(entry))
}
