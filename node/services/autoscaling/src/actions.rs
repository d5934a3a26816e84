//! Runs scaling policies inside the transactions of alarms.

use api_autoscaling::errors::not_found;
use api_autoscaling::group::GroupPolicy;
use api_autoscaling::policy::group_of;
use api_autoscaling::scale::AlarmBreach;
use futures::future::BoxFuture;
use node_cloudwatch::alarms::{self, PolicyRunner, PolicyTrigger};
use node_shared::records::RecordTransaction;

use crate::{Result, stored};

/// The scaling policies, as CloudWatch calls them.
pub struct AlarmActions;

impl PolicyRunner for AlarmActions {
    fn execute<'a>(
        &'a self,
        transaction: &'a RecordTransaction,
        trigger: PolicyTrigger<'a>,
    ) -> BoxFuture<'a, Result<Result<(), String>>> {
        Box::pin(execute(transaction, trigger))
    }
}

async fn execute(
    transaction: &RecordTransaction,
    trigger: PolicyTrigger<'_>,
) -> Result<Result<(), String>> {
    let name = group_of(trigger.policy_arn).unwrap_or_default();
    let Some(mut group) = stored::load(transaction, name).await? else {
        return Ok(Err(not_found("AutoScalingGroup", name).message().into()));
    };
    let mut firing = Vec::new();
    for alarm in group.policies.values().flat_map(GroupPolicy::alarm_names) {
        if alarms::is_in_alarm(transaction, &alarm).await? {
            firing.push(alarm);
        }
    }
    let breach = AlarmBreach {
        alarm: trigger.alarm_name,
        state: trigger.state,
        threshold: trigger.threshold,
        values: trigger.values,
        firing: &firing,
    };
    match group.trigger(trigger.policy_arn, breach, transaction.now.0) {
        Ok(()) => stored::save(transaction, &group, Vec::new()).await.map(Ok),
        Err(error) => Ok(Err(error.message().into())),
    }
}
