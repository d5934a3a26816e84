//! The `Describe` operations. They read one group after another until the page is full.

use api_autoscaling::errors::{invalid, not_found};
use api_autoscaling::group::ScalingGroup;
use api_autoscaling::*;
use api_wire::error::ApiError;
use api_wire::page::ListIdentity;
use node_cloudwatch::alarms;
use node_shared::records::RecordStore;

use crate::stored::{self, StoredGroup};
use crate::{Context, Result};

/// How many names, or values of filters, a request may have.
const CHOICES_MAX: usize = 100;

pub(super) async fn describe_auto_scaling_groups(
    context: &Context<'_>,
    input: DescribeAutoScalingGroupsInput,
) -> Result<DescribeAutoScalingGroupsOutput> {
    let filters = filters(input.filters, |name| {
        matches!(name, "tag-key" | "tag-value") || name.starts_with("tag:")
    })?;
    let entries = |group: &ScalingGroup| {
        let fits = |filter| group.describe_tags().any(|tag| matches(filter, &tag));
        let mut own = group.describe();
        own.instances.take_if(|_| input.include_instances == Some(false));
        Vec::from_iter(filters.iter().all(fits).then_some((String::new(), own)))
    };
    let groups = Choice::of(input.auto_scaling_group_names)?;
    let (auto_scaling_groups, next_token) =
        page(context, groups, input.next_token, input.max_records, entries).await?;
    Ok(DescribeAutoScalingGroupsOutput { auto_scaling_groups, next_token })
}

pub(super) async fn describe_auto_scaling_instances(
    context: &Context<'_>,
    input: DescribeAutoScalingInstancesInput,
) -> Result<DescribeAutoScalingInstancesOutput> {
    let ids = Choice::of(input.instance_ids)?;
    let entries = |group: &ScalingGroup| {
        let chosen = group.describe_instances().filter(|own| ids.has(&own.instance_id));
        Vec::from_iter(chosen.map(|own| (own.instance_id.clone(), own)))
    };
    let (instances, next_token) =
        page(context, Choice::default(), input.next_token, input.max_records, entries).await?;
    Ok(DescribeAutoScalingInstancesOutput { auto_scaling_instances: Some(instances), next_token })
}

pub(super) async fn describe_tags(
    context: &Context<'_>,
    input: DescribeTagsInput,
) -> Result<DescribeTagsOutput> {
    let known = ["auto-scaling-group", "key", "value", "propagate-at-launch"];
    let filters = filters(input.filters, |name| known.contains(&name))?;
    let entries = |group: &ScalingGroup| {
        let tags = group.tags.keys().cloned().zip(group.describe_tags());
        Vec::from_iter(tags.filter(|(_, tag)| filters.iter().all(|own| matches(own, tag))))
    };
    let (tags, next_token) =
        page(context, Choice::default(), input.next_token, input.max_records, entries).await?;
    Ok(DescribeTagsOutput { tags: Some(tags), next_token })
}

pub(super) async fn describe_policies(
    context: &Context<'_>,
    input: DescribePoliciesInput,
) -> Result<DescribePoliciesOutput> {
    let (names, types) = (Choice::of(input.policy_names)?, Choice::of(input.policy_types)?);
    let alarms = alarms::by_action(&RecordStore::of_caller(context).await?).await?;
    let entries = |group: &ScalingGroup| {
        let chosen = group.policies.iter().filter(|(name, policy)| {
            let kind = policy.definition.policy_type.as_deref().unwrap_or_default();
            (names.has(name) || names.has(&policy.arn)) && types.has(kind)
        });
        Vec::from_iter(chosen.map(|(name, policy)| {
            let own = alarms.get(&policy.arn).into_iter().flatten().cloned();
            let own = own.map(|(name, arn)| Alarm { alarm_name: Some(name), alarm_arn: Some(arn) });
            (name.clone(), policy.describe(own.collect()))
        }))
    };
    let groups = existing(context, input.auto_scaling_group_name).await?;
    let (policies, next_token) =
        page(context, groups, input.next_token, input.max_records, entries).await?;
    Ok(DescribePoliciesOutput { scaling_policies: Some(policies), next_token })
}

pub(super) async fn describe_scaling_activities(
    context: &Context<'_>,
    input: DescribeScalingActivitiesInput,
) -> Result<DescribeScalingActivitiesOutput> {
    ensure!(input.include_deleted_groups != Some(true), "Deleted groups keep no activities");
    filters(input.filters, |_| false)?;
    let ids = Choice::of(input.activity_ids)?;
    // The newest come first, so their keys must be the smallest.
    let key = |id: &str| String::from_iter(id.bytes().map(|byte| char::from(!byte)));
    let entries = |group: &ScalingGroup| {
        let chosen = group.activities.iter().filter(|own| ids.has(&own.id));
        Vec::from_iter(chosen.map(|own| (key(&own.id), group.describe_activity(own))))
    };
    let groups = Choice(Vec::from_iter(input.auto_scaling_group_name));
    let size = input.max_records.or(Some(100));
    let (activities, next_token) = page(context, groups, input.next_token, size, entries).await?;
    Ok(DescribeScalingActivitiesOutput { activities, next_token })
}

pub(super) async fn describe_scheduled_actions(
    context: &Context<'_>,
    input: DescribeScheduledActionsInput,
) -> Result<DescribeScheduledActionsOutput> {
    let names = Choice::of(input.scheduled_action_names)?;
    let is_in_range = |time| input.start_time <= time && time <= input.end_time.or(time);
    let entries = |group: &ScalingGroup| {
        let all = group.schedules.keys().cloned().zip(group.describe_schedules());
        // As on AWS, names override the range of times.
        Vec::from_iter(all.filter(|(name, own)| {
            if names.0.is_empty() { is_in_range(own.start_time) } else { names.has(name) }
        }))
    };
    let groups = existing(context, input.auto_scaling_group_name).await?;
    let (actions, next_token) =
        page(context, groups, input.next_token, input.max_records, entries).await?;
    Ok(DescribeScheduledActionsOutput { scheduled_update_group_actions: Some(actions), next_token })
}

pub(super) async fn describe_notification_configurations(
    context: &Context<'_>,
    input: DescribeNotificationConfigurationsInput,
) -> Result<DescribeNotificationConfigurationsOutput> {
    let entries = |group: &ScalingGroup| {
        let pairs =
            group.topics.iter().flat_map(|(topic, kinds)| std::iter::repeat(topic).zip(kinds));
        Vec::from_iter(pairs.map(|(topic, kind)| {
            let own = NotificationConfiguration {
                auto_scaling_group_name: Some(group.name.clone()),
                topic_arn: Some(topic.clone()),
                notification_type: Some(kind.clone()),
            };
            (format!("{topic} {kind}"), own)
        }))
    };
    let groups = Choice::of(input.auto_scaling_group_names)?;
    let (notification_configurations, next_token) =
        page(context, groups, input.next_token, input.max_records, entries).await?;
    Ok(DescribeNotificationConfigurationsOutput { notification_configurations, next_token })
}

/// One page of the groups' entries, by group and by the entries' keys, and the next page's token.
async fn page<T>(
    context: &Context<'_>,
    groups: Choice,
    token: Option<String>,
    size: Option<u32>,
    entries: impl Fn(&ScalingGroup) -> Vec<(String, T)>,
) -> Result<(Vec<T>, Option<String>)> {
    let state = RecordStore::of_caller(context).await?;
    let list = ListIdentity::of(&[&context.action(), &state.account, &state.region]);
    let start = token.map(|token| list.open(&token)).transpose();
    let start =
        start.map_err(|_| ApiError::new(&specs::INVALID_NEXT_TOKEN, "Invalid NextToken"))?;
    let start = start.as_ref().and_then(|own| own.split_once(':')).unwrap_or_default();
    let (mut names, mut page) = (stored::names(&state).await?, Vec::new());
    names.retain(|name| groups.has(name) && name.as_str() >= start.0);
    for name in names {
        let group = state.get(&name).await?;
        let mut all = group.map_or_else(Vec::new, |StoredGroup(group)| entries(&group));
        all.retain(|(key, _)| (name.as_str(), key.as_str()) >= start);
        all.sort_by(|left, right| left.0.cmp(&right.0));
        for (key, entry) in all {
            if page.len() == size.unwrap_or(50) as usize {
                return Ok((page, Some(list.token(&format!("{name}:{key}")))));
            }
            page.push(entry);
        }
        tokio::task::yield_now().await;
    }
    Ok((page, None))
}

/// The values that a request asks for. An empty list means all.
#[derive(Default)]
struct Choice(Vec<String>);

impl Choice {
    fn of(values: Option<Vec<String>>) -> Result<Choice> {
        let values = values.unwrap_or_default();
        ensure!(values.len() <= CHOICES_MAX, "A list may have at most {CHOICES_MAX} members");
        Ok(Choice(values))
    }

    fn has(&self, value: &str) -> bool {
        self.0.is_empty() || self.0.iter().any(|own| own == value)
    }
}

/// All groups, or the named one, which must exist.
async fn existing(context: &Context<'_>, name: Option<String>) -> Result<Choice> {
    let names = stored::names(&RecordStore::of_caller(context).await?).await?;
    match name {
        Some(name) if !names.contains(&name) => Err(not_found("AutoScalingGroup", &name)),
        name => Ok(Choice(Vec::from_iter(name))),
    }
}

fn filters(
    given: Option<Vec<Filter>>,
    is_known: impl Fn(&str) -> bool,
) -> Result<Vec<(String, Choice)>> {
    let given = given.unwrap_or_default();
    ensure!(given.len() <= 10, "A request may have at most 10 filters");
    let parse = |filter: Filter| match filter.name.unwrap_or_default() {
        name if is_known(&name) => Ok((name, Choice::of(filter.values)?)),
        name => Err(invalid(format!("The filter '{name}' is not supported"))),
    };
    given.into_iter().map(parse).collect()
}

fn matches((name, values): &(String, Choice), tag: &TagDescription) -> bool {
    let has = |value: &Option<String>| value.as_ref().is_some_and(|own| values.has(own));
    match name.as_str() {
        "auto-scaling-group" => has(&tag.resource_id),
        "key" | "tag-key" => has(&tag.key),
        "value" | "tag-value" => has(&tag.value),
        "propagate-at-launch" => has(&tag.propagate_at_launch.map(|own| own.to_string())),
        _ => name.strip_prefix("tag:") == tag.key.as_deref() && has(&tag.value),
    }
}
