//! The number of a log's folder, which all its files name.

use std::path::Path;

use raft_env::Env;
use raft_types::planted::{Bug, planted};

use super::write_durably;
use crate::error::WalError;
use crate::format::{HeaderError, IDENTITY_BYTES, decode_identity, encode_identity};

const IDENTITY_NAME: &str = "wal.id";

/// The folder's random number; written if the folder is new.
pub(super) fn identify(env: &Env, folder: &Path, is_new: bool) -> Result<u64, WalError> {
    let path = folder.join(IDENTITY_NAME);
    let file = env
        .disk
        .open(&path, true)
        .map_err(|error| WalError::io("open", &path, error))?;
    let bytes = file
        .len()
        .map_err(|error| WalError::io("measure", &path, error))?;
    if bytes >= IDENTITY_BYTES as u64 {
        let mut identity = [0; IDENTITY_BYTES];
        file.read_exact_at(&mut identity, 0)
            .map_err(|error| WalError::io("read", &path, error))?;
        match decode_identity(&identity) {
            // It may be in the page cache only, from a life that ended before the sync.
            Ok(log) if planted(Bug::CacheTrusted) => return Ok(log),
            Ok(log) => {
                write_durably(&*file, &path, &identity, 0)?;
                return Ok(log);
            }
            Err(HeaderError::Version(found)) => return Err(WalError::Version { path, found }),
            Err(HeaderError::Invalid) => {}
        }
    }
    // Segments are made only after the identity is durable.
    if !is_new {
        return Err(WalError::damaged(&path, 0, "it does not say which log this is"));
    }
    let log = env.random.next_u64();
    write_durably(&*file, &path, &encode_identity(log), 0)?;
    env.disk
        .sync_dir(folder)
        .map_err(|error| WalError::io("sync", folder, error))?;
    Ok(log)
}
