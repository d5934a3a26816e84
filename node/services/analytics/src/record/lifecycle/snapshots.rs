//! An application's snapshots. The record has their paths, and the runner has their files.

use api_analytics::errors::{ensure, in_use, not_found};
use api_analytics::runner::{RunGoal, RunReport};
use api_analytics::{SnapshotStatus, specs};
use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use super::operations::shorten;
use super::{ApplicationLifecycle, NextRun, Status};
use crate::Result;
use crate::record::ApplicationRecord;

/// The most snapshots that callers have named.
pub(super) const NAMED_MAX: usize = 100;
/// The most snapshots of stops and updates. Older ones are deleted.
pub(super) const AUTOMATIC_MAX: usize = 10;
/// The files of further deleted snapshots stay until the application is deleted.
const DISCARDS_MAX: usize = NAMED_MAX + AUTOMATIC_MAX;
const PATH_BYTES_MAX: usize = 256;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct ApplicationSnapshot {
    pub(crate) number: u64,
    pub(crate) name: String,
    pub(crate) version: u64,
    pub(crate) runtime: String,
    /// In whole seconds, because Terraform drops the fraction before it deletes.
    pub(crate) created_ms: u64,
    is_automatic: bool,
    has_ended: bool,
    pub(super) path: Option<String>,
}

impl ApplicationSnapshot {
    pub(crate) fn status(&self) -> SnapshotStatus {
        match (self.has_ended, &self.path) {
            (false, _) => SnapshotStatus::Creating,
            (true, Some(_)) => SnapshotStatus::Ready,
            (true, None) => SnapshotStatus::Failed,
        }
    }

    fn id(&self) -> String {
        format!("{:016x}{:016x}", self.created_ms, self.number)
    }
}

impl ApplicationRecord {
    pub(crate) fn create_snapshot(&mut self, name: &str, now_ms: u64) -> Result<()> {
        let lifecycle = &self.lifecycle;
        if lifecycle.status != Status::Running {
            let message =
                format!("A snapshot needs the status RUNNING, not {}.", lifecycle.status());
            return Err(ApiError::new(&specs::INVALID_REQUEST, message));
        }
        if lifecycle.snapshot(name).is_ok() {
            return Err(in_use(format!("Snapshot {name} already exists.")));
        }
        if lifecycle.snapshots.iter().filter(|one| !one.is_automatic).count() >= NAMED_MAX {
            let message = format!("An application has at most {NAMED_MAX} named snapshots.");
            return Err(ApiError::new(&specs::LIMIT_EXCEEDED, message));
        }
        let snapshot = self.new_snapshot(name, now_ms);
        self.lifecycle.snapshots.push(snapshot);
        Ok(())
    }

    /// Asks the run to end, with a snapshot if the current version has them enabled.
    pub(super) fn end_run(&mut self, reason: &str, now_ms: u64) {
        if !self.current().snapshots_enabled {
            return self.lifecycle.set_goal(RunGoal::Cancel);
        }
        let id = self.add_automatic_snapshot(reason, None, now_ms);
        self.lifecycle.set_goal(RunGoal::Stop(id));
    }

    /// Lists the checkpoint that a force stop has kept, so that the next start repeats no output.
    pub(super) fn note_kept_checkpoint(&mut self, report: &RunReport, now_ms: u64) {
        if let Some(path) = report.kept.clone().filter(|path| path.len() <= PATH_BYTES_MAX) {
            self.add_automatic_snapshot("FORCESTOP", Some(path), now_ms);
        }
    }

    /// Returns its id. Without a path, it has yet to be taken.
    fn add_automatic_snapshot(
        &mut self,
        reason: &str,
        path: Option<String>,
        now_ms: u64,
    ) -> String {
        let mut snapshot =
            self.new_snapshot(&format!("{reason}-{}-{now_ms}", self.key.name), now_ms);
        (snapshot.is_automatic, snapshot.has_ended, snapshot.path) = (true, path.is_some(), path);
        let (id, lifecycle) = (snapshot.id(), &mut self.lifecycle);
        let automatic = lifecycle.snapshots.iter().filter(|one| one.is_automatic);
        // Failed ones go first, so that a series of failures cannot displace the last good state.
        if automatic.clone().count() >= AUTOMATIC_MAX
            && let Some(oldest) = automatic.min_by_key(|one| one.path.is_some())
        {
            lifecycle.remove_snapshot(oldest.number);
        }
        lifecycle.snapshots.push(snapshot);
        id
    }

    fn new_snapshot(&mut self, name: &str, now_ms: u64) -> ApplicationSnapshot {
        self.lifecycle.counter += 1;
        let version = self.running_version();
        ApplicationSnapshot {
            number: self.lifecycle.counter,
            name: name.to_owned(),
            version: version.id,
            runtime: version.runtime.clone(),
            created_ms: now_ms / 1_000 * 1_000,
            is_automatic: false,
            has_ended: false,
            path: None,
        }
    }
}

impl ApplicationLifecycle {
    pub(crate) fn snapshot(&self, name: &str) -> Result<&ApplicationSnapshot> {
        let found = self.snapshots.iter().find(|snapshot| snapshot.name == name);
        found.ok_or_else(|| not_found(format!("Snapshot {name} does not exist.")))
    }

    pub(crate) fn delete_snapshot(&mut self, name: &str, created_ms: u64) -> Result<()> {
        let snapshot = self.snapshot(name)?;
        ensure(snapshot.created_ms == created_ms, "The SnapshotCreationTimestamp does not match.")?;
        if !snapshot.has_ended {
            return Err(in_use(format!("Snapshot {name} is still being created.")));
        }
        self.remove_snapshot(snapshot.number);
        Ok(())
    }

    fn remove_snapshot(&mut self, number: u64) {
        let removed = self.snapshots.extract_if(.., |snapshot| snapshot.number == number);
        self.discard.extend(removed.filter_map(|snapshot| snapshot.path));
        self.discard.truncate(DISCARDS_MAX);
    }

    /// The path of the newest snapshot that succeeded.
    pub(super) fn latest_snapshot(&self) -> Option<String> {
        self.snapshots.iter().rev().find_map(|snapshot| snapshot.path.clone())
    }

    pub(super) fn snapshots_to_take(&self) -> Vec<String> {
        let wanted = self.snapshots.iter().filter(|one| !one.has_ended && !one.is_automatic);
        wanted.map(ApplicationSnapshot::id).collect()
    }

    /// A deleted snapshot keeps its files while a run may still restore them.
    pub(super) fn files_to_discard(&self) -> Vec<String> {
        let next = match &self.next {
            Some(NextRun::From(path)) => path.as_ref(),
            _ => None,
        };
        let active = self.run.as_ref().and_then(|run| run.restore.as_ref());
        let in_use = [active, next, self.fallback.as_ref()];
        self.discard.iter().filter(|path| !in_use.contains(&Some(path))).cloned().collect()
    }

    pub(super) fn note_snapshots(&mut self, report: &RunReport) {
        self.discard.retain(|path| !report.discarded.contains(path));
        for snapshot in self.snapshots.iter_mut().filter(|one| !one.has_ended) {
            if let Some(result) = result_of(report, &snapshot.id()) {
                (snapshot.has_ended, snapshot.path) = (true, result.ok());
            }
        }
    }

    pub(super) fn fail_pending_snapshots(&mut self) {
        for snapshot in &mut self.snapshots {
            snapshot.has_ended = true;
        }
    }
}

/// A snapshot's path or the cause of its failure, if it has ended.
pub(super) fn result_of(
    report: &RunReport,
    id: &str,
) -> Option<std::result::Result<String, String>> {
    Some(match report.snapshots.get(id)? {
        Ok(path) if path.len() <= PATH_BYTES_MAX => Ok(path.clone()),
        Ok(_) => Err(format!("The snapshot's path exceeds {PATH_BYTES_MAX} bytes.")),
        Err(cause) => Err(format!("The snapshot failed: {}", shorten(cause))),
    })
}
