//! The transitions that a runner's reports cause. A repeated report changes nothing.

use api_analytics::runner::{Goal, Phase, Report};

use super::Status::*;
use super::operations::SYSTEM_ROLLBACK;
use super::snapshots::result_of;
use super::{ActiveRun, Lifecycle, NextRun};
use crate::record::Application;

/// How long a deletion waits for a live runner that fails to clean up.
const DELETION_MS_MAX: u64 = 300_000;

impl Application {
    pub(crate) fn apply(&mut self, report: &Report, now_ms: u64) {
        let life = &mut self.lifecycle;
        if !life.is_current(report) || life.status == Deleting {
            return;
        }
        life.note_snapshots(report);
        let Some(run) = life.run.clone() else { return };
        let has_ended = match report.phase {
            Phase::Starting | Phase::Running => false,
            // After a checkpoint there may be output, which a rollback would repeat.
            Phase::Failed => !report.checkpointed || run.goal != Goal::Run,
            Phase::Finished | Phase::Stopped | Phase::Deleted => true,
        };
        match &run.goal {
            _ if has_ended => self.run_ended(run, report, now_ms),
            Goal::Run => self.run_progressed(report, now_ms),
            Goal::Stop(id) => {
                if let Some(Err(cause)) = result_of(report, id) {
                    self.stop_failed(run.version, &cause, now_ms);
                }
            }
            Goal::Interrupt | Goal::Cancel | Goal::Delete => {}
        }
    }

    fn run_progressed(&mut self, report: &Report, now_ms: u64) {
        let has_checkpoints = self.current().checkpoints.unwrap_or_default().enabled;
        let (version, life) = (self.current().id, &mut self.lifecycle);
        // Flink accepts state that does not fit, shows RUNNING, and only then fails.
        let needs_checkpoint = has_checkpoints && life.status != Starting;
        let works = report.checkpointed || (report.phase == Phase::Running && !needs_checkpoint);
        if !works || life.status == Running {
            return;
        }
        let ended = life.end(None, now_ms);
        let is_same = ended.is_some_and(|operation| operation.name == SYSTEM_ROLLBACK);
        if !is_same && life.proven[0] != Some(version) {
            life.proven[1] = life.proven[0];
        }
        life.proven[0] = Some(version);
        life.settle(Running);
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
        self.lifecycle.set_goal(Goal::Run);
        self.lifecycle.settle(Running);
    }

    fn run_ended(&mut self, run: ActiveRun, report: &Report, now_ms: u64) {
        self.note_kept_checkpoint(report, now_ms);
        let (may_roll_back, life) = (self.current().rollback_enabled, &mut self.lifecycle);
        life.run = None;
        life.fail_pending_snapshots();
        let cause = report.error.clone().filter(|cause| !cause.is_empty());
        let cause = cause.unwrap_or_else(|| "The job ended without a snapshot.".to_owned());
        let state = match &run.goal {
            Goal::Cancel | Goal::Delete => Ok(None),
            Goal::Interrupt => Ok(life.latest_snapshot()),
            // It has read all its input, and another run would repeat its output.
            _ if report.phase == Phase::Finished => {
                life.next = None;
                Ok(None)
            }
            Goal::Run => Err(cause),
            Goal::Stop(_) if report.phase == Phase::Failed && !report.checkpointed => {
                Ok(run.restore)
            }
            Goal::Stop(id) => result_of(report, id).unwrap_or(Err(cause)).map(Some),
        };
        if let (Ok(state), Some(next)) = (&state, life.next.take()) {
            life.fallback.clone_from(state);
            return match next {
                NextRun::Continue => self.launch(state.clone(), now_ms),
                NextRun::From(path) => self.launch(path, now_ms),
            };
        }
        if life.status == Running {
            life.begin("RunApplication", None, now_ms);
        }
        life.end(state.as_ref().err().map(String::as_str), now_ms);
        let is_untried = state.is_err() && run.goal == Goal::Run && !report.checkpointed;
        match life.proven[0] {
            Some(version) if life.status == Updating && is_untried && may_roll_back => {
                let restore = life.fallback.take();
                self.begin_rollback(SYSTEM_ROLLBACK, version, now_ms);
                self.launch(restore, now_ms);
            }
            _ => life.settle(Ready),
        }
    }
}

impl Lifecycle {
    /// Whether a report is about the latest run.
    pub(crate) fn is_current(&self, report: &Report) -> bool {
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
