//! The layout of the storage, from which any runner learns how far a run has come.
//!
//! ```text
//! id/STORAGE_ID
//! index/APPLICATION/stored
//! APPLICATION/runs/RUN/ATTEMPT/{started, checkpointed, stop-SNAPSHOT, finished}
//! APPLICATION/runs/RUN/ATTEMPT/JOB/chk-NUMBER/_metadata
//! APPLICATION/snapshots/SNAPSHOT/ATTEMPT/savepoint-SUFFIX/_metadata
//! ```
//!
//! An attempt is one start of Flink. Its files are newer than those of all earlier attempts.
//!
//! A file `kept` beside `_metadata` marks the state of a run that ended without a finished stop.
//! It serves as a snapshot. It stays in place, because a checkpoint names its files by their URLs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use anyhow::{Context, ensure};

use crate::storage::FlinkStorage;

/// Flink writes this file last, and atomically.
const METADATA: &str = "/_metadata";
const KEPT: &str = "kept";

/// The files of one run, and the snapshots of its application.
pub(super) struct RunFiles {
    storage: Arc<dyn FlinkStorage>,
    application: String,
    number: u64,
    /// The latest attempt, once [`RunFiles::progress`] has found one.
    pub(super) attempt: u64,
}

/// How far a run had come when its processes ended.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum RunProgress {
    None,
    /// The path of the latest state that may have committed output.
    Resume(String),
    Stopped {
        snapshot: String,
        path: String,
    },
    Finished,
}

impl RunFiles {
    pub(super) fn new(storage: Arc<dyn FlinkStorage>, application: &str, number: u64) -> RunFiles {
        RunFiles { storage, application: application.to_owned(), number, attempt: 0 }
    }

    pub(super) fn url(&self, path: &str) -> String {
        format!("{}/{path}", self.storage.url())
    }

    /// The directory of the latest attempt.
    pub(super) fn directory(&self) -> String {
        format!("{}/runs/{}/{}", self.application, self.number, self.attempt)
    }

    /// The answer holds only while no process of the run is left.
    pub(super) async fn progress(&mut self) -> anyhow::Result<RunProgress> {
        let run = format!("{}/runs/{}", self.application, self.number);
        let files = self.storage.list(run.clone()).await?;
        let mut attempts = BTreeMap::<u64, Vec<&str>>::new();
        for (attempt, file) in files.iter().filter_map(|file| numbered(file)) {
            attempts.entry(attempt).or_default().push(file);
            self.attempt = self.attempt.max(attempt);
        }
        for (attempt, files) in attempts.into_iter().rev() {
            let is_finished = files.contains(&"finished");
            for file in &files {
                if let Some(id) = file.strip_prefix("stop-")
                    && let Some(path) = self.snapshot_of(id, attempt).await?
                {
                    return Ok(if is_finished {
                        RunProgress::Stopped { snapshot: id.to_owned(), path }
                    } else {
                        // The sinks may not have committed all that the snapshot holds.
                        RunProgress::Resume(path)
                    });
                }
            }
            return Ok(match files.iter().filter_map(|file| checkpoint(file)).max() {
                _ if is_finished => RunProgress::Finished,
                Some((_, path)) => RunProgress::Resume(format!("{run}/{attempt}/{path}")),
                // Flink removes its last checkpoint only when the job finishes.
                None if files.contains(&"checkpointed") => RunProgress::Finished,
                None => continue,
            });
        }
        Ok(RunProgress::None)
    }

    pub(super) async fn begin_attempt(&mut self) -> anyhow::Result<()> {
        self.storage.mark(format!("index/{}/stored", self.application)).await?;
        self.attempt = self.attempt.saturating_add(1);
        self.storage.mark(format!("{}/started", self.directory())).await
    }

    pub(super) async fn mark_checkpointed(&self) -> anyhow::Result<()> {
        self.storage.mark(format!("{}/checkpointed", self.directory())).await
    }

    pub(super) async fn mark_finished(&self) -> anyhow::Result<()> {
        self.storage.mark(format!("{}/finished", self.directory())).await
    }

    /// Unlike other snapshots, that of a stop commits output.
    pub(super) async fn mark_stop(&self, snapshot: &str) -> anyhow::Result<()> {
        self.storage.mark(format!("{}/stop-{snapshot}", self.directory())).await
    }

    /// Turns the path of [`RunProgress::Resume`] into a snapshot.
    pub(super) async fn keep(&self, path: &str) -> anyhow::Result<()> {
        self.storage.mark(format!("{path}/{KEPT}")).await
    }

    pub(super) async fn is_kept(&self, path: &str) -> anyhow::Result<bool> {
        Ok(self.storage.list(path.to_owned()).await?.iter().any(|file| file == KEPT))
    }

    /// The URL that the latest attempt writes a snapshot to.
    pub(super) fn snapshot_target(&self, id: &str) -> anyhow::Result<String> {
        Ok(self.url(&format!("{}/{}", self.snapshot_directory(id)?, self.attempt)))
    }

    /// The path of a snapshot, if the latest attempt has completed it.
    pub(super) async fn snapshot(&self, id: &str) -> anyhow::Result<Option<String>> {
        self.snapshot_of(id, self.attempt).await
    }

    async fn snapshot_of(&self, id: &str, attempt: u64) -> anyhow::Result<Option<String>> {
        let directory = format!("{}/{attempt}", self.snapshot_directory(id)?);
        let files = self.storage.list(directory.clone()).await?;
        let complete = files.iter().filter_map(|file| file.strip_suffix(METADATA)).min();
        Ok(complete.map(|name| format!("{directory}/{name}")))
    }

    fn snapshot_directory(&self, id: &str) -> anyhow::Result<String> {
        ensure!(is_id(id), "{id:?} is not the id of a snapshot");
        Ok(format!("{}/snapshots/{id}", self.application))
    }

    /// Removes the snapshot with this path, and any failed attempts at it.
    pub(super) async fn discard(&self, path: &str) -> anyhow::Result<()> {
        let runs = format!("{}/runs/", self.application);
        if let Some((run, _)) = path.strip_prefix(&runs).and_then(numbered) {
            return self.storage.remove(format!("{runs}{run}")).await;
        }
        let id = path.split('/').nth(2).unwrap_or_default();
        self.storage.remove(self.snapshot_directory(id)?).await
    }

    /// Removes earlier attempts, and earlier runs without a kept checkpoint. An attempt's
    /// checkpoints share no files with them.
    pub(super) async fn prune(&self) -> anyhow::Result<()> {
        let runs = format!("{}/runs", self.application);
        let files = self.storage.list(runs.clone()).await?;
        let markers = files.iter().filter(|file| file.rsplit('/').next() == Some(KEPT));
        let kept = BTreeSet::from_iter(markers.filter_map(|file| Some(numbered(file)?.0)));
        let old = BTreeSet::from_iter(files.iter().filter_map(|file| {
            let (run, file) = numbered(file)?;
            if run < self.number {
                return (!kept.contains(&run)).then(|| format!("{runs}/{run}"));
            }
            let (attempt, _) = numbered(file)?;
            (run == self.number && attempt < self.attempt)
                .then(|| format!("{runs}/{run}/{attempt}"))
        }));
        for directory in old {
            self.storage.remove(directory).await?;
        }
        Ok(())
    }

    pub(super) async fn remove_application(&self) -> anyhow::Result<()> {
        self.storage.remove(self.application.clone()).await?;
        self.storage.remove(format!("index/{}", self.application)).await
    }
}

/// The storage's identity, which becomes `fresh` at its first use. A path would not do: it can
/// name different disks on two machines.
pub(crate) async fn storage_id(storage: &dyn FlinkStorage, fresh: &str) -> anyhow::Result<String> {
    if storage.list("id".to_owned()).await?.is_empty() {
        storage.mark(format!("id/{fresh}")).await?;
    }
    let ids = storage.list("id".to_owned()).await?;
    ids.into_iter().filter(|id| is_id(id)).min().context("the storage has no valid id")
}

/// The ids of all applications that have files.
pub(crate) async fn applications(storage: Arc<dyn FlinkStorage>) -> anyhow::Result<Vec<String>> {
    let files = storage.list("index".to_owned()).await?;
    Ok(files.iter().filter_map(|file| file.strip_suffix("/stored")).map(str::to_owned).collect())
}

/// Whether it is safe as a part of a path.
pub(crate) fn is_id(id: &str) -> bool {
    (16..=32).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// The number and directory of the checkpoint that `file` completes.
fn checkpoint(file: &str) -> Option<(u64, &str)> {
    let directory = file.strip_suffix(METADATA)?;
    Some((directory.rsplit_once("/chk-")?.1.parse().ok()?, directory))
}

/// Splits a path whose first directory is a number.
fn numbered(path: &str) -> Option<(u64, &str)> {
    let (number, rest) = path.split_once('/')?;
    Some((number.parse().ok()?, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_run_resumes_from_the_latest_state_that_may_have_committed() {
        const ID: &str = "0123456789abcdef";
        let root = tempfile::tempdir().unwrap();
        let (path, env) = (root.path().to_str().unwrap(), raft::env::Env::real().unwrap());
        let storage = crate::storage::open(path, &Default::default(), &env).unwrap();
        let full = |path: &str| format!("a/{}", path.replace("ID", ID));
        let resume = |path| RunProgress::Resume(full(path));
        let stopped =
            RunProgress::Stopped { snapshot: ID.to_owned(), path: full("snapshots/ID/12/s") };
        for (file, expected) in [
            ("runs/1/1/j/chk-99/_metadata", RunProgress::None),
            ("runs/2/1/j/chk-9/_metadata", resume("runs/2/1/j/chk-9")),
            ("runs/2/1/j/chk-10/_metadata", resume("runs/2/1/j/chk-10")),
            ("runs/2/1/j/chk-11/._metadata.inprogress.x", resume("runs/2/1/j/chk-10")),
            ("snapshots/IDff/1/s/_metadata", resume("runs/2/1/j/chk-10")),
            ("runs/2/1/stop-ID", resume("runs/2/1/j/chk-10")),
            ("snapshots/ID/1/s/_metadata", resume("snapshots/ID/1/s")),
            ("runs/2/2/started", resume("snapshots/ID/1/s")),
            ("runs/2/10/j/chk-13/_metadata", resume("runs/2/10/j/chk-13")),
            ("runs/2/11/checkpointed", RunProgress::Finished),
            ("runs/2/12/finished", RunProgress::Finished),
            ("runs/2/12/stop-ID", RunProgress::Finished),
            ("snapshots/ID/12/s/_metadata", stopped),
        ] {
            storage.mark(full(file)).await.unwrap();
            let found = RunFiles::new(storage.clone(), "a", 2).progress().await.unwrap();
            assert_eq!(found, expected, "after {file}");
        }
    }
}
