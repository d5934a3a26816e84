//! Durable reads and writes of small files.

use std::io;
use std::path::Path;
use std::time::Duration;

use raft::env::{Env, is_no_space};

/// Pause between retries.
const PAUSE: Duration = Duration::from_secs(1);

/// Creates or replaces a file. The change is durable on return.
pub fn replace(env: &Env, directory: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    stage(env, directory, name, bytes)?;
    commit(env, directory, name)
}

/// Writes the next contents of a file under another name.
pub(super) fn stage(env: &Env, directory: &Path, name: &str, bytes: &[u8]) -> io::Result<()> {
    let file = env.disk.open(&directory.join(format!("{name}.new")), true)?;
    file.allocate(bytes.len() as u64)?;
    file.write_all_at(bytes, 0)?;
    file.sync_data()
}

/// Durably replaces a file with its staged contents.
pub(super) fn commit(env: &Env, directory: &Path, name: &str) -> io::Result<()> {
    env.disk.rename(&directory.join(format!("{name}.new")), &directory.join(name))?;
    env.disk.sync_dir(directory)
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

/// Retries `write` while the disk is full. A full disk must not stop the node, because consumers
/// can still free space.
///
/// # Errors
/// Any other error from `write`.
pub(crate) async fn retry_while_disk_full<T>(
    mut write: impl FnMut() -> io::Result<T>,
) -> io::Result<T> {
    let mut is_logged = false;
    loop {
        match write() {
            Err(error) if is_no_space(&error) => {
                if !std::mem::replace(&mut is_logged, true) {
                    tracing::warn!(%error, "the disk is full; waiting for space to write node.json");
                }
                tokio::time::sleep(PAUSE).await;
            }
            done => return done,
        }
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_a_full_disk_is_waited_for() {
        let mut answers = vec![
            Ok(7),
            Err(io::ErrorKind::StorageFull.into()),
            Err(io::ErrorKind::QuotaExceeded.into()),
        ];
        let written = retry_while_disk_full(|| answers.pop().expect("nobody asks again")).await;
        assert_eq!(written.expect("there was room in the end"), 7);
        let broken = retry_while_disk_full::<()>(|| Err(io::ErrorKind::Other.into())).await;
        assert_eq!(broken.expect_err("the disk is broken").kind(), io::ErrorKind::Other);
    }
}
