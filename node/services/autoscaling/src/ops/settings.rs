//! A group's metrics, processes, tags, schedules and topics.

use api_autoscaling::errors::{invalid, not_found};
use api_autoscaling::settings::{METRICS, PROCESSES, chosen};
use api_autoscaling::*;
use node_core::access::ConditionKeys;
use node_shared::records;

use super::{change, change_with, check, open};
use crate::permissions::{size_keys, tag_keys};
use crate::{Context, Result, stored};

pub(super) async fn enable_metrics_collection(
    context: &Context<'_>,
    input: EnableMetricsCollectionInput,
) -> Result<EmptyOutput> {
    ensure!(input.granularity == "1Minute", "Granularity must be 1Minute");
    let names = chosen("Metrics", input.metrics.as_deref(), METRICS)?;
    change(context, &input.auto_scaling_group_name, &|group, _| {
        group.metrics.extend(names.clone());
        Ok(())
    })
    .await
}

pub(super) async fn disable_metrics_collection(
    context: &Context<'_>,
    input: DisableMetricsCollectionInput,
) -> Result<EmptyOutput> {
    let names = chosen("Metrics", input.metrics.as_deref(), METRICS)?;
    change(context, &input.auto_scaling_group_name, &|group, _| {
        group.metrics.retain(|name| !names.contains(name));
        Ok(())
    })
    .await
}

pub(super) async fn suspend_processes(
    context: &Context<'_>,
    input: SuspendProcessesInput,
) -> Result<EmptyOutput> {
    let names = chosen("ScalingProcesses", input.scaling_processes.as_deref(), PROCESSES)?;
    change(context, &input.auto_scaling_group_name, &|group, now| {
        group.suspended.extend(names.iter().map(|name| (name.clone(), now)));
        Ok(())
    })
    .await
}

pub(super) async fn resume_processes(
    context: &Context<'_>,
    input: ResumeProcessesInput,
) -> Result<EmptyOutput> {
    let names = chosen("ScalingProcesses", input.scaling_processes.as_deref(), PROCESSES)?;
    change(context, &input.auto_scaling_group_name, &|group, _| {
        group.suspended.retain(|name, _| !names.contains(name));
        Ok(())
    })
    .await
}

pub(super) async fn create_or_update_tags(
    context: &Context<'_>,
    input: CreateOrUpdateTagsInput,
) -> Result<EmptyOutput> {
    change_with(context, tagged(&input.tags)?, &tag_keys(&input.tags), &|group, _| {
        input.tags.iter().try_for_each(|tag| group.tag(tag))
    })
    .await
}

pub(super) async fn delete_tags(
    context: &Context<'_>,
    input: DeleteTagsInput,
) -> Result<EmptyOutput> {
    change_with(context, tagged(&input.tags)?, &tag_keys(&input.tags), &|group, _| {
        group.tags.retain(|key, _| input.tags.iter().all(|tag| tag.key != *key));
        Ok(())
    })
    .await
}

pub(super) async fn put_scheduled_update_group_action(
    context: &Context<'_>,
    input: PutScheduledUpdateGroupActionInput,
) -> Result<EmptyOutput> {
    let (name, keys) = (&input.auto_scaling_group_name, size_keys(input.min_size, input.max_size));
    change_with(context, name, &keys, &|group, now| group.put_schedule(&input, now)).await
}

pub(super) async fn delete_scheduled_action(
    context: &Context<'_>,
    input: DeleteScheduledActionInput,
) -> Result<EmptyOutput> {
    let name = &input.scheduled_action_name;
    change(context, &input.auto_scaling_group_name, &|group, _| {
        let removed = group.schedules.remove(name);
        removed.map(drop).ok_or_else(|| not_found("Scheduled action", name))
    })
    .await
}

pub(super) async fn put_notification_configuration(
    context: &Context<'_>,
    input: PutNotificationConfigurationInput,
) -> Result<EmptyOutput> {
    let (name, topic, types) =
        (&input.auto_scaling_group_name, &input.topic_arn, &input.notification_types);
    let attempt = |transaction| async move {
        let mut group = open(context, &transaction, name, ConditionKeys::default()).await?;
        let test = group.put_topic(topic, types, transaction.now.0)?;
        check(&group)?;
        stored::save(&transaction, &group, vec![test]).await
    };
    records::update(context, attempt).await.map(|()| EmptyOutput {})
}

pub(super) async fn delete_notification_configuration(
    context: &Context<'_>,
    input: DeleteNotificationConfigurationInput,
) -> Result<EmptyOutput> {
    change(context, &input.auto_scaling_group_name, &|group, _| {
        group.topics.remove(&input.topic_arn);
        Ok(())
    })
    .await
}

/// The name of the one group that the tags belong to.
fn tagged(tags: &[Tag]) -> Result<&str> {
    errors::check_count(tags.len(), 50, "tags per call")?;
    let name = tags.first().and_then(|tag| tag.resource_id.as_deref());
    let name = name.filter(|_| tags.iter().all(|tag| tag.resource_id.as_deref() == name));
    name.ok_or_else(|| invalid("All tags must have the same ResourceId"))
}
