//! Downloads functions' code, and keeps it unpacked by its digest.

use std::sync::Arc;

use anyhow::{Context, ensure};
use api_lambda::archive::ZIPPED_BYTES_MAX;
use api_lambda::runner::{CODE_PATH, Code, ReadCode};
use base64::prelude::{BASE64_STANDARD, Engine};
use parking_lot::Mutex;
use ring::digest::{SHA256, digest};
use tokio::sync::{OnceCell, Semaphore};
use tokio::task::spawn_blocking;

use crate::client::Client;
use crate::directory::Directory;
use crate::failure::Failure;
use crate::unzip::{is_fault_of_archive, unzip};

/// The limits of the cache. Evicted code stays on disk until its last process ends.
const CACHE_BYTES_MAX: u64 = 1 << 30;
const CACHE_ENTRIES_MAX: usize = 256;
/// Each download holds a zip file in memory.
const DOWNLOADS_MAX: usize = 2;

pub(crate) struct Cache {
    /// The most recently used digest comes first.
    entries: Mutex<Vec<(String, Arc<OnceCell<Unpacked>>)>>,
    downloads: Arc<Semaphore>,
}

/// A directory and its size. A rejection is cached too, so retries do not unpack a bad file again.
type Unpacked = Result<(Arc<Directory>, u64), String>;

impl Cache {
    pub(crate) fn new() -> Cache {
        Cache { entries: Mutex::default(), downloads: Arc::new(Semaphore::new(DOWNLOADS_MAX)) }
    }

    pub(crate) async fn get(
        &self,
        client: &Client,
        code: &Code,
    ) -> Result<Arc<Directory>, Failure> {
        let entry = self.entry(&code.sha256);
        let unpacked = entry.get_or_try_init(|| self.fetch(client, code)).await;
        let mut total = 0;
        self.entries.lock().retain(|(_, entry)| {
            if let Some(Ok((_, bytes))) = entry.get() {
                total += bytes;
            }
            total <= CACHE_BYTES_MAX
        });
        match unpacked.context("cannot fetch the function's code")? {
            Ok((directory, _)) => Ok(directory.clone()),
            Err(reason) => Err(Failure::Function("Runtime.InvalidZipFile", reason.clone())),
        }
    }

    fn entry(&self, sha256: &str) -> Arc<OnceCell<Unpacked>> {
        let mut entries = self.entries.lock();
        let found = entries.iter().position(|(known, _)| known == sha256);
        let entry = found.map(|index| entries.remove(index).1).unwrap_or_default();
        entries.insert(0, (sha256.to_owned(), entry.clone()));
        entries.truncate(CACHE_ENTRIES_MAX);
        entry
    }

    async fn fetch(&self, client: &Client, code: &Code) -> anyhow::Result<Unpacked> {
        ensure!(code.bytes <= ZIPPED_BYTES_MAX as u64, "the zip file is too large");
        let permit = self.downloads.clone().acquire_owned().await?;
        let mut zip = Vec::with_capacity(code.bytes as usize);
        while (zip.len() as u64) < code.bytes {
            let read = ReadCode { id: code.id.clone(), offset: zip.len() as u64 };
            let part = client.call(CODE_PATH, &read).await?;
            ensure!(!part.is_empty(), "the zip file is incomplete");
            zip.extend_from_slice(&part);
        }
        let (directory, sha256) = (client.host.workspace.directory(None)?, code.sha256.clone());
        let unpack = move || {
            let _permit = permit;
            let found = BASE64_STANDARD.encode(digest(&SHA256, &zip));
            ensure!(found == sha256, "the zip file has the SHA-256 {found}, not {sha256}");
            match unzip(&zip, &directory.0) {
                Ok(bytes) => Ok(Ok((Arc::new(directory), bytes))),
                Err(error) if is_fault_of_archive(&error) => Ok(Err(format!("{error:#}"))),
                Err(error) => Err(error),
            }
        };
        spawn_blocking(unpack).await?
    }
}
