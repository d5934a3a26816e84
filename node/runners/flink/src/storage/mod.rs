//! The storage of checkpoints and snapshots. Paths are relative to its root.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures::future::BoxFuture;
use raft::env::Env;

mod directory;
mod s3;

pub(crate) use s3::BucketFlags;

/// The files that Flink and the runners share.
pub(crate) trait FlinkStorage: Send + Sync {
    /// The URL of the root as Flink names it, without a final slash.
    fn url(&self) -> &str;

    /// Adds the options with which Flink reaches it.
    fn configure(&self, _options: &mut BTreeMap<String, String>) {}

    /// Says what to install, if a runtime cannot use it.
    fn check(&self, _runtime: &str) -> Result<(), String> {
        Ok(())
    }

    /// All files in and below a directory, relative to it. A missing directory has none.
    fn list(&self, directory: String) -> BoxFuture<'_, anyhow::Result<Vec<String>>>;

    /// Creates an empty file durably, unless it exists.
    fn mark(&self, file: String) -> BoxFuture<'_, anyhow::Result<()>>;

    /// Lets Flink restore the checkpoint or snapshot in a directory.
    fn prepare_restore(&self, _directory: String) -> BoxFuture<'_, anyhow::Result<()>> {
        Box::pin(async { Ok(()) })
    }

    /// Removes a directory with its content, if it exists.
    fn remove(&self, directory: String) -> BoxFuture<'_, anyhow::Result<()>>;
}

/// Opens the storage that `--state` names.
pub(crate) fn open(
    location: &str,
    flags: &BucketFlags,
    env: &Env,
) -> anyhow::Result<Arc<dyn FlinkStorage>> {
    if let Some(path) = location.strip_prefix("s3://") {
        return Ok(Arc::new(s3::BucketStorage::open(path, flags, env)?));
    }
    anyhow::ensure!(flags.state_endpoint.is_none(), "--state-endpoint needs a --state in S3");
    let path = location.strip_prefix("file://").unwrap_or(location);
    anyhow::ensure!(!path.contains("://"), "--state must be a directory or s3://BUCKET/PREFIX");
    Ok(Arc::new(directory::DirectoryStorage::open(path)?))
}
