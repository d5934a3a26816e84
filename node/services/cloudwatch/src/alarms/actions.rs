//! Changes of state, and the actions that they cause.

use api_cloudwatch::StateValue;
use api_cloudwatch::alarm::{AlarmAction, AlarmDefinition, AlarmStatus, HistoryEntry};
use api_wire::error::ApiError;
use api_wire::validation::Enumeration;
use futures::future::BoxFuture;
use node_shared::records::{PendingNotification, RecordTransaction};
use raft::planted::{PlantedBug, planted};

use super::AlarmsShared;

/// Runs scaling policies. Auto Scaling implements it.
pub trait PolicyRunner: Send + Sync {
    /// Adds the policy's effect to the alarm's transaction, which already has the alarm's new
    /// state. It is called when the state changes, and again each minute while the state lasts.
    ///
    /// The inner error is the reason for the alarm's history, such as a missing policy. The outer
    /// error aborts the transaction.
    fn execute<'a>(
        &'a self,
        transaction: &'a RecordTransaction,
        trigger: PolicyTrigger<'a>,
    ) -> BoxFuture<'a, Result<Result<(), String>, ApiError>>;
}

/// Why a policy runs.
#[derive(Clone, Copy, Debug)]
pub struct PolicyTrigger<'a> {
    /// The policy's ARN. It has the alarm's account and region.
    pub policy_arn: &'a str,
    /// The alarm's name.
    pub alarm_name: &'a str,
    /// `ALARM`, `OK` or `INSUFFICIENT_DATA`.
    pub state: &'a str,
    /// The alarm's threshold.
    pub threshold: f64,
    /// The evaluated values, oldest first. For `SetAlarmState` they are `recentDatapoints` of
    /// `StateReasonData`. There may be none.
    pub values: &'a [f64],
}

impl AlarmsShared {
    /// Stores a status. If its state is new, the same transaction gets all actions that are not
    /// suppressed.
    pub(super) async fn enter(
        &self,
        transaction: &RecordTransaction,
        mut alarm: AlarmDefinition,
        status: AlarmStatus,
        values: &[f64],
    ) -> Result<(), ApiError> {
        let old = std::mem::replace(&mut alarm.status, status);
        if old.value == alarm.status.value {
            return transaction.put(alarm.name(), &alarm).await;
        }
        let old_ms = alarm.changed_ms;
        (alarm.changed_ms, alarm.scaled_ms) = (transaction.now.0, transaction.now.0);
        alarm.changes += 1;
        if old.value == StateValue::Alarm {
            alarm.recovered_ms = transaction.now.0;
        }
        transaction.append(alarm.name(), &HistoryEntry::state(&alarm, &old));
        alarm.unannounced = Some((old, old_ms));
        announce(transaction, &mut alarm).await?;
        for entry in self.run_policies(transaction, &alarm, values).await? {
            transaction.append(alarm.name(), &entry);
        }
        Ok(())
    }

    /// Runs the scaling policies again. If they change nothing, nothing is written.
    pub(super) async fn repeat(
        &self,
        transaction: &RecordTransaction,
        mut alarm: AlarmDefinition,
        values: &[f64],
    ) -> Result<(), ApiError> {
        self.run_policies(transaction, &alarm, values).await?;
        if transaction.has_writes() {
            alarm.scaled_ms = transaction.now.0;
            transaction.put(alarm.name(), &alarm).await?;
        }
        Ok(())
    }

    async fn run_policies(
        &self,
        transaction: &RecordTransaction,
        alarm: &AlarmDefinition,
        values: &[f64],
    ) -> Result<Vec<HistoryEntry>, ApiError> {
        let mut history = Vec::new();
        for action in alarm.current_actions() {
            let AlarmAction::Policy(policy_arn) = action else {
                continue;
            };
            let trigger = PolicyTrigger {
                policy_arn,
                alarm_name: alarm.name(),
                state: alarm.status.value.name(),
                threshold: alarm.config.threshold.unwrap_or_default(),
                values,
            };
            let error = match &self.policies {
                Some(policies) => policies.execute(transaction, trigger).await?.err(),
                None => Some("Auto Scaling is not available".to_owned()),
            };
            history.push(HistoryEntry::action(
                alarm,
                policy_arn,
                error.as_deref(),
                transaction.now.0,
            ));
        }
        Ok(history)
    }
}

/// Stores an alarm, and notifies of its last change of state unless its suppressor holds that back.
pub(super) async fn announce(
    transaction: &RecordTransaction,
    alarm: &mut AlarmDefinition,
) -> Result<(), ApiError> {
    let suppressor = match alarm.suppressor_name() {
        Some(name) => transaction.get::<AlarmDefinition>(name).await?,
        None => None,
    };
    alarm.suppression = alarm.suppression_at(suppressor.as_ref(), transaction.now.0);
    if alarm.suppression.is_none()
        && let Some((old, old_ms)) = alarm.unannounced.take()
    {
        for action in alarm.current_actions() {
            let (to, (subject, message)) = match action {
                AlarmAction::Topic(arn) => (arn, alarm.announcement(old.value)),
                AlarmAction::Function(arn) => {
                    (arn, (String::new(), alarm.function_event(&old, old_ms)))
                }
                AlarmAction::Policy(_) => continue,
            };
            if !planted(PlantedBug::AlarmUnannounced) {
                let (topic, source) = (to.to_owned(), alarm.arn.clone());
                transaction.notify(&PendingNotification { topic, source, subject, message });
            }
        }
    }
    transaction.put(alarm.name(), &*alarm).await
}
