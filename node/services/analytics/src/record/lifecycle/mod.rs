//! The state of an application, as a pure function of calls and of its runner's reports.
//!
//! The state is part of the application's record, so the names of its fields are on disk.

use api_analytics::runner::{RunGoal, RunSettings, RunnerAssignment};
use api_analytics::*;
use serde::{Deserialize, Serialize};

use crate::record::ApplicationRecord;

mod commands;
mod operations;
mod reports;
mod snapshots;
#[cfg(test)]
mod tests;

pub(crate) use commands::updated;
pub(crate) use operations::{ApplicationOperation, shorten};
pub(crate) use snapshots::ApplicationSnapshot;

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct ApplicationLifecycle {
    status: Status,
    /// The last number of an operation or a snapshot.
    counter: u64,
    /// The number of the latest run.
    runs: u64,
    /// It stays until a runner reports its end, even after a force stop has given up waiting.
    run: Option<ActiveRun>,
    /// It begins when `run` has ended.
    next: Option<NextRun>,
    /// During an update, the path of the state that the old version ended with.
    fallback: Option<String>,
    /// The last two versions that ran, the newer first.
    proven: [Option<u64>; 2],
    /// What a caller last asked to restore. It is only shown.
    restore: Restore,
    allow_non_restored_state: bool,
    /// Oldest first. Only the last one can be in progress.
    pub(crate) operations: Vec<ApplicationOperation>,
    /// Oldest first.
    pub(crate) snapshots: Vec<ApplicationSnapshot>,
    /// The paths of deleted snapshots that still have files.
    discard: Vec<String>,
    /// The storage of the last runner.
    pub(crate) storage: Option<String>,
    pub(crate) lease: Option<RunnerLease>,
}

#[derive(Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
enum Status {
    #[default]
    Ready,
    Starting,
    Running,
    Stopping,
    ForceStopping,
    Updating,
    RollingBack,
    Deleting,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct ActiveRun {
    version: u64,
    started_ms: u64,
    restore: Option<String>,
    allow_non_restored_state: bool,
    goal: RunGoal,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
enum NextRun {
    /// The current version starts with the state that the run before ends with.
    Continue,
    /// It starts from the snapshot at this path, or without state.
    From(Option<String>),
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
enum Restore {
    #[default]
    Latest,
    Skip,
    Named(String),
}

/// A runner's right to act on an application. [`crate::runners`] has the rules.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct RunnerLease {
    pub(crate) runner: String,
    /// The term of the catalog's leader that granted it.
    pub(crate) term: u64,
    /// Identifies an unbroken series of heartbeats at that leader.
    pub(crate) session: u64,
}

impl ApplicationLifecycle {
    pub(crate) fn status(&self) -> ApplicationStatus {
        match self.status {
            Status::Ready => ApplicationStatus::Ready,
            Status::Starting => ApplicationStatus::Starting,
            Status::Running => ApplicationStatus::Running,
            Status::Stopping => ApplicationStatus::Stopping,
            Status::ForceStopping => ApplicationStatus::ForceStopping,
            Status::Updating => ApplicationStatus::Updating,
            Status::RollingBack => ApplicationStatus::RollingBack,
            Status::Deleting => ApplicationStatus::Deleting,
        }
    }

    /// The versions that must be kept with their code.
    pub(crate) fn versions(&self) -> Vec<u64> {
        let running = self.run.as_ref().map(|run| run.version);
        self.proven.into_iter().chain([running]).flatten().collect()
    }

    /// `None` before the first start.
    pub(crate) fn run_configuration(&self) -> Option<RunConfigurationDescription> {
        let (application_restore_type, snapshot_name) = match self.restore.clone() {
            Restore::Latest => (ApplicationRestoreType::RestoreFromLatestSnapshot, None),
            Restore::Skip => (ApplicationRestoreType::SkipRestoreFromSnapshot, None),
            Restore::Named(name) => (ApplicationRestoreType::RestoreFromCustomSnapshot, Some(name)),
        };
        let restore = ApplicationRestoreConfiguration {
            application_restore_type,
            snapshot_name,
            snapshot_arn: None,
        };
        (self.runs > 0).then_some(RunConfigurationDescription {
            application_restore_configuration_description: Some(restore),
            flink_run_configuration_description: Some(FlinkRunConfiguration {
                allow_non_restored_state: Some(self.allow_non_restored_state),
            }),
        })
    }

    /// Whether a runner has anything to do.
    pub(crate) fn needs_runner(&self) -> bool {
        self.status != Status::Ready || self.run.is_some() || !self.discard.is_empty()
    }

    /// Whether its runner must be able to start Flink, rather than only clean up.
    pub(crate) fn needs_flink(&self) -> bool {
        self.next.is_some() || matches!(self.goal(), Some(RunGoal::Run | RunGoal::Stop(_)))
    }

    /// The storage that its next runner must have.
    pub(crate) fn required_storage(&self) -> Option<&String> {
        let has_state = self.needs_runner() || self.latest_snapshot().is_some();
        self.storage.as_ref().filter(|_| has_state)
    }

    fn goal(&self) -> Option<&RunGoal> {
        self.run.as_ref().map(|run| &run.goal)
    }

    fn set_goal(&mut self, goal: RunGoal) {
        if let Some(run) = &mut self.run {
            run.goal = goal;
        }
    }

    /// Leaves a transient status.
    fn settle(&mut self, status: Status) {
        (self.status, self.next, self.fallback) = (status, None, None);
    }
}

impl ApplicationRecord {
    /// The version of the active run, or else the current one.
    pub(crate) fn running_version(&self) -> &crate::record::ApplicationVersion {
        let running = self.lifecycle.run.as_ref().and_then(|run| self.versions.get(&run.version));
        running.map_or(self.current(), AsRef::as_ref)
    }

    /// What its runner should do. It has no credentials yet.
    pub(crate) fn assignment(&self) -> RunnerAssignment {
        let lifecycle = &self.lifecycle;
        let active = lifecycle.run.as_ref();
        let goal = match lifecycle.status {
            Status::Deleting => RunGoal::Delete,
            _ => active.map_or(RunGoal::Cancel, |run| run.goal.clone()),
        };
        RunnerAssignment {
            application: self.identity(),
            run: RunSettings {
                number: lifecycle.runs,
                started_ms: active.map_or(0, |run| run.started_ms),
                restore: active.and_then(|run| run.restore.clone()),
                allow_non_restored_state: active.is_some_and(|run| run.allow_non_restored_state),
                ..self.running_version().run().unwrap_or_default()
            },
            goal,
            take: lifecycle.snapshots_to_take(),
            discard: lifecycle.files_to_discard(),
            credentials: None,
        }
    }

    /// Runs the current version as soon as no other run is left.
    fn launch(&mut self, restore: Option<String>, now_ms: u64) {
        let (version, lifecycle) = (self.current().id, &mut self.lifecycle);
        if lifecycle.run.is_some() {
            lifecycle.next = Some(NextRun::From(restore));
            return lifecycle.set_goal(RunGoal::Cancel);
        }
        lifecycle.runs += 1;
        lifecycle.run = Some(ActiveRun {
            version,
            started_ms: now_ms,
            restore,
            allow_non_restored_state: lifecycle.allow_non_restored_state,
            goal: RunGoal::Run,
        });
    }

    /// Makes a copy of the version `to` current, as a new operation.
    fn begin_rollback(&mut self, operation: &str, to: u64, now_ms: u64) {
        let version = self.roll_back(to, now_ms);
        self.lifecycle.begin(operation, Some(version), now_ms);
        self.lifecycle.status = Status::RollingBack;
    }
}
