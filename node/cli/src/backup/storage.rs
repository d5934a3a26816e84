//! Named objects in a directory or a bucket. A write is atomic, and durable when it returns.

use std::collections::BTreeSet;
use std::fs::DirBuilder;
use std::io;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, anyhow};
use bytes::Bytes;
use node_cluster::cluster::identity::read;
use node_object_store::{PrefixClient, PrefixConfig};
use raft::env::Env;

/// No tiered object is larger.
const OBJECT_BYTES_MAX: usize = 2 << 30;
/// The pauses between the attempts of a call to a bucket.
const PAUSES_MS: [u64; 5] = [200, 1_000, 3_000, 6_000, 10_000];
/// The end of a temporary file's name.
pub(super) const UNFINISHED: &str = ".new";

pub(super) enum BackupStorage {
    Directory(Env, PathBuf),
    Bucket(PrefixClient),
}

impl BackupStorage {
    pub(super) fn bucket(
        env: &Env,
        flags: &str,
        url: &str,
        region: Option<&str>,
        credentials: Option<&Path>,
    ) -> anyhow::Result<BackupStorage> {
        let config = PrefixConfig::from_flags(flags, url, region, credentials);
        Ok(BackupStorage::Bucket(config.map_err(anyhow::Error::msg)?.open(env)))
    }

    /// Creates subdirectories for their owner only. A bucket needs none.
    pub(super) fn prepare(&self, names: &[&str]) -> anyhow::Result<()> {
        if let BackupStorage::Directory(_, root) = self {
            for path in names.iter().map(|name| root.join(name)) {
                let created = DirBuilder::new().recursive(true).mode(0o700).create(&path);
                created.with_context(|| format!("cannot create {}", path.display()))?;
            }
        }
        Ok(())
    }

    pub(super) async fn put(&self, key: &str, bytes: Bytes) -> anyhow::Result<()> {
        match self {
            BackupStorage::Bucket(prefix) => retry(key, || prefix.put(key, bytes.clone())).await,
            BackupStorage::Directory(env, root) => {
                on_disk(env, root.join(key), move |env, path| replace(env, path, &bytes)).await
            }
        }
    }

    pub(super) async fn get(&self, key: &str) -> anyhow::Result<Option<Bytes>> {
        match self {
            BackupStorage::Bucket(prefix) => {
                retry(key, || prefix.get(key, None, OBJECT_BYTES_MAX)).await
            }
            BackupStorage::Directory(env, root) => {
                Ok(on_disk(env, root.join(key), read).await?.map(Bytes::from))
            }
        }
    }

    pub(super) async fn delete(&self, key: &str) -> anyhow::Result<()> {
        match self {
            BackupStorage::Bucket(prefix) => retry(key, || prefix.delete(key)).await,
            BackupStorage::Directory(env, root) => {
                on_disk(env, root.join(key), |_, path| or_absent(std::fs::remove_file(path))).await
            }
        }
    }

    /// The names in a subdirectory, or under a prefix.
    pub(super) async fn list(&self, parent: &str) -> anyhow::Result<BTreeSet<String>> {
        let prefix = match self {
            BackupStorage::Bucket(prefix) => prefix.child(parent),
            BackupStorage::Directory(env, root) => {
                let paths =
                    on_disk(env, root.join(parent), |env, path| or_absent(env.disk.list(path)))
                        .await?;
                let names = paths.iter().filter_map(|path| path.file_name()?.to_str());
                return Ok(names.map(str::to_owned).collect());
            }
        };
        let mut names = BTreeSet::<String>::new();
        loop {
            let (count, after) = (names.len(), names.last().cloned().unwrap_or_default());
            let page = retry(parent, || prefix.list("", &after)).await?;
            names.extend(page.into_iter().map(|(name, _)| name));
            if names.len() == count {
                return Ok(names);
            }
        }
    }
}

/// Each write has its own temporary file, because other processes may write the same object.
fn replace(env: &Env, path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut fresh = path.as_os_str().to_owned();
    fresh.push(format!(".{:016x}{UNFINISHED}", env.random.next_u64()));
    let file = env.disk.open(Path::new(&fresh), true)?;
    file.allocate(bytes.len() as u64)?;
    file.write_all_at(bytes, 0)?;
    file.sync_data()?;
    env.disk.rename(Path::new(&fresh), path)?;
    env.disk.sync_dir(path.parent().unwrap_or(path))
}

/// A missing file or directory is no error, as in a bucket.
fn or_absent<T: Default>(result: io::Result<T>) -> io::Result<T> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(T::default()),
        result => result,
    }
}

async fn on_disk<T: Send + 'static>(
    env: &Env,
    path: PathBuf,
    call: impl FnOnce(&Env, &Path) -> io::Result<T> + Send + 'static,
) -> anyhow::Result<T> {
    let (own, name) = (env.clone(), path.display().to_string());
    env.io.run(move || call(&own, &path)).await?.context(name)
}

async fn retry<T, F: Future<Output = Result<T, String>>>(
    key: &str,
    call: impl Fn() -> F,
) -> anyhow::Result<T> {
    for pause in PAUSES_MS {
        if let Ok(answer) = call().await {
            return Ok(answer);
        }
        tokio::time::sleep(Duration::from_millis(pause)).await;
    }
    call().await.map_err(|error| anyhow!("{key}: {error}"))
}
