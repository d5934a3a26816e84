//! Alarms in the file. They depend on scaling policies, and on each other.

use anyhow::Context;
use node_client::api::{AUTOSCALING, CLOUDWATCH};
use node_client::{ApiConnection, text};
use serde_json::{Value, json};

use super::call::ResourceCall;
use super::names::{DeclaredKind, DeclaredResources, policy_of};
use super::plan::{merge, take};
use super::schema::{SCHEMA, trim};

const ACTIONS: [&str; 3] = ["AlarmActions", "OKActions", "InsufficientDataActions"];
/// An alarm cannot have keys of both sides.
const EXCLUSIVE_KEYS: [(&[&str], &[&str]); 2] = [
    (&["Statistic"], &["ExtendedStatistic", "EvaluateLowSampleCountPercentile"]),
    (
        &["Metrics"],
        &[
            "Namespace",
            "MetricName",
            "Dimensions",
            "Period",
            "Unit",
            "Statistic",
            "ExtendedStatistic",
        ],
    ),
];

/// CloudWatch replaces all settings at once, so those that have not changed are sent again.
pub(super) fn put(name: &str, current: &Value, changed: &Value) -> ResourceCall {
    let mut kept = trim(&SCHEMA["alarms"], current).unwrap_or_default();
    take(&mut kept, &["Tags"]);
    for (new, old) in
        EXCLUSIVE_KEYS.into_iter().flat_map(|(left, right)| [(left, right), (right, left)])
    {
        if new.iter().any(|key| changed.get(key).is_some()) {
            take(&mut kept, old);
        }
    }
    let mut input = merge(&kept, changed);
    input["AlarmName"] = name.into();
    // The file has no keys for these.
    for key in ["EvaluationWindow", "ActionConfiguration"] {
        input[key] = current[key].clone();
    }
    ResourceCall::PutAlarm(input)
}

/// Puts an alarm. First it looks up the policies that did not exist when the call was planned.
pub(super) async fn send(client: &mut ApiConnection, mut input: Value) -> anyhow::Result<Value> {
    for key in ACTIONS {
        for action in input[key].as_array_mut().into_iter().flatten() {
            let Some((group, policy)) = policy_of(text(action)) else { continue };
            let request = json!({"AutoScalingGroupName": group, "PolicyNames": [policy]});
            let found = client.invoke(AUTOSCALING, "DescribePolicies", &request).await?;
            let arn = found.pointer("/ScalingPolicies/0/PolicyARN");
            *action = arn.with_context(|| format!("{action} does not exist"))?.clone();
        }
    }
    let is_composite = input.get("AlarmRule").is_some();
    let operation = if is_composite { "PutCompositeAlarm" } else { "PutMetricAlarm" };
    client.invoke(CLOUDWATCH, operation, &input).await
}

/// Whether a target-tracking policy made this alarm. The policy makes it again.
pub(super) fn is_managed(alarm: &Value) -> bool {
    text(&alarm["AlarmName"]).starts_with("TargetTracking-")
        && text(&alarm["AlarmDescription"]).starts_with("DO NOT EDIT OR DELETE")
}

/// The resources in the order of their kinds. A composite alarm follows the alarms that it names.
pub(super) fn in_order(all: &DeclaredResources) -> Vec<(&(DeclaredKind, String), &Value)> {
    let (mut waiting, mut ordered): (Vec<_>, Vec<_>) =
        all.iter().partition(|(_, settings)| settings.get("AlarmRule").is_some());
    while !waiting.is_empty() {
        let is_blocked = |alarm| waiting.iter().any(|((_, other), _)| names(alarm, other));
        // CloudWatch reports a cycle.
        let next = waiting.iter().position(|(_, alarm)| !is_blocked(alarm)).unwrap_or(0);
        ordered.push(waiting.remove(next));
    }
    ordered
}

/// Whether a composite alarm names another one, alone or at the end of an ARN.
fn names(alarm: &Value, other: &str) -> bool {
    let rule = format!("{} ({})", text(&alarm["AlarmRule"]), text(&alarm["ActionsSuppressor"]));
    rule.match_indices(other).any(|(at, _)| {
        rule[..at].trim_end().ends_with(['(', '"', '\'', ':'])
            && rule[at + other.len()..].trim_start().starts_with([')', '"', '\''])
    })
}
