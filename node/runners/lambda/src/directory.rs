//! Temporary directories for code and for the files of processes.

use std::fs::{self, DirBuilder, File};
use std::io;
use std::os::unix::fs::{DirBuilderExt, MetadataExt, chown};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};

use raft::env::Env;

const PREFIX: &str = "millrace-runner-";
/// A file that exists once its workspace has been locked.
const MARKER: &str = "locked";
/// A function can take away the rights to its directories.
const REMOVAL: &str = r#"rm -rf "$1" || { chmod -R u+rwx "$1"; rm -rf "$1"; }"#;

/// The place for temporary files that must outlast a function that empties `/tmp`.
///
/// It is `TMPDIR`, but `/var/tmp` replaces `/tmp` if it is writable.
pub fn temporary_root() -> PathBuf {
    let given = std::env::temp_dir();
    let is_writable = rustix::fs::access("/var/tmp", rustix::fs::Access::WRITE_OK).is_ok();
    if given == Path::new("/tmp") && is_writable { "/var/tmp".into() } else { given }
}

/// A runner's directory. It is locked, so a later runner can tell whether it was abandoned.
pub struct RunnerWorkspace {
    path: PathBuf,
    next: AtomicU64,
    _lock: File,
}

/// A directory in the workspace. Dropping it removes it in the background.
pub struct WorkDirectory(pub PathBuf);

impl RunnerWorkspace {
    /// Only the runner and `group` can enter it.
    ///
    /// # Errors
    /// If it cannot be created.
    pub fn create(env: &Env, group: Option<u32>) -> io::Result<RunnerWorkspace> {
        let parent = std::path::absolute(temporary_root())?;
        for entry in fs::read_dir(&parent)?.flatten() {
            if entry.file_name().to_string_lossy().starts_with(PREFIX) {
                let _ = remove_if_abandoned(&entry.path());
            }
        }
        let path = parent.join(format!("{PREFIX}{:016x}", env.random.next_u64()));
        DirBuilder::new().mode(group.map_or(0o700, |_| 0o710)).create(&path)?;
        chown(&path, None, group)?;
        let lock = File::open(&path)?;
        lock.lock()?;
        File::create(path.join(MARKER))?;
        Ok(RunnerWorkspace { path, next: AtomicU64::new(0), _lock: lock })
    }

    /// A new directory that belongs to `owner`, or to the runner.
    ///
    /// # Errors
    /// If it cannot be created.
    pub fn directory(&self, owner: Option<u32>) -> io::Result<WorkDirectory> {
        let path = self.path.join(self.next.fetch_add(1, Ordering::Relaxed).to_string());
        fs::create_dir(&path)?;
        let directory = WorkDirectory(path);
        chown(&directory.0, owner, owner)?;
        Ok(directory)
    }
}

fn remove_if_abandoned(path: &Path) -> io::Result<()> {
    let is_own = fs::symlink_metadata(path)?.uid() == rustix::process::geteuid().as_raw();
    if is_own && path.join(MARKER).exists() && File::open(path)?.try_lock().is_ok() {
        remove(path);
    }
    Ok(())
}

/// `fs::remove_dir_all` recurses, so a function's deep directories could overflow this stack.
fn remove(path: &Path) {
    if fs::remove_dir(path).is_ok() {
        return;
    }
    let mut shell = Command::new("/bin/sh");
    shell.args(["-c", REMOVAL, "sh"]).arg(path).stdin(Stdio::null()).stderr(Stdio::null());
    // The runner's own path may have only an interpreter.
    let given = std::env::var("PATH").unwrap_or_default();
    shell.env_clear().env("PATH", format!("/usr/bin:/bin:{given}"));
    // Without a shell, no function has run.
    if shell.status().is_err_and(|error| error.kind() == io::ErrorKind::NotFound) {
        let _ = fs::remove_dir_all(path);
    }
}

impl Drop for RunnerWorkspace {
    fn drop(&mut self) {
        remove(&self.path);
    }
}

impl Drop for WorkDirectory {
    fn drop(&mut self) {
        let path = std::mem::take(&mut self.0);
        if let Ok(runtime) = tokio::runtime::Handle::try_current() {
            runtime.spawn_blocking(move || remove(&path));
        }
    }
}
