//! Named objects in a directory or a bucket. A write is atomic, and durable when it returns.

use std::any::Any;
use std::collections::BTreeSet;
use std::fs::DirBuilder;
use std::io;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, anyhow};
use bytes::Bytes;
use node_cluster::cluster::identity::{read, replace};
use node_object_store::{PrefixClient, PrefixConfig};
use raft::env::Env;

/// No tiered object is larger.
const OBJECT_BYTES_MAX: usize = 2 << 30;
/// The pauses between the attempts of a call to a bucket.
const PAUSES_MS: [u64; 5] = [200, 1_000, 3_000, 6_000, 10_000];

pub(super) enum Storage {
    Directory(Env, PathBuf),
    Bucket(PrefixClient),
}

impl Storage {
    pub(super) fn bucket(
        env: &Env,
        flags: &str,
        url: &str,
        region: Option<&str>,
        credentials: Option<&Path>,
    ) -> anyhow::Result<Storage> {
        let config = PrefixConfig::from_flags(flags, url, region, credentials);
        Ok(Storage::Bucket(config.map_err(anyhow::Error::msg)?.open(env)))
    }

    /// Creates subdirectories for their owner only, and locks the directory. A bucket has neither
    /// directories nor locks.
    pub(super) fn prepare(&self, names: &[&str]) -> anyhow::Result<Box<dyn Any>> {
        let Storage::Directory(env, root) = self else {
            return Ok(Box::new(()));
        };
        for path in names.iter().map(|name| root.join(name)) {
            let created = DirBuilder::new().recursive(true).mode(0o700).create(&path);
            created.with_context(|| format!("cannot create {}", path.display()))?;
        }
        let lock = env.disk.lock(&root.join("lock"));
        let lock = lock.context("cannot lock the directory; is another backup running?")?;
        Ok(lock)
    }

    pub(super) async fn put(&self, key: &str, bytes: Bytes) -> anyhow::Result<()> {
        let (parent, name) = key.rsplit_once('/').unwrap_or(("", key));
        match self {
            Storage::Bucket(prefix) => retry(key, || prefix.put(key, bytes.clone())).await,
            Storage::Directory(env, root) => {
                let name = name.to_owned();
                let write = move |env: &Env, path: &Path| replace(env, path, &name, &bytes);
                on_disk(env, root.join(parent), write).await
            }
        }
    }

    pub(super) async fn get(&self, key: &str) -> anyhow::Result<Option<Bytes>> {
        match self {
            Storage::Bucket(prefix) => retry(key, || prefix.get(key, None, OBJECT_BYTES_MAX)).await,
            Storage::Directory(env, root) => {
                Ok(on_disk(env, root.join(key), read).await?.map(Bytes::from))
            }
        }
    }

    pub(super) async fn delete(&self, key: &str) -> anyhow::Result<()> {
        match self {
            Storage::Bucket(prefix) => retry(key, || prefix.delete(key)).await,
            Storage::Directory(env, root) => {
                on_disk(env, root.join(key), |_, path| std::fs::remove_file(path)).await
            }
        }
    }

    /// The names in a subdirectory, or under a prefix.
    pub(super) async fn list(&self, parent: &str) -> anyhow::Result<BTreeSet<String>> {
        let prefix = match self {
            Storage::Bucket(prefix) => prefix.child(parent),
            Storage::Directory(env, root) => {
                let paths =
                    on_disk(env, root.join(parent), |env, path| env.disk.list(path)).await?;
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
