//! Reloads certificates without a restart, so that they can be renewed before they expire.
//!
//! The files are polled. A certificate and its key may not change at the same moment, so the old
//! configuration stays in use until the new files are valid together.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::RwLock;
use raft_types::Millis;

use super::CredentialsError;
use super::credentials::PemFiles;
use crate::IoPool;

/// How often the files are read. Kubernetes replaces a link to their directory, which tools that
/// watch files do not notice everywhere.
const INTERVAL: Duration = Duration::from_secs(5);

type Result<T> = std::result::Result<T, CredentialsError>;

type ConfigBuilder<T> = Box<dyn Fn(&PemFiles) -> Result<T> + Send + Sync>;

/// The configuration for new connections, and the files that it came from.
pub(super) struct ReloadableConfig<T> {
    made: RwLock<(PemFiles, Arc<T>)>,
    make: ConfigBuilder<T>,
}

impl<T: Send + Sync + 'static> ReloadableConfig<T> {
    pub(super) fn new(
        files: PemFiles,
        make: impl Fn(&PemFiles) -> Result<T> + Send + Sync + 'static,
    ) -> Result<ReloadableConfig<T>> {
        let first = Arc::new(make(&files)?);
        Ok(ReloadableConfig { made: RwLock::new((files, first)), make: Box::new(make) })
    }

    pub(super) fn get(&self) -> Arc<T> {
        self.made.read().1.clone()
    }

    /// When the certificate in use expires.
    pub(super) fn expiry(&self) -> Option<Millis> {
        self.made.read().0.expiry().ok()
    }

    /// Reloads the files whenever they change and are valid. Open connections keep the old
    /// certificate. Never returns.
    pub(super) async fn follow(
        self: Arc<Self>,
        directory: PathBuf,
        read: fn(&Path) -> Result<PemFiles>,
        io: IoPool,
    ) {
        // The same error is logged only once in a row.
        let mut rejected: Option<String> = None;
        loop {
            tokio::time::sleep(INTERVAL).await;
            let (current, from) = (self.clone(), directory.clone());
            let reloaded = io.run(move || current.reload(&from, read)).await;
            let outcome = reloaded.unwrap_or_else(|error| Err(error.to_string()));
            if let Err(reason) = &outcome
                && rejected.as_ref() != Some(reason)
            {
                tracing::error!(
                    directory = %directory.display(), reason,
                    "the new certificates cannot be used; the old ones stay in use"
                );
            }
            rejected = outcome.err();
        }
    }

    /// Checks the files once.
    pub(super) fn reload(
        &self,
        directory: &Path,
        read: fn(&Path) -> Result<PemFiles>,
    ) -> std::result::Result<(), String> {
        let files = read(directory).map_err(|error| error.to_string())?;
        if self.made.read().0 == files {
            return Ok(());
        }
        let made = (self.make)(&files).map_err(|error| error.to_string())?;
        let expiry = files.expiry().map_err(|error| error.to_string())?;
        *self.made.write() = (files, Arc::new(made));
        tracing::info!(%expiry, directory = %directory.display(), "new certificates are in use");
        Ok(())
    }
}
