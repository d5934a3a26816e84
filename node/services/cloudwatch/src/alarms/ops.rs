//! The operations that change alarms, and those for tags.

use api_cloudwatch::alarm::{AlarmDefinition, AlarmStatus, HistoryEntry, checked_tags};
use api_cloudwatch::errors::{invalid, validation};
use api_cloudwatch::*;
use api_wire::error::ApiError;
use node_core::access::{ConditionKeys, PolicyTarget, request_tags, tag_keys};
use node_core::service::ServiceRequest;
use node_shared::records::{RecordStore, RecordTransaction, update};
use serde_json::Value;

use super::{Result, arn, children, delete_managed, put};
use crate::CloudWatch;
use crate::permissions::action;

pub(super) type AlarmContext<'a> = node_core::service::HandlerContext<'a, CloudWatch>;

// Policies can test an alarm's tags, which are not in the catalog. So each of these handlers gets
// its alarms from `get_authorized`.
node_core::permissions! { CloudWatch, |context, input|
    PutMetricAlarmInput, PutCompositeAlarmInput, DeleteAlarmsInput, SetAlarmStateInput,
    EnableAlarmActionsInput, DisableAlarmActionsInput, DescribeAlarmsInput,
    DescribeAlarmHistoryInput, TagResourceInput, UntagResourceInput, ListTagsForResourceInput
        => Ok(());
    DescribeAlarmsForMetricInput
        => context.authorize(&action(context), &PolicyTarget::any(), &ConditionKeys::default());
}

/// Reads an alarm, and checks that the caller may perform the operation on it.
pub(super) async fn get_authorized(
    request: &ServiceRequest<'_>,
    transaction: &RecordTransaction,
    name: &str,
    keys: &ConditionKeys,
) -> Result<Option<AlarmDefinition>> {
    let alarm = transaction.get::<AlarmDefinition>(name).await?;
    let target = match &alarm {
        Some(alarm) => PolicyTarget::new(&alarm.arn, "", &alarm.tags),
        None => PolicyTarget::named(arn(&transaction.state, name)),
    };
    request.authorize(&action(request), &target, keys)?;
    Ok(alarm)
}

/// Checks that the caller may perform the operation on any alarm.
pub(super) fn authorize_all(
    request: &ServiceRequest<'_>,
    state: &RecordStore,
    keys: &ConditionKeys,
) -> Result<()> {
    request.authorize(&action(request), &PolicyTarget::named(arn(state, "*")), keys)
}

/// The existing alarms among `names`. A call without names needs the permission for all alarms.
pub(super) async fn all_authorized(
    request: &ServiceRequest<'_>,
    transaction: &RecordTransaction,
    names: &[String],
) -> Result<Vec<AlarmDefinition>> {
    let (mut alarms, keys) = (Vec::new(), ConditionKeys::default());
    if names.is_empty() {
        authorize_all(request, &transaction.state, &keys)?;
    }
    for name in std::collections::BTreeSet::from_iter(names) {
        alarms.extend(get_authorized(request, transaction, name, &keys).await?);
    }
    Ok(alarms)
}

pub(crate) async fn put_metric_alarm(
    context: &AlarmContext<'_>,
    input: PutMetricAlarmInput,
) -> Result<EmptyOutput> {
    let arn = arn(&RecordStore::of_caller(context).await?, &input.alarm_name);
    put_alarm(context, &AlarmDefinition::metric(arn, input)?).await
}

pub(crate) async fn put_composite_alarm(
    context: &AlarmContext<'_>,
    input: PutCompositeAlarmInput,
) -> Result<EmptyOutput> {
    let arn = arn(&RecordStore::of_caller(context).await?, &input.alarm_name);
    put_alarm(context, &AlarmDefinition::composite(arn, input)?).await
}

async fn put_alarm(context: &AlarmContext<'_>, alarm: &AlarmDefinition) -> Result<EmptyOutput> {
    let with_action =
        |keys: ConditionKeys, action: &String| keys.with("cloudwatch:AlarmActions", action);
    let keys = &alarm.all_actions().fold(request_tags(&alarm.tags), with_action);
    update(context, |transaction| async move {
        let old = get_authorized(context, &transaction, alarm.name(), keys).await?;
        if old.is_none() && !alarm.tags.is_empty() {
            context.authorize("cloudwatch:TagResource", &PolicyTarget::named(&alarm.arn), keys)?;
        }
        // As on AWS: a rule reveals the state of any alarm.
        if alarm.rule.is_some() {
            authorize_all(context, &transaction.state, keys)?;
        }
        put(&transaction, alarm.clone()).await?;
        Ok(EmptyOutput {})
    })
    .await
}

pub(crate) async fn delete_alarms(
    context: &AlarmContext<'_>,
    input: DeleteAlarmsInput,
) -> Result<EmptyOutput> {
    let names = &input.alarm_names;
    update(context, |transaction| async move {
        for alarm in all_authorized(context, &transaction, names).await? {
            let name = alarm.name();
            if let Some(parent) = alarm.parents.iter().find(|parent| !names.contains(parent)) {
                return Err(validation(format!("The composite alarm {parent} depends on {name}.")));
            }
            delete_managed(&transaction, name).await?;
        }
        Ok(EmptyOutput {})
    })
    .await
}

pub(crate) async fn set_alarm_state(
    context: &AlarmContext<'_>,
    input: SetAlarmStateInput,
) -> Result<EmptyOutput> {
    let name = &input.alarm_name;
    let status = &AlarmStatus {
        value: input.state_value,
        reason: input.state_reason,
        data: input.state_reason_data.filter(|data| !data.is_empty()),
    };
    let data = status.parsed_data();
    if status.data.is_some() && data.is_null() {
        return Err(ApiError::new(&specs::INVALID_FORMAT_FAULT, "StateReasonData must be JSON."));
    }
    let values = data["recentDatapoints"].as_array().into_iter().flatten();
    let values = &Vec::from_iter(values.filter_map(Value::as_f64));
    update(context, |transaction| async move {
        let alarm = get_authorized(context, &transaction, name, &ConditionKeys::default()).await?;
        // AWS gives no message here.
        let mut alarm = alarm.ok_or_else(|| ApiError::new(&specs::RESOURCE_NOT_FOUND, ""))?;
        let children = children(&transaction, &alarm).await?;
        alarm.held_at = Some(children.iter().map(|child| child.changes).sum());
        alarm.due_ms = alarm.next_due_ms(transaction.now.0);
        let alarms = &context.service.alarms;
        alarms.enter(&transaction, alarm, status.clone(), values).await?;
        Ok(EmptyOutput {})
    })
    .await
}

pub(crate) async fn enable_alarm_actions(
    context: &AlarmContext<'_>,
    input: EnableAlarmActionsInput,
) -> Result<EmptyOutput> {
    switch_actions(context, &input.alarm_names, true).await
}

pub(crate) async fn disable_alarm_actions(
    context: &AlarmContext<'_>,
    input: DisableAlarmActionsInput,
) -> Result<EmptyOutput> {
    switch_actions(context, &input.alarm_names, false).await
}

async fn switch_actions(
    context: &AlarmContext<'_>,
    names: &[String],
    enabled: bool,
) -> Result<EmptyOutput> {
    update(context, |transaction| async move {
        for mut alarm in all_authorized(context, &transaction, names).await? {
            (alarm.config.actions_enabled, alarm.configured_ms) =
                (Some(enabled), transaction.now.0);
            let entry = HistoryEntry::configuration(&alarm, "Update", transaction.now.0);
            transaction.append(alarm.name(), &entry);
            transaction.put(alarm.name(), &alarm).await?;
        }
        Ok(EmptyOutput {})
    })
    .await
}

pub(crate) async fn tag_resource(
    context: &AlarmContext<'_>,
    input: TagResourceInput,
) -> Result<TagResourceOutput> {
    let TagResourceInput { resource_arn, tags } = &input;
    let keys = &request_tags(tags.iter().map(|tag| (&tag.key, &tag.value)));
    update(context, |transaction| async move {
        let mut alarm = by_arn(context, &transaction, resource_arn, keys).await??;
        alarm.tags = checked_tags(alarm.tags, tags)?;
        transaction.put(alarm.name(), &alarm).await?;
        Ok(TagResourceOutput {})
    })
    .await
}

pub(crate) async fn untag_resource(
    context: &AlarmContext<'_>,
    input: UntagResourceInput,
) -> Result<UntagResourceOutput> {
    let (input, keys) = (&input, &tag_keys(&input.tag_keys));
    update(context, |transaction| async move {
        let mut alarm = by_arn(context, &transaction, &input.resource_arn, keys).await??;
        alarm.tags.retain(|key, _| !input.tag_keys.contains(key));
        transaction.put(alarm.name(), &alarm).await?;
        Ok(UntagResourceOutput {})
    })
    .await
}

pub(crate) async fn list_tags_for_resource(
    context: &AlarmContext<'_>,
    input: ListTagsForResourceInput,
) -> Result<ListTagsForResourceOutput> {
    let reads = RecordStore::of_caller(context).await?.begin();
    let alarm = by_arn(context, &reads, &input.resource_arn, &ConditionKeys::default()).await?;
    let tags = alarm.map(|alarm| alarm.tags).unwrap_or_default();
    let tags = Some(tags.into_iter().map(|(key, value)| Tag { key, value }).collect());
    Ok(ListTagsForResourceOutput { tags })
}

/// The inner error says that the alarm does not exist.
async fn by_arn(
    request: &ServiceRequest<'_>,
    transaction: &RecordTransaction,
    given: &str,
    keys: &ConditionKeys,
) -> Result<Result<AlarmDefinition>> {
    let Some(name) = given.strip_prefix(&arn(&transaction.state, "")) else {
        request.authorize(&action(request), &PolicyTarget::named(given), keys)?;
        return Err(invalid("ResourceARN", given));
    };
    let alarm = get_authorized(request, transaction, name, keys).await?;
    let absent = format!("The alarm {name} does not exist.");
    Ok(alarm.ok_or_else(|| ApiError::new(&specs::RESOURCE_NOT_FOUND_EXCEPTION, absent)))
}
