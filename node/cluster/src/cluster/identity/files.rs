//! Small files, durably.

use std::io;
use std::path::Path;

use raft::env::Env;

/// Puts a file in the place of another one, or of none; durable when it returns.
pub fn replace(env: &Env, folder: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    let fresh = folder.join(format!("{name}.new"));
    let file = env.disk.open(&fresh, true)?;
    file.allocate(bytes.len() as u64)?;
    file.write_all_at(bytes, 0)?;
    file.sync_data()?;
    env.disk.rename(&fresh, &folder.join(name))?;
    env.disk.sync_dir(folder)
}

/// The contents of a file, if there is one.
pub fn read(env: &Env, path: &Path) -> io::Result<Option<Vec<u8>>> {
    let file = match env.disk.open(path, false) {
        Ok(file) => file,
        Err(e) if e.kind() == io::ErrorKind::NotFound => return Ok(None),
        Err(e) => return Err(e),
    };
    let len = usize::try_from(file.len()?).map_err(io::Error::other)?;
    let mut bytes = vec![0; len];
    file.read_exact_at(&mut bytes, 0)?;
    Ok(Some(bytes))
}
