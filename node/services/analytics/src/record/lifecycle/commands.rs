//! The transitions that callers cause. After an error the application must not be stored.

use api_analytics::errors::{
    NO_ENHANCED_SNAPSHOTS, SQL_DISCONTINUED, concurrent, ensure, in_use, invalid, reject,
};
use api_analytics::runner::RunGoal;
use api_analytics::*;
use api_wire::error::ApiError;

use super::Status::{self, *};
use super::{ApplicationLifecycle, NextRun, Restore};
use crate::Result;
use crate::record::ApplicationRecord;

impl ApplicationRecord {
    pub(crate) fn start(&mut self, options: Option<&RunConfiguration>, now_ms: u64) -> Result<()> {
        self.lifecycle.require(&[Ready], "started")?;
        if self.current().code.is_none() {
            let message = "The application has no code. Add it with UpdateApplication.";
            return Err(ApiError::new(&specs::INVALID_APPLICATION_CONFIGURATION, message));
        }
        let inputs = options.and_then(|all| all.sql_run_configurations.as_ref());
        reject(
            "SqlRunConfigurations",
            inputs.is_some_and(|all| !all.is_empty()),
            SQL_DISCONTINUED,
        )?;
        let lifecycle = &mut self.lifecycle;
        lifecycle.restore = Restore::Latest;
        let next = lifecycle.configure(
            options.and_then(|all| all.application_restore_configuration.as_ref()),
            options.and_then(|all| all.flink_run_configuration.as_ref()),
        )?;
        lifecycle.storage = lifecycle.required_storage().cloned();
        // A runner that only removes files may lack the runtime, or the room.
        lifecycle.lease.take_if(|_| lifecycle.run.is_none());
        lifecycle.begin("StartApplication", None, now_ms);
        lifecycle.status = Starting;
        match next {
            // A force stop gave up waiting for this run, whose checkpoint is still to be reported.
            NextRun::Continue if lifecycle.goal() == Some(&RunGoal::Interrupt) => {
                lifecycle.next = Some(NextRun::Continue);
            }
            NextRun::Continue => self.launch(self.lifecycle.latest_snapshot(), now_ms),
            NextRun::From(path) => self.launch(path, now_ms),
        }
        Ok(())
    }

    pub(crate) fn stop(&mut self, now_ms: u64) -> Result<()> {
        let verb = if self.lifecycle.status == Ready { "stopped" } else { "stopped without Force" };
        self.lifecycle.require(&[Running], verb)?;
        self.lifecycle.begin("StopApplication", None, now_ms);
        self.lifecycle.status = Stopping;
        self.end_run("STOP", now_ms);
        Ok(())
    }

    pub(crate) fn force_stop(&mut self, now_ms: u64) -> Result<()> {
        let goal =
            if self.current().snapshots_enabled { RunGoal::Interrupt } else { RunGoal::Cancel };
        let lifecycle = &mut self.lifecycle;
        lifecycle.require(&[Starting, Running, Stopping, Updating, RollingBack], "stopped")?;
        lifecycle.begin("StopApplication", None, now_ms);
        lifecycle.settle(ForceStopping);
        lifecycle.set_goal(goal);
        // No runner has heard of the run.
        if lifecycle.storage.is_none() {
            lifecycle.run = None;
            lifecycle.abandon(now_ms);
        }
        Ok(())
    }

    /// Returns to the version that ran before, with the latest snapshot.
    pub(crate) fn revert(&mut self, expected_version: u64, now_ms: u64) -> Result<()> {
        let (version, lifecycle) = (self.current().id, &self.lifecycle);
        if version != expected_version {
            return Err(concurrent(format!("The application's current version is {version}.")));
        }
        lifecycle.require(&[Running, Updating], "rolled back")?;
        let lacks = |missing| {
            ApiError::new(
                &specs::INVALID_REQUEST,
                format!("There is no {missing} to roll back to."),
            )
        };
        let to = lifecycle.proven[usize::from(lifecycle.status == Running)];
        let to = to.ok_or_else(|| lacks("previous running version"))?;
        if matches!(lifecycle.goal(), Some(RunGoal::Stop(_))) {
            // The update's own snapshot is under way, and will be the latest.
            self.begin_rollback("RollbackApplication", to, now_ms);
            self.lifecycle.next = Some(NextRun::Continue);
        } else {
            let snapshot = lifecycle.latest_snapshot().ok_or_else(|| lacks("snapshot"))?;
            self.begin_rollback("RollbackApplication", to, now_ms);
            self.launch(Some(snapshot), now_ms);
        }
        Ok(())
    }

    pub(crate) fn delete(&mut self, created_ms: u64, now_ms: u64) -> Result<()> {
        ensure(created_ms == self.created_ms, "The CreateTimestamp does not match.")?;
        let lifecycle = &mut self.lifecycle;
        if lifecycle.status != Deleting {
            lifecycle.begin("DeleteApplication", None, now_ms);
            lifecycle.settle(Deleting);
            lifecycle.set_goal(RunGoal::Cancel);
        }
        Ok(())
    }
}

/// Follows the addition of a version. A running application restarts with it.
pub(crate) fn updated(
    application: &mut ApplicationRecord,
    operation: &str,
    options: Option<&RunConfigurationUpdate>,
    now_ms: u64,
) -> Result<()> {
    let (version, lifecycle) = (application.current().id, &mut application.lifecycle);
    lifecycle.require(&[Ready, Running], "updated")?;
    lifecycle.begin(operation, Some(version), now_ms);
    let restore = options.and_then(|all| all.application_restore_configuration.as_ref());
    let flink = options.and_then(|all| all.flink_run_configuration.as_ref());
    if lifecycle.status == Ready {
        lifecycle.end(None, now_ms);
        let message = "RunConfigurationUpdate needs a running application. Use StartApplication.";
        return ensure(restore.is_none() && flink.is_none(), message);
    }
    lifecycle.next = Some(lifecycle.configure(restore, flink)?);
    lifecycle.status = Updating;
    application.end_run("UPDATE", now_ms);
    Ok(())
}

impl ApplicationLifecycle {
    fn require(&self, allowed: &[Status], verb: &str) -> Result<()> {
        if allowed.contains(&self.status) {
            Ok(())
        } else {
            Err(in_use(format!("Application cannot be {verb} in '{}' state.", self.status())))
        }
    }

    /// Notes a call's run configuration, and returns the state that it asks for.
    fn configure(
        &mut self,
        restore: Option<&ApplicationRestoreConfiguration>,
        flink: Option<&FlinkRunConfiguration>,
    ) -> Result<NextRun> {
        use ApplicationRestoreType::*;
        self.allow_non_restored_state =
            flink.is_some_and(|flink| flink.allow_non_restored_state == Some(true));
        let Some(restore) = restore else {
            return Ok(NextRun::Continue);
        };
        reject("SnapshotArn", restore.snapshot_arn.is_some(), NO_ENHANCED_SNAPSHOTS)?;
        let (shown, next) = match (restore.application_restore_type, &restore.snapshot_name) {
            (RestoreFromLatestSnapshot, None) => (Restore::Latest, NextRun::Continue),
            (SkipRestoreFromSnapshot, None) => (Restore::Skip, NextRun::From(None)),
            (RestoreFromCustomSnapshot, Some(name)) => {
                let path = self.snapshot(name).ok().and_then(|snapshot| snapshot.path.clone());
                ensure(path.is_some(), format!("Snapshot {name} does not exist or is not READY."))?;
                (Restore::Named(name.clone()), NextRun::From(path))
            }
            _ => {
                return Err(invalid(
                    "SnapshotName and RESTORE_FROM_CUSTOM_SNAPSHOT need each other.",
                ));
            }
        };
        self.restore = shown;
        Ok(next)
    }
}
