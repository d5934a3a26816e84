//! The transitions that a runner's reports cause. A repeated report changes nothing.

use api_analytics::runner::{RunGoal, RunPhase, RunReport};

use super::Status::*;
use super::operations::SYSTEM_ROLLBACK;
use super::snapshots::result_of;
use super::{ActiveRun, ApplicationLifecycle, NextRun};
use crate::record::ApplicationRecord;

/// How long a deletion waits for a live runner that fails to clean up.
const DELETION_MS_MAX: u64 = 300_000;

impl ApplicationRecord {
    pub(crate) fn apply(&mut self, report: &RunReport, now_ms: u64) {
        let lifecycle = &mut self.lifecycle;
        if !lifecycle.is_current(report) || lifecycle.status == Deleting {
            return;
        }
        lifecycle.note_snapshots(report);
        let Some(run) = lifecycle.run.clone() else { return };
        let has_ended = match report.phase {
            RunPhase::Starting | RunPhase::Running => false,
            // After a checkpoint there may be output, which a rollback would repeat.
            RunPhase::Failed => !report.checkpointed || run.goal != RunGoal::Run,
            RunPhase::Finished | RunPhase::Stopped | RunPhase::Deleted => true,
        };
        match &run.goal {
            _ if has_ended => self.run_ended(run, report, now_ms),
            RunGoal::Run => self.run_progressed(report, now_ms),
            RunGoal::Stop(id) => {
                if let Some(Err(cause)) = result_of(report, id) {
                    self.stop_failed(run.version, &cause, now_ms);
                }
            }
            RunGoal::Interrupt | RunGoal::Cancel | RunGoal::Delete => {}
        }
    }

    fn run_progressed(&mut self, report: &RunReport, now_ms: u64) {
        let has_checkpoints = self.current().checkpoints.unwrap_or_default().enabled;
        let (version, lifecycle) = (self.current().id, &mut self.lifecycle);
        // Flink accepts state that does not fit, shows RUNNING, and only then fails.
        let needs_checkpoint = has_checkpoints && lifecycle.status != Starting;
        let works = report.checkpointed || (report.phase == RunPhase::Running && !needs_checkpoint);
        if !works || lifecycle.status == Running {
            return;
        }
        let ended = lifecycle.end(None, now_ms);
        let is_same = ended.is_some_and(|operation| operation.name == SYSTEM_ROLLBACK);
        if !is_same && lifecycle.proven[0] != Some(version) {
            lifecycle.proven[1] = lifecycle.proven[0];
        }
        lifecycle.proven[0] = Some(version);
        lifecycle.settle(Running);
    }

    /// The old version keeps running, so a rollback has nothing to restart.
    fn stop_failed(&mut self, version: u64, cause: &str, now_ms: u64) {
        if self.lifecycle.status != RollingBack {
            self.lifecycle.end(Some(cause), now_ms);
        }
        if self.lifecycle.status == Updating {
            self.begin_rollback(SYSTEM_ROLLBACK, version, now_ms);
        }
        self.lifecycle.end(None, now_ms);
        self.lifecycle.set_goal(RunGoal::Run);
        self.lifecycle.settle(Running);
    }

    fn run_ended(&mut self, run: ActiveRun, report: &RunReport, now_ms: u64) {
        self.note_kept_checkpoint(report, now_ms);
        let (may_roll_back, lifecycle) = (self.current().rollback_enabled, &mut self.lifecycle);
        lifecycle.run = None;
        lifecycle.fail_pending_snapshots();
        let cause = report.error.clone().filter(|cause| !cause.is_empty());
        let cause = cause.unwrap_or_else(|| "The job ended without a snapshot.".to_owned());
        let state = match &run.goal {
            RunGoal::Cancel | RunGoal::Delete => Ok(None),
            RunGoal::Interrupt => Ok(lifecycle.latest_snapshot()),
            // It has read all its input, and another run would repeat its output.
            _ if report.phase == RunPhase::Finished => {
                lifecycle.next = None;
                Ok(None)
            }
            RunGoal::Run => Err(cause),
            RunGoal::Stop(_) if report.phase == RunPhase::Failed && !report.checkpointed => {
                Ok(run.restore)
            }
            RunGoal::Stop(id) => result_of(report, id).unwrap_or(Err(cause)).map(Some),
        };
        if let (Ok(state), Some(next)) = (&state, lifecycle.next.take()) {
            lifecycle.fallback.clone_from(state);
            return match next {
                NextRun::Continue => self.launch(state.clone(), now_ms),
                NextRun::From(path) => self.launch(path, now_ms),
            };
        }
        if lifecycle.status == Running {
            lifecycle.begin("RunApplication", None, now_ms);
        }
        lifecycle.end(state.as_ref().err().map(String::as_str), now_ms);
        let is_untried = state.is_err() && run.goal == RunGoal::Run && !report.checkpointed;
        match lifecycle.proven[0] {
            Some(version) if lifecycle.status == Updating && is_untried && may_roll_back => {
                let restore = lifecycle.fallback.take();
                self.begin_rollback(SYSTEM_ROLLBACK, version, now_ms);
                self.launch(restore, now_ms);
            }
            _ => lifecycle.settle(Ready),
        }
    }
}

impl ApplicationLifecycle {
    /// Whether a report is about the latest run.
    pub(crate) fn is_current(&self, report: &RunReport) -> bool {
        report.run == self.runs
    }

    /// Ends a force stop that no runner can carry out. One that returns still cancels the run.
    pub(crate) fn abandon(&mut self, now_ms: u64) {
        self.fail_pending_snapshots();
        self.end(None, now_ms);
        self.settle(Ready);
    }

    /// Whether a deletion should end without the runner's report.
    pub(crate) fn is_overdue(&self, now_ms: u64) -> bool {
        let began_ms = self.operations.last().map_or(0, |deletion| deletion.started_ms);
        self.storage.is_none() || now_ms > began_ms + DELETION_MS_MAX
    }
}
