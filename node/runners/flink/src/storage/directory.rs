//! Storage in a local or mounted directory.
//!
//! A pod can write anything below its application's directory. So no link is followed: it could
//! make the runner remove the files of another application.

use std::ffi::{CStr, CString};
use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::PathBuf;

use anyhow::Context;
use futures::future::BoxFuture;
use rustix::fs::{AtFlags, Dir, Mode, OFlags, mkdirat, openat, unlinkat};
use rustix::io::Errno;

use super::FlinkStorage;

/// Opening a named pipe would block.
const SAFE_OPEN_FLAGS: OFlags = OFlags::NOFOLLOW.union(OFlags::NONBLOCK).union(OFlags::CLOEXEC);
const DEPTH_MAX: usize = 32;
/// The most bytes of paths in a listing.
const LIST_BYTES_MAX: usize = 64 << 20;

pub(super) struct DirectoryStorage {
    root: PathBuf,
    url: String,
}

impl DirectoryStorage {
    pub(super) fn open(path: &str) -> anyhow::Result<DirectoryStorage> {
        let root = fs::create_dir_all(path).and_then(|()| fs::canonicalize(path));
        let root = root.with_context(|| format!("cannot create {path}"))?;
        let url = format!("file://{}", root.display());
        Ok(DirectoryStorage { root, url })
    }

    /// Works on another thread, so that a slow volume delays no heartbeat.
    fn at<T: Send + 'static>(
        &self,
        path: String,
        work: fn(File, &str) -> io::Result<T>,
    ) -> BoxFuture<'_, anyhow::Result<T>> {
        let root = self.root.clone();
        let work = move || {
            let done = File::open(&root).and_then(|root| work(root, &path));
            done.with_context(|| format!("cannot use {}/{path}", root.display()))
        };
        Box::pin(async { tokio::task::spawn_blocking(work).await? })
    }
}

impl FlinkStorage for DirectoryStorage {
    fn url(&self) -> &str {
        &self.url
    }

    fn list(&self, directory: String) -> BoxFuture<'_, anyhow::Result<Vec<String>>> {
        self.at(directory, |root, directory| {
            let (mut files, mut bytes) = (Vec::new(), 0);
            walk(root, directory, &mut |_, _, path, is_directory| {
                bytes += path.len();
                if bytes > LIST_BYTES_MAX {
                    return Err(io::Error::other("it has too many files"));
                }
                files.extend(path.strip_prefix('/').filter(|_| !is_directory).map(str::to_owned));
                Ok(())
            })?;
            Ok(files)
        })
    }

    fn mark(&self, file: String) -> BoxFuture<'_, anyhow::Result<()>> {
        self.at(file, |mut parent, file| {
            let mut names = file.split('/');
            let last = names.next_back().unwrap_or_default();
            for name in names {
                match mkdirat(&parent, name, Mode::from_raw_mode(0o777)) {
                    Ok(()) | Err(Errno::EXIST) => parent = enter(&parent, name)?,
                    Err(error) => return Err(error.into()),
                }
            }
            let flags = SAFE_OPEN_FLAGS | OFlags::CREATE | OFlags::WRONLY;
            File::from(openat(&parent, last, flags, Mode::from_raw_mode(0o666))?).sync_all()?;
            parent.sync_all()
        })
    }

    fn remove(&self, directory: String) -> BoxFuture<'_, anyhow::Result<()>> {
        self.at(directory, |root, directory| {
            walk(root, directory, &mut |parent, name, _, is_directory| {
                let flags = if is_directory { AtFlags::REMOVEDIR } else { AtFlags::empty() };
                Ok(unlinkat(parent, name, flags)?)
            })
        })
    }
}

/// Takes an entry's parent, its name, its path in the walk, and whether it is a directory.
type Visit<'a> = dyn FnMut(&File, &CStr, &str, bool) -> io::Result<()> + 'a;

/// Visits a directory's content, and then the directory.
fn walk(root: File, directory: &str, visit: &mut Visit<'_>) -> io::Result<()> {
    let mut names = directory.split('/');
    let last = CString::new(names.next_back().unwrap_or_default())?;
    ignore_missing(match names.try_fold(root, |parent, name| enter(&parent, name)) {
        Ok(parent) => descend(&parent, &last, "", visit),
        Err(error) => Err(error.into()),
    })
}

fn descend(parent: &File, name: &CStr, path: &str, visit: &mut Visit<'_>) -> io::Result<()> {
    let directory = match enter(parent, name) {
        Err(Errno::NOTDIR | Errno::LOOP) => return visit(parent, name, path, false),
        entered => entered?,
    };
    if path.matches('/').count() > DEPTH_MAX {
        return Err(io::Error::other("its directories are nested too deeply"));
    }
    for entry in Dir::read_from(&directory)? {
        let entry = entry?;
        let name = entry.file_name();
        if name != c"." && name != c".." {
            let path = format!("{path}/{}", name.to_string_lossy());
            ignore_missing(descend(&directory, name, &path, visit))?;
        }
    }
    visit(parent, name, path, true)
}

fn enter(parent: &File, name: impl rustix::path::Arg) -> Result<File, Errno> {
    openat(parent, name, SAFE_OPEN_FLAGS | OFlags::DIRECTORY, Mode::empty()).map(File::from)
}

/// Flink removes old checkpoints at any time.
fn ignore_missing(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_link_does_not_lead_to_another_application() {
        let root = tempfile::tempdir().unwrap();
        let storage = DirectoryStorage::open(root.path().to_str().unwrap()).unwrap();
        for file in ["victim/runs/1/state", "evil/snapshots/1/state"] {
            storage.mark(file.into()).await.unwrap();
        }
        std::os::unix::fs::symlink("../victim/runs", root.path().join("evil/runs")).unwrap();
        assert!(storage.list("evil/runs".into()).await.unwrap().is_empty());
        storage.mark("evil/runs/1/finished".into()).await.unwrap_err();
        storage.remove("evil/runs/1".into()).await.unwrap_err();
        storage.remove("evil".into()).await.unwrap();
        storage.remove("evil/missing".into()).await.unwrap();
        assert!(!root.path().join("evil").exists());
        assert_eq!(storage.list("victim".into()).await.unwrap(), ["runs/1/state"]);
    }
}
