//! Policies. A target-tracking policy and its alarms change in one transaction.

use api_autoscaling::errors::{invalid, not_found};
use api_autoscaling::group::GroupPolicy;
use api_autoscaling::policy::group_of;
use api_autoscaling::*;
use api_cloudwatch::PutMetricAlarmInput;
use api_wire::error::internal_failure;
use api_wire::validation::ValidatedRequest;
use node_cloudwatch::alarms;
use node_core::access::ConditionKeys;
use node_shared::records::{self, RecordTransaction};

use super::{change, check, open};
use crate::{Context, Result, stored};

pub(super) async fn put_scaling_policy(
    context: &Context<'_>,
    input: PutScalingPolicyInput,
) -> Result<PutScalingPolicyOutput> {
    let (input, name) = (&input, &input.auto_scaling_group_name);
    let attempt = |transaction| async move {
        let mut group = open(context, &transaction, name, ConditionKeys::default()).await?;
        let old = group.policies.get(&input.policy_name).cloned();
        let policy = group.put_policy(input.clone())?;
        check(&group)?;
        // The states of the old alarms say nothing about a new target.
        if let Some(old) = old.filter(|old| old.definition != policy.definition) {
            delete_alarms(&transaction, &old).await?;
        }
        let mut made = Vec::new();
        for alarm in policy.alarms()? {
            let alarm = serde_json::from_value(alarm).map_err(|_| internal_failure())?;
            let alarm = PutMetricAlarmInput::validated(alarm)?;
            made.push(Alarm {
                alarm_name: Some(alarm.alarm_name.clone()),
                alarm_arn: Some(alarms::put_managed(&transaction, alarm).await?),
            });
        }
        stored::save(&transaction, &group, Vec::new()).await?;
        Ok(PutScalingPolicyOutput { policy_arn: Some(policy.arn), alarms: Some(made) })
    };
    records::update(context, attempt).await
}

pub(super) async fn delete_policy(
    context: &Context<'_>,
    input: DeletePolicyInput,
) -> Result<EmptyOutput> {
    let name = &input.policy_name;
    let owner = owner(input.auto_scaling_group_name.as_deref(), name)?;
    let attempt = |transaction| async move {
        let mut group = open(context, &transaction, owner, ConditionKeys::default()).await?;
        let policy = group.policy(name).cloned().ok_or_else(|| not_found("Policy", name))?;
        delete_alarms(&transaction, &policy).await?;
        group.policies.remove(&policy.definition.policy_name);
        stored::save(&transaction, &group, Vec::new()).await
    };
    records::update(context, attempt).await.map(|()| EmptyOutput {})
}

pub(super) async fn execute_policy(
    context: &Context<'_>,
    input: ExecutePolicyInput,
) -> Result<EmptyOutput> {
    let owner = owner(input.auto_scaling_group_name.as_deref(), &input.policy_name)?;
    change(context, owner, &|group, now| group.execute(&input, now)).await
}

pub(super) async fn delete_alarms(
    transaction: &RecordTransaction,
    policy: &GroupPolicy,
) -> Result<()> {
    for name in policy.alarm_names() {
        alarms::delete_managed(transaction, &name).await?;
    }
    Ok(())
}

/// The name of a policy's group.
fn owner<'a>(group: Option<&'a str>, policy: &'a str) -> Result<&'a str> {
    let missing = || invalid("AutoScalingGroupName is required unless PolicyName is an ARN");
    group.or(group_of(policy)).ok_or_else(missing)
}
