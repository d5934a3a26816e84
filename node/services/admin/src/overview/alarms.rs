//! Alarms as the map needs them: their state, what they watch, and what they act on.

use std::collections::BTreeSet;

use api_cloudwatch::StateValue;
use api_cloudwatch::alarm::{AlarmAction, AlarmDefinition};
use api_wire::foreign::excerpt;
use api_wire::validation::Enumeration;
use node_shared::records::{decode, local_items};
use raft::command::catalog::ResourceType;
use raft::group::Group;
use serde::{Deserialize, Serialize};
use tokio::task::consume_budget;

use super::scope::{OTHERS_MAX, OverviewScope, describe};

/// The most resources or alarms that one alarm is linked from.
const WATCHED_MAX: usize = 20;

/// The namespace and the dimension of the metrics of each type of resource.
const METERED: [(&str, &str, ResourceType); 7] = [
    ("AWS/SQS", "QueueName", ResourceType::Queue),
    ("AWS/SNS", "TopicName", ResourceType::Topic),
    ("AWS/Kinesis", "StreamName", ResourceType::Stream),
    ("AWS/KinesisVideo", "StreamName", ResourceType::VideoStream),
    ("AWS/KinesisAnalytics", "Application", ResourceType::Application),
    ("AWS/Lambda", "FunctionName", ResourceType::Function),
    ("AWS/Firehose", "DeliveryStreamName", ResourceType::DeliveryStream),
];

/// What an alarm's state means for an operator.
#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum AlarmState {
    #[default]
    Quiet,
    NoData,
    /// A low metric only triggers scaling policies. An idle group's alarm stays in this state.
    ScalingIn,
    /// A high metric only triggers scaling policies.
    ScalingOut,
    Firing,
}

#[derive(Serialize, Deserialize)]
pub(super) struct AlarmOutline {
    pub(super) arn: String,
    pub(super) name: String,
    pub(super) state: AlarmState,
    pub(super) reason: String,
    /// The ARNs of resources, as [`describe`] spells them.
    pub(super) watched: BTreeSet<String>,
    /// The names of the alarms in its rule.
    pub(super) children: Vec<String>,
    /// The ARNs of topics and functions.
    pub(super) notified: BTreeSet<String>,
    /// The names of scaling groups.
    pub(super) scaled: BTreeSet<String>,
}

/// The alarms in this node's replica, and whether some were left out. Firing ones are kept first.
pub(super) async fn outline_alarms(
    replica: &Group,
    scope: &OverviewScope,
) -> (Vec<AlarmOutline>, bool) {
    let mut items = local_items::<AlarmDefinition>(replica);
    let has_more = items.len() > OTHERS_MAX;
    if has_more {
        // A search is much cheaper than parsing.
        let is_firing = |json: &str| json.contains(r#""status":{"value":"ALARM""#);
        items.sort_by_cached_key(|item| !str::from_utf8(&item.value).is_ok_and(is_firing));
    }
    let mut all = Vec::new();
    for item in items.iter().take(OTHERS_MAX) {
        all.extend(
            decode::<AlarmDefinition>(&item.value).ok().map(|(_, alarm)| outline(&alarm, scope)),
        );
        consume_budget().await;
    }
    (all, has_more)
}

fn outline(alarm: &AlarmDefinition, scope: &OverviewScope) -> AlarmOutline {
    let config = &alarm.config;
    let (mut notified_arns, mut scaled_groups) = (BTreeSet::new(), BTreeSet::new());
    let enabled = alarm.all_actions().filter(|_| config.actions_enabled != Some(false));
    for action in enabled.filter_map(|arn| AlarmAction::parse(arn)) {
        match action {
            AlarmAction::Topic(arn) | AlarmAction::Function(arn) => {
                notified_arns.extend([arn.to_owned()])
            }
            AlarmAction::Policy(arn) => {
                scaled_groups.extend(api_autoscaling::policy::group_of(arn).map(str::to_owned));
            }
        }
    }
    let queried = config.metrics.iter().flatten().filter_map(|query| query.metric_stat.as_ref());
    let metrics = queried.map(|stat| (&stat.metric.namespace, &stat.metric.dimensions));
    let watched_arns =
        metrics.chain([(&config.namespace, &config.dimensions)]).filter_map(|metric| {
            let (_, name, of) = METERED.iter().find(|row| Some(row.0) == metric.0.as_deref())?;
            let dimension = metric.1.iter().flatten().find(|one| one.name == *name)?;
            Some(describe(&scope.key(*of, &dimension.value))?.1)
        });
    AlarmOutline {
        arn: alarm.arn.clone(),
        name: alarm.name().to_owned(),
        state: state(alarm),
        reason: excerpt(&alarm.status.reason),
        watched: watched_arns.take(WATCHED_MAX).collect(),
        children: alarm.children().into_iter().take(WATCHED_MAX).collect(),
        notified: notified_arns,
        scaled: scaled_groups,
    }
}

fn state(alarm: &AlarmDefinition) -> AlarmState {
    let actions = alarm.config.alarm_actions.as_deref().unwrap_or_default();
    let is_policy = |arn: &String| matches!(AlarmAction::parse(arn), Some(AlarmAction::Policy(_)));
    let only_scales = !actions.is_empty() && actions.iter().all(is_policy);
    let is_low = alarm.config.comparison_operator.is_some_and(|it| it.name().starts_with("Less"));
    match alarm.status.value {
        StateValue::Ok => AlarmState::Quiet,
        StateValue::InsufficientData => AlarmState::NoData,
        StateValue::Alarm if only_scales && is_low => AlarmState::ScalingIn,
        StateValue::Alarm if only_scales => AlarmState::ScalingOut,
        StateValue::Alarm => AlarmState::Firing,
    }
}
