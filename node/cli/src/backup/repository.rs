//! The backups at one location.
//!
//! ```text
//! millrace.json   the format, and the wrapped data key if the rest is encrypted
//! data/SHA256     rows, payloads and tiered objects, which backups share
//! backups/TIME    a manifest and its SHA-256; it is written last, and makes a backup exist
//! progress        what the last run has copied, for the next one to reuse
//! ```

use std::any::Any;
use std::collections::BTreeSet;

use anyhow::{Context as _, bail, ensure};
use bytes::Bytes;
use node_cluster::admin::backup::pb::{Manifest, SavedGroup};
use prost::Message;
use raft::env::Env;
use raft::env::encryption::{Cipher, Context, MasterKeys, Purpose, WrappedKey};
use raft::peers::pb::{SnapshotChunk, SnapshotRow};
use ring::digest::{SHA256, SHA256_OUTPUT_LEN, digest};
use serde::{Deserialize, Serialize};

use super::Shared;
use super::storage::Storage;

/// Raise it with each change to the format of a backup or of its rows.
const FORMAT: u32 = 2;
const SETTINGS: &str = "millrace.json";
pub(super) const PROGRESS: &str = "progress";
/// The size of an object with rows. A node puts payloads into files only if it gets enough at once.
const BATCH_BYTES: usize = 8 << 20;

const OF_DATA: Context = Context(Purpose::Backup, [0; 4]);
const OF_MANIFEST: Context = Context(Purpose::Backup, [1; 4]);

#[derive(Serialize, Deserialize)]
struct Settings {
    format: u32,
    key: Option<WrappedKey>,
}

/// The field that the settings of every format have.
#[derive(Deserialize)]
struct Format {
    format: u32,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Access {
    Read,
    Write,
}

pub(super) struct Repository {
    storage: Storage,
    cipher: Cipher,
    /// Groups may have equal objects, which must not be written at the same time.
    writing: tokio::sync::Mutex<()>,
    _lock: Option<Box<dyn Any>>,
}

impl Repository {
    /// A writer creates it if needed, and wraps its data key with the newest key of the key file.
    pub(super) async fn open(env: &Env, flags: &Shared, access: Access) -> anyhow::Result<Self> {
        let (location, writes) = (&flags.location, access == Access::Write);
        let (region, file) = (&flags.backup_region, &flags.backup_credentials_file);
        let storage = match location.contains("://") {
            true => Storage::bucket(env, "backup", location, region.as_deref(), file.as_deref())?,
            false => Storage::Directory(env.clone(), location.into()),
        };
        let keys = flags.key_file.as_deref().map(MasterKeys::read).transpose();
        let keys = keys.context("--key-file cannot be used")?;
        // This comes first, because locking writes to the directory.
        if let Some(bytes) = storage.get(SETTINGS).await? {
            let Format { format } = serde_json::from_slice(&bytes).context(SETTINGS)?;
            ensure!(
                format == FORMAT,
                "{location} has backups of format {format}, and this version of Millrace reads only \
                 format {FORMAT}: use the version that wrote them, or another location; nothing \
                 was changed"
            );
        }
        let lock = writes.then(|| storage.prepare(&["data", "backups"])).transpose()?;
        let found = storage.get(SETTINGS).await?;
        let mut settings = match &found {
            Some(bytes) => serde_json::from_slice(bytes).context(SETTINGS)?,
            None => {
                ensure!(writes, "{location} has no backups");
                let is_empty = storage.list("data").await?.is_empty();
                ensure!(is_empty, "{location} has data, but no {SETTINGS}");
                Settings { format: FORMAT, key: keys.as_ref().map(MasterKeys::generate) }
            }
        };
        let cipher = match (&keys, &mut settings.key) {
            (None, None) => Cipher::default(),
            (None, Some(_)) => bail!("{location} is encrypted; pass --key-file"),
            (Some(_), None) => bail!("{location} is not encrypted, so --key-file cannot be used"),
            (Some(keys), Some(key)) => {
                if let Some(newer) = keys.rewrap(key).context("--key-file does not fit")? {
                    *key = newer;
                }
                keys.unlock(key)?
            }
        };
        let settings = Bytes::from(serde_json::to_vec_pretty(&settings)?);
        if writes && found.as_ref() != Some(&settings) {
            storage.put(SETTINGS, settings).await?;
        }
        Ok(Repository { storage, cipher, writing: Default::default(), _lock: lock })
    }

    /// Stores an object, and returns its digest.
    pub(super) async fn put(&self, mut bytes: Vec<u8>) -> anyhow::Result<String> {
        self.cipher.encrypt(OF_DATA, &mut bytes, 0);
        let name = sha256(&bytes);
        let _alone = self.writing.lock().await;
        self.storage.put(&format!("data/{name}"), bytes.into()).await?;
        Ok(name)
    }

    pub(super) async fn get(&self, name: &str) -> anyhow::Result<Bytes> {
        let bytes = self.storage.get(&format!("data/{name}")).await?;
        let bytes = bytes.with_context(|| format!("data/{name} is missing"))?;
        ensure!(sha256(&bytes) == name, "data/{name} is damaged: its digest differs");
        self.decrypt(OF_DATA, bytes.into())
    }

    /// Stores rows in as many objects as they need.
    pub(super) async fn put_rows(
        &self,
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
    ) -> anyhow::Result<Vec<String>> {
        let (mut names, mut batch) = (Vec::new(), Batch::default());
        let mut rows = rows.into_iter().peekable();
        while let Some((key, value)) = rows.next() {
            batch.push(key, value);
            if batch.is_full() || rows.peek().is_none() {
                names.push(self.put(batch.take().encode_to_vec()).await?);
            }
        }
        Ok(names)
    }

    pub(super) async fn rows(&self, name: &str) -> anyhow::Result<Vec<(Bytes, Bytes)>> {
        let rows = SnapshotChunk::decode(self.get(name).await?)?.rows.into_iter();
        Ok(rows.map(|row| (row.key, row.value.unwrap_or_default())).collect())
    }

    /// The digests of all objects.
    pub(super) async fn objects(&self) -> anyhow::Result<BTreeSet<String>> {
        self.storage.list("data").await
    }

    /// The names of all backups, oldest first.
    pub(super) async fn names(&self) -> anyhow::Result<Vec<String>> {
        let all = self.storage.list("backups").await?.into_iter();
        Ok(all.filter(|name| name.ends_with('Z')).collect())
    }

    pub(super) async fn put_manifest(&self, key: &str, mut encoded: Vec<u8>) -> anyhow::Result<()> {
        self.cipher.encrypt(OF_MANIFEST, &mut encoded, 0);
        encoded.extend_from_slice(digest(&SHA256, &encoded).as_ref());
        let _alone = self.writing.lock().await;
        self.storage.put(key, encoded.into()).await
    }

    pub(super) async fn manifest(&self, key: &str) -> anyhow::Result<Manifest> {
        let bytes = self.storage.get(key).await?;
        let mut bytes = Vec::from(bytes.with_context(|| format!("{key} is missing"))?);
        let sum = bytes.split_off(bytes.len().saturating_sub(SHA256_OUTPUT_LEN));
        ensure!(digest(&SHA256, &bytes).as_ref() == sum, "{key} is damaged: its digest differs");
        Ok(Manifest::decode(self.decrypt(OF_MANIFEST, bytes)?)?)
    }

    /// Keeps the backup `newest` and `keep - 1` others of its cluster and selection. Then deletes
    /// the objects among `candidates` that no backup needs. If a manifest is unreadable, all stays.
    pub(super) async fn prune(
        &self,
        newest: &str,
        keep: usize,
        mut candidates: BTreeSet<String>,
    ) -> anyhow::Result<()> {
        let own = self.manifest(&manifest_key(newest)).await?;
        let (mut count, mut old) = (1, Vec::new());
        for name in self.names().await?.iter().rev() {
            let other = self.manifest(&manifest_key(name)).await?;
            let counts = name != newest && other.cluster == own.cluster && other.only == own.only;
            count += usize::from(counts);
            if counts && count > keep {
                old.push(manifest_key(name));
                continue;
            }
            for needed in objects_of(&other) {
                candidates.remove(needed);
            }
        }
        for key in old {
            self.storage.delete(&key).await?;
        }
        for name in candidates.intersection(&self.objects().await?) {
            self.storage.delete(&format!("data/{name}")).await?;
        }
        Ok(())
    }

    fn decrypt(&self, context: Context, mut bytes: Vec<u8>) -> anyhow::Result<Bytes> {
        let length = self.cipher.decrypt(context, &mut bytes)?.len();
        bytes.truncate(length);
        Ok(bytes.into())
    }
}

pub(super) fn manifest_key(name: &str) -> String {
    format!("backups/{name}")
}

/// The digests of all objects of a backup.
pub(super) fn objects_of(manifest: &Manifest) -> impl Iterator<Item = &String> {
    let of_groups = manifest.groups.values().flat_map(objects_of_group);
    manifest.resources.iter().chain(of_groups)
}

pub(super) fn objects_of_group(group: &SavedGroup) -> impl Iterator<Item = &String> {
    let packs = group.packs.iter().map(|pack| &pack.digest);
    packs.chain(&group.rows).chain(group.tiered.values())
}

fn sha256(bytes: &[u8]) -> String {
    let sum = digest(&SHA256, bytes);
    sum.as_ref().iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Rows for one object, or for one call to a node.
#[derive(Default)]
pub(super) struct Batch {
    chunk: SnapshotChunk,
    bytes: usize,
}

impl Batch {
    pub(super) fn push(&mut self, key: Bytes, value: Bytes) {
        self.bytes += key.len() + value.len();
        self.chunk.rows.push(SnapshotRow { key, value: Some(value), omitted: false });
    }

    pub(super) fn is_full(&self) -> bool {
        self.bytes >= BATCH_BYTES
    }

    pub(super) fn take(&mut self) -> SnapshotChunk {
        std::mem::take(self).chunk
    }
}
