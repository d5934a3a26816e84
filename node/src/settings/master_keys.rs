//! `--master-key-file`, for `server` and `dev`.

use std::path::Path;

use node_core::config::errors::ConfigErrors;
use raft::env::encryption::MasterKeys;

/// Reads the key file, if one was given. The error omits the path, because a common mistake is to
/// pass the key itself.
pub(crate) fn master_keys(file: Option<&Path>, wrong: &mut ConfigErrors) -> Option<MasterKeys> {
    let keys = MasterKeys::read(file?);
    keys.map_err(|error| wrong.add(format!("--master-key-file cannot be used: {error}"))).ok()
}
