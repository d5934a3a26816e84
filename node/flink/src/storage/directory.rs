//! Storage in a local or mounted directory.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use anyhow::Context;
use futures::future::BoxFuture;

use super::Storage;

pub(super) struct Directory {
    root: PathBuf,
    url: String,
}

impl Directory {
    pub(super) fn open(path: &str) -> anyhow::Result<Directory> {
        let root = fs::create_dir_all(path).and_then(|()| fs::canonicalize(path));
        let root = root.with_context(|| format!("cannot create {path}"))?;
        let url = format!("file://{}", root.display());
        Ok(Directory { root, url })
    }

    /// Works on another thread, so that a slow volume delays no heartbeat.
    fn at<T: Send + 'static>(
        &self,
        path: String,
        work: fn(&Path) -> io::Result<T>,
    ) -> BoxFuture<'_, anyhow::Result<T>> {
        let path = self.root.join(path);
        let work = move || work(&path).with_context(|| format!("cannot use {}", path.display()));
        Box::pin(async { tokio::task::spawn_blocking(work).await? })
    }
}

impl Storage for Directory {
    fn url(&self) -> &str {
        &self.url
    }

    fn list(&self, directory: String) -> BoxFuture<'_, anyhow::Result<Vec<String>>> {
        self.at(directory, list)
    }

    fn mark(&self, file: String) -> BoxFuture<'_, anyhow::Result<()>> {
        self.at(file, |file| {
            let parent = file.parent().unwrap_or(file);
            fs::create_dir_all(parent)?;
            File::options().create(true).append(true).open(file)?.sync_all()?;
            File::open(parent)?.sync_all()
        })
    }

    fn remove(&self, directory: String) -> BoxFuture<'_, anyhow::Result<()>> {
        self.at(directory, |directory| match fs::remove_dir_all(directory) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
            removed => removed,
        })
    }
}

fn list(directory: &Path) -> io::Result<Vec<String>> {
    let entries = match fs::read_dir(directory) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries?,
    };
    let mut files = Vec::new();
    for entry in entries {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        match entry.file_type()?.is_dir() {
            true => files.extend(list(&entry.path())?.iter().map(|file| format!("{name}/{file}"))),
            false => files.push(name),
        }
    }
    Ok(files)
}
