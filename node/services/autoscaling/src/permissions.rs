//! The resource of each operation. Each action is named like its operation.

use api_autoscaling::group::ScalingGroup;
use api_autoscaling::*;
use node_core::access::{ConditionKeys, PolicyTarget, request_tags};
use node_core::service::ServiceRequest;

use crate::{AutoScaling, Result};

node_core::permissions! { AutoScaling, |context, input|
    DescribeAutoScalingGroupsInput, DescribeNotificationConfigurationsInput, DescribePoliciesInput,
    DescribeScalingActivitiesInput, DescribeScheduledActionsInput, DescribeTagsInput,
    DescribeAutoScalingInstancesInput
        => context.authorize(&context.action(), &PolicyTarget::any(), &ConditionKeys::default());
    CreateAutoScalingGroupInput => create(context, input);
    // A group's ARN and tags are not in the catalog. `ops::open` checks these after reading them.
    CreateOrUpdateTagsInput, DeleteAutoScalingGroupInput, DeleteNotificationConfigurationInput,
    DeletePolicyInput, DeleteScheduledActionInput, DeleteTagsInput, DisableMetricsCollectionInput,
    EnableMetricsCollectionInput, ExecutePolicyInput, PutNotificationConfigurationInput,
    PutScalingPolicyInput, PutScheduledUpdateGroupActionInput, ScalingProcessQuery,
    SetDesiredCapacityInput, SetInstanceProtectionInput, UpdateAutoScalingGroupInput,
    RecordWorkerHeartbeatInput, TerminateInstanceInAutoScalingGroupInput => Ok(());
}

/// Checks an action on the caller's group `name`. A group that does not exist has the id `*`.
pub(crate) fn authorize(
    request: &ServiceRequest<'_>,
    action: &str,
    name: &str,
    group: Option<&ScalingGroup>,
    mut keys: ConditionKeys,
) -> Result<()> {
    let absent = blank(request, name);
    let group = group.unwrap_or(&absent);
    let mut target = PolicyTarget::named(group.arn());
    for (key, (value, _)) in &group.tags {
        keys.add(format!("autoscaling:ResourceTag/{key}"), value);
        target.tags.insert(key.clone(), value.clone());
    }
    request.authorize(action, &target, &keys)
}

/// The caller's group `name` before it is created.
pub(crate) fn blank(request: &ServiceRequest<'_>, name: &str) -> ScalingGroup {
    ScalingGroup {
        account: request.call.caller.account.to_string(),
        region: request.call.caller.region.to_string(),
        name: name.into(),
        id: "*".into(),
        ..ScalingGroup::default()
    }
}

pub(crate) fn tag_keys(tags: &[Tag]) -> ConditionKeys {
    request_tags(tags.iter().map(|tag| (&tag.key, tag.value.as_deref().unwrap_or_default())))
}

pub(crate) fn size_keys(min: Option<u32>, max: Option<u32>) -> ConditionKeys {
    let mut keys = ConditionKeys::default();
    for (name, size) in [("autoscaling:MinSize", min), ("autoscaling:MaxSize", max)] {
        size.inspect(|size| keys.add(name, size.to_string()));
    }
    keys
}

fn create(request: &ServiceRequest<'_>, input: &CreateAutoScalingGroupInput) -> Result<()> {
    let mut keys = size_keys(Some(input.min_size), Some(input.max_size));
    keys.override_with(tag_keys(input.tags.as_deref().unwrap_or_default()));
    authorize(request, &request.action(), &input.auto_scaling_group_name, None, keys)
}
