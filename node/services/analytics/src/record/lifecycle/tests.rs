#![allow(clippy::unwrap_used, reason = "a panic is how a test reports")]

use std::sync::Arc;

use api_analytics::runner::RunPhase::{self, *};
use api_analytics::runner::{RunGoal, RunReport};

use super::operations::OPERATIONS_MAX;
use super::snapshots::{AUTOMATIC_MAX, NAMED_MAX};
use super::updated;
use crate::record::{ApplicationRecord, ApplicationVersion, CheckpointSettings, StoredCode, json};

fn running() -> ApplicationRecord {
    let code = StoredCode { file: Default::default(), md5: String::new(), origin: None };
    let version = ApplicationVersion {
        id: 1,
        code: Some(code),
        snapshots_enabled: true,
        rollback_enabled: true,
        ..ApplicationVersion::default()
    };
    let mut app = ApplicationRecord {
        versions: [(1, Arc::new(version))].into(),
        ..ApplicationRecord::default()
    };
    app.start(None, 0).unwrap();
    app.lifecycle.storage = Some("disk".into());
    app.receive_report(Running);
    app
}

/// The old version has stopped with the snapshot `old`.
fn updating(edit: fn(&mut ApplicationVersion)) -> ApplicationRecord {
    let mut app = running();
    app.update(edit);
    app.snapshot_ends(Ok("old"));
    app
}

impl ApplicationRecord {
    fn update(&mut self, edit: fn(&mut ApplicationVersion)) {
        let mut version = self.current().clone();
        version.id += 1;
        edit(&mut version);
        self.versions.insert(version.id, Arc::new(version));
        updated(self, "UpdateApplication", None, 0).unwrap();
    }

    /// Every report arrives twice.
    fn receive_report_with(&mut self, phase: RunPhase, edit: impl Fn(&mut RunReport)) {
        let mut report = RunReport {
            run: self.lifecycle.runs,
            phase,
            error: Some("broken".into()),
            ..RunReport::default()
        };
        edit(&mut report);
        self.apply(&report, 1);
        let once = json(&self.lifecycle);
        self.apply(&report, 2);
        assert_eq!(json(&self.lifecycle), once);
    }

    fn receive_report(&mut self, phase: RunPhase) {
        self.receive_report_with(phase, |_| {});
    }

    fn checkpoints(&mut self, phase: RunPhase) {
        self.receive_report_with(phase, |report| report.checkpointed = true);
    }

    fn snapshot_ends(&mut self, result: Result<&str, &str>) {
        let RunGoal::Stop(id) = self.assignment().goal else { panic!("no snapshot was asked for") };
        self.receive_report_with(if result.is_ok() { Stopped } else { Running }, |report| {
            report.snapshots.insert(id.clone(), result.map(Into::into).map_err(Into::into));
        });
    }

    /// Compares the status, the version, the run and the operations after the first start.
    #[track_caller]
    fn is(&self, expected: &str) {
        let lifecycle = &self.lifecycle;
        let mut found = format!("{} v{}", lifecycle.status(), self.current().id);
        if let Some(run) = &lifecycle.run {
            let state = run.restore.as_deref().unwrap_or("nothing");
            found += &format!(", {:?} v{} from {state}", run.goal, run.version);
        }
        for one in &lifecycle.operations[1..] {
            found += &format!(", {} {}", one.name.replace("Application", ""), one.status());
        }
        assert_eq!(found, expected);
    }
}

#[test]
fn an_update_ends_with_its_first_checkpoint() {
    let mut app = updating(|_| {});
    app.receive_report(Running);
    app.is("UPDATING v2, Run v2 from old, Update IN_PROGRESS");
    for phase in [Running, Starting, Failed] {
        let mut app = app.clone();
        app.checkpoints(phase);
        app.is("RUNNING v2, Run v2 from old, Update SUCCESSFUL");
    }
}

#[test]
fn a_failed_update_is_rolled_back_once() {
    let mut app = updating(|_| {});
    app.receive_report(Failed);
    app.is("ROLLING_BACK v3, Run v3 from old, Update FAILED, SystemRollback IN_PROGRESS");
    assert_eq!(app.current().rolled_back_to, Some(1));
    assert_eq!(app.lifecycle.last_error().unwrap(), "broken");
    app.receive_report(Failed);
    app.is("READY v3, Update FAILED, SystemRollback FAILED");
}

#[test]
fn updates_follow_the_settings_for_rollbacks_checkpoints_and_snapshots() {
    let mut app = updating(|version| version.rollback_enabled = false);
    app.receive_report(Failed);
    app.is("READY v2, Update FAILED");

    let mut app = updating(|version| {
        version.checkpoints =
            Some(CheckpointSettings { enabled: false, ..CheckpointSettings::default() })
    });
    app.receive_report(Running);
    app.is("RUNNING v2, Run v2 from old, Update SUCCESSFUL");

    app.update(|version| version.snapshots_enabled = false);
    app.is("UPDATING v3, Cancel v2 from old, Update SUCCESSFUL, Update IN_PROGRESS");
    app.receive_report(Stopped);
    app.is("UPDATING v3, Run v3 from nothing, Update SUCCESSFUL, Update IN_PROGRESS");
}

#[test]
fn a_failed_snapshot_leaves_the_job_running() {
    let mut app = running();
    app.stop(0).unwrap();
    app.snapshot_ends(Err("full"));
    app.update(|_| {});
    app.snapshot_ends(Err("full"));
    app.is(
        "RUNNING v3, Run v1 from nothing, Stop FAILED, Update FAILED, SystemRollback SUCCESSFUL",
    );
}

#[test]
fn an_update_never_continues_without_the_state() {
    for (phase, expected) in [(Stopped, "FAILED"), (Failed, "FAILED"), (Finished, "SUCCESSFUL")] {
        let mut app = running();
        app.update(|_| {});
        app.checkpoints(phase);
        app.is(&format!("READY v2, Update {expected}"));
    }
}

#[test]
fn a_rollback_waits_for_the_snapshot_of_the_update() {
    let mut app = running();
    assert!(app.clone().revert(1, 0).is_err());
    app.update(|_| {});
    app.revert(2, 0).unwrap();
    app.snapshot_ends(Ok("old"));
    app.is("ROLLING_BACK v3, Run v3 from old, Update CANCELLED, Rollback IN_PROGRESS");
}

#[test]
fn a_start_after_an_abandoned_force_stop_first_ends_the_old_run() {
    let mut app = running();
    app.force_stop(0).unwrap();
    app.lifecycle.abandon(0);
    app.is("READY v1, Interrupt v1 from nothing, Stop SUCCESSFUL");
    app.start(None, 0).unwrap();
    app.checkpoints(Running);
    app.is("STARTING v1, Interrupt v1 from nothing, Stop SUCCESSFUL, Start IN_PROGRESS");
    assert!(app.lifecycle.storage.is_some());
    for (kept, state) in [(None, "nothing"), (Some("checkpoint"), "checkpoint")] {
        let mut app = app.clone();
        app.receive_report_with(Stopped, |report| report.kept = kept.map(Into::into));
        app.is(&format!("STARTING v1, Run v1 from {state}, Stop SUCCESSFUL, Start IN_PROGRESS"));
    }
}

#[test]
fn a_run_that_ends_by_itself_is_recorded_and_frees_the_storage() {
    let mut app = running();
    app.create_snapshot("late", 0).unwrap();
    app.receive_report(Failed);
    app.is("READY v1, Run FAILED");
    assert!(app.assignment().take.is_empty());
    assert_eq!(app.lifecycle.required_storage(), None);
}

#[test]
fn histories_are_bounded_and_keep_the_last_good_snapshot() {
    let mut app = updating(|_| {});
    app.checkpoints(Running);
    for now_ms in 0..100 {
        app.stop(now_ms).unwrap();
        app.snapshot_ends(Err(&"é".repeat(999)));
    }
    let named = (0..999).filter(|name| app.create_snapshot(&name.to_string(), 0).is_ok());
    assert_eq!(named.count(), NAMED_MAX);
    assert_eq!(app.lifecycle.snapshots.len(), NAMED_MAX + AUTOMATIC_MAX);
    assert_eq!(app.lifecycle.operations.len(), OPERATIONS_MAX);
    assert_eq!(app.lifecycle.latest_snapshot().unwrap(), "old");
}
