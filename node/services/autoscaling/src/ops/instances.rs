//! Changes of single workers.

use api_autoscaling::errors::{invalid, no_instance};
use api_autoscaling::*;
use node_core::access::ConditionKeys;
use node_shared::records::{self, RecordStore, RecordTransaction};

use super::{change, open};
use crate::stored::{self, StoredGroup};
use crate::{Context, Result, permissions};

pub(super) async fn set_instance_protection(
    context: &Context<'_>,
    input: SetInstanceProtectionInput,
) -> Result<EmptyOutput> {
    let (ids, is_protected) = (&input.instance_ids, input.protected_from_scale_in);
    change(context, &input.auto_scaling_group_name, &|group, _| {
        ids.iter().try_for_each(|id| group.protect(id, is_protected))
    })
    .await
}

pub(super) async fn terminate_instance_in_auto_scaling_group(
    context: &Context<'_>,
    input: TerminateInstanceInAutoScalingGroupInput,
) -> Result<TerminateInstanceInAutoScalingGroupOutput> {
    records::update(context, |transaction| terminate(context, transaction, &input)).await
}

async fn terminate(
    context: &Context<'_>,
    transaction: RecordTransaction,
    input: &TerminateInstanceInAutoScalingGroupInput,
) -> Result<TerminateInstanceInAutoScalingGroupOutput> {
    let (ids, name) =
        match (&input.instance_id, &input.instance_ids, &input.auto_scaling_group_name) {
            (Some(id), None, Some(name)) => (std::slice::from_ref(id), name.clone()),
            (None, Some(ids), Some(name)) => (ids.as_slice(), name.clone()),
            (Some(id), None, None) => {
                let Some(name) = owner(&transaction.state, id).await? else {
                    permissions::authorize(
                        context,
                        &context.action(),
                        "*",
                        None,
                        ConditionKeys::default(),
                    )?;
                    return Err(no_instance(id));
                };
                (std::slice::from_ref(id), name)
            }
            _ => return Err(invalid("Give InstanceId, or InstanceIds with AutoScalingGroupName")),
        };
    let mut group = open(context, &transaction, &name, ConditionKeys::default()).await?;
    let mut activities = Vec::new();
    for id in ids {
        let shrinks = input.should_decrement_desired_capacity;
        let activity = group.terminate(id, shrinks, transaction.now.0)?;
        activities.push(group.describe_activity(&activity));
    }
    stored::save(&transaction, &group, Vec::new()).await?;
    Ok(if input.instance_id.is_some() {
        ActivityType { activity: activities.pop(), activities: None }
    } else {
        ActivityType { activity: None, activities: Some(activities) }
    })
}

/// The name of the group that has an instance.
async fn owner(state: &RecordStore, id: &str) -> Result<Option<String>> {
    for name in stored::names(state).await? {
        let group = state.get::<StoredGroup>(&name).await?;
        if group.is_some_and(|StoredGroup(group)| group.instances.contains_key(id)) {
            return Ok(Some(name));
        }
        tokio::task::yield_now().await;
    }
    Ok(None)
}
