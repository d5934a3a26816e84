//! Downloads the code and the layers of functions, and keeps them unpacked by their digests.

use std::sync::Arc;

use anyhow::{Context, ensure};
use api_lambda::archive::ZIPPED_BYTES_MAX;
use api_lambda::runner::{CODE_PATH, CodeArchive, ProcessEnvironment, ReadCode};
use base64::prelude::{BASE64_STANDARD, Engine};
use parking_lot::Mutex;
use ring::digest::{SHA256, digest};
use tokio::sync::{OnceCell, Semaphore};
use tokio::task::spawn_blocking;

use crate::client::CoordinatorClient;
use crate::directory::WorkDirectory;
use crate::failure::ProcessFailure;
use crate::unzip::{UnpackedTotals, is_fault_of_archive, overlay, unzip};

/// The limits of the cache. Evicted code stays on disk until its last process ends.
const CACHE_BYTES_MAX: u64 = 1 << 30;
const CACHE_ENTRIES_MAX: usize = 256;
/// Each download holds a zip file in memory.
const DOWNLOADS_MAX: usize = 2;

/// A function's files. They are shared by all processes with the same zip files.
pub(crate) struct FunctionFiles {
    pub(crate) task: Arc<WorkDirectory>,
    /// All of its layers, merged in their order. `None` if it has none.
    pub(crate) layers: Option<Arc<WorkDirectory>>,
}

pub(crate) struct CodeCache {
    /// The most recently used entry comes first.
    entries: Mutex<Vec<(String, Arc<OnceCell<Unpacked>>)>>,
    downloads: Arc<Semaphore>,
}

/// A directory and its size. A rejection is cached too, so retries do not unpack a bad file again.
type Unpacked = Result<(Arc<WorkDirectory>, u64), String>;

impl CodeCache {
    pub(crate) fn new() -> CodeCache {
        CodeCache { entries: Mutex::default(), downloads: Arc::new(Semaphore::new(DOWNLOADS_MAX)) }
    }

    pub(crate) async fn get(
        &self,
        client: &CoordinatorClient,
        function: &ProcessEnvironment,
    ) -> Result<FunctionFiles, ProcessFailure> {
        let task = self.merged(client, std::slice::from_ref(&function.code)).await?;
        let layers = match function.layers.as_slice() {
            [] => None,
            layers => Some(self.merged(client, layers).await?),
        };
        Ok(FunctionFiles { task, layers })
    }

    async fn merged(
        &self,
        client: &CoordinatorClient,
        files: &[CodeArchive],
    ) -> Result<Arc<WorkDirectory>, ProcessFailure> {
        let digests = Vec::from_iter(files.iter().map(|code| code.sha256.as_str()));
        let entry = self.entry(&digests.join(" "));
        let unpacked = entry.get_or_try_init(|| self.fetch(client, files)).await;
        let mut total = 0;
        self.entries.lock().retain(|(_, entry)| {
            if let Some(Ok((_, bytes))) = entry.get() {
                total += bytes;
            }
            total <= CACHE_BYTES_MAX
        });
        match unpacked.context("cannot fetch the function's code")? {
            Ok((directory, _)) => Ok(directory.clone()),
            Err(reason) => Err(ProcessFailure::Function("Runtime.InvalidZipFile", reason.clone())),
        }
    }

    fn entry(&self, digests: &str) -> Arc<OnceCell<Unpacked>> {
        let mut entries = self.entries.lock();
        let found = entries.iter().position(|(known, _)| known == digests);
        let entry = found.map(|index| entries.remove(index).1).unwrap_or_default();
        entries.insert(0, (digests.to_owned(), entry.clone()));
        entries.truncate(CACHE_ENTRIES_MAX);
        entry
    }

    async fn fetch(
        &self,
        client: &CoordinatorClient,
        files: &[CodeArchive],
    ) -> anyhow::Result<Unpacked> {
        let (merged, mut written) = (Arc::new(new_directory(client)?), UnpackedTotals::default());
        for (index, code) in files.iter().enumerate() {
            let permit = self.downloads.clone().acquire_owned().await?;
            let zip = download(client, code).await?;
            // An earlier file's links must not lead a later file anywhere, so each starts empty.
            let upper = if index > 0 { Some(new_directory(client)?) } else { None };
            let (lower, sha256) = (merged.clone(), code.sha256.clone());
            let unpack = move || -> anyhow::Result<Result<UnpackedTotals, String>> {
                let _permit = permit;
                let found = BASE64_STANDARD.encode(digest(&SHA256, &zip));
                ensure!(found == sha256, "the zip file has the SHA-256 {found}, not {sha256}");
                let written = match unzip(&zip, &upper.as_ref().unwrap_or(&*lower).0, written) {
                    Err(error) if is_fault_of_archive(&error) => {
                        return Ok(Err(format!("{error:#}")));
                    }
                    result => result?,
                };
                if let Some(upper) = &upper {
                    overlay(&upper.0, &lower.0)?;
                }
                Ok(Ok(written))
            };
            written = match spawn_blocking(unpack).await?? {
                Ok(written) => written,
                Err(reason) => return Ok(Err(reason)),
            };
        }
        Ok(Ok((merged, written.disk_bytes())))
    }
}

fn new_directory(client: &CoordinatorClient) -> std::io::Result<WorkDirectory> {
    client.host.workspace.directory(None)
}

async fn download(client: &CoordinatorClient, code: &CodeArchive) -> anyhow::Result<Vec<u8>> {
    ensure!(code.bytes <= ZIPPED_BYTES_MAX as u64, "the zip file is too large");
    let mut zip = Vec::with_capacity(code.bytes as usize);
    while (zip.len() as u64) < code.bytes {
        let read = ReadCode { id: code.id.clone(), offset: zip.len() as u64 };
        let part = client.call(CODE_PATH, &read).await?;
        ensure!(!part.is_empty(), "the zip file is incomplete");
        zip.extend_from_slice(&part);
    }
    Ok(zip)
}
