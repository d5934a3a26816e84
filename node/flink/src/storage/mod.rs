//! The storage of checkpoints and snapshots. Paths are relative to its root.

use std::sync::Arc;

use futures::future::BoxFuture;

mod directory;

/// The files that Flink and the runners share.
pub(crate) trait Storage: Send + Sync {
    /// The URL of the root as Flink names it, without a final slash.
    fn url(&self) -> &str;

    /// All files in and below a directory, relative to it. A missing directory has none.
    fn list(&self, directory: String) -> BoxFuture<'_, anyhow::Result<Vec<String>>>;

    /// Creates an empty file durably, unless it exists.
    fn mark(&self, file: String) -> BoxFuture<'_, anyhow::Result<()>>;

    /// Removes a directory with its content, if it exists.
    fn remove(&self, directory: String) -> BoxFuture<'_, anyhow::Result<()>>;
}

/// Opens the storage that `--state` names.
pub(crate) fn open(location: &str) -> anyhow::Result<Arc<dyn Storage>> {
    let path = location.strip_prefix("file://").unwrap_or(location);
    anyhow::ensure!(!path.contains("://"), "--state must be a directory");
    Ok(Arc::new(directory::Directory::open(path)?))
}
