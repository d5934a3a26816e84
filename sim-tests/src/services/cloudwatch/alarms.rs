//! Two alarms notify one topic, and each adds one to a group's capacity.
//!
//! The client keeps setting the first to `ALARM`, and evaluations reset it. The second stays in
//! `ALARM`. Source of the rules: `node/services/cloudwatch/alarms.md`.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use serde_json::{Value, json};
use tokio::time::{sleep, timeout};

use super::{CLOUDWATCH, gauges};
use crate::history::CallOutcome;
use crate::now::now;
use crate::services::s3::{done, text};
use crate::services::sns::SNS;
use crate::services::sqs::SQS;
use crate::services::{
    CallStyle, ClientRequest, SimService, WireRequest, Workload, WorkloadContext,
};

/// It runs only if the scenario asks for it.
pub(super) const ALARMS: Workload = Workload {
    name: "alarms",
    weight: 0,
    end_phase: Duration::from_secs(400),
    run: |context| Box::pin(run(context)),
};

/// Calls to these are recorded as CloudWatch's, because their own rules expect other senders.
pub(super) const QUEUES: SimService = SimService { wire: SQS.wire, ..CLOUDWATCH };
const TOPICS: SimService = SimService { wire: SNS.wire, ..CLOUDWATCH };
const GROUPS: SimService =
    SimService { wire: WireRequest::Form { version: "2011-01-01", maps: &[] }, ..CLOUDWATCH };

/// Far longer than an evaluation or a delivery takes once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(150);
/// The least time between two steps of an alarm that stays in its state.
const REPEAT_SECONDS: u64 = 55;
/// Few enough that the group never reaches its maximum.
const SETS_MAX: u64 = 200;

/// The new state and its reason.
type Change = [String; 2];

async fn run(context: WorkloadContext) -> Result<()> {
    // Faults may prevent this until the load ends.
    let left = context.setting.load_end.saturating_sub(now());
    let Ok(policy) = timeout(left, create_policy(&context)).await else {
        return Ok(());
    };
    let (policy, (topic, queue)) = (policy?, create_topic(&context).await?);
    let names = ["reset", "steady"].map(|kind| format!("{}-{kind}", context.name));
    let began = now();
    for (name, (threshold, missing)) in names.iter().zip([(2, "notBreaching"), (0, "breaching")]) {
        let input = json!({
            "AlarmName": name, "Namespace": context.name, "MetricName": "ones", "Period": 10,
            "Statistic": "Maximum", "ComparisonOperator": "GreaterThanThreshold",
            "Threshold": threshold, "EvaluationPeriods": 1, "TreatMissingData": missing,
            "AlarmActions": [topic, policy], "OKActions": [topic],
        });
        done(&context, &CLOUDWATCH, "PutMetricAlarm", input).await?;
    }
    let (puts, ()) = tokio::try_join!(load(&context, &names[0]), gauges::load(&context))?;
    context.phase("waits for evaluations");
    let now_seconds = settle(&context, &names).await?;
    done(&context, &CLOUDWATCH, "DeleteAlarms", json!({"AlarmNames": names})).await?;
    let repeats_max = (now() - began + context.setting.clock_slack).as_secs() / REPEAT_SECONDS;
    let changes =
        [changes(&context, &names[0]).await?, changes(&context, &names[1]).await?].concat();
    check_steps(&context, &changes, repeats_max).await?;
    check_announced(&context, &queue, changes).await?;
    gauges::check(&context, now_seconds).await?;
    check_puts(&context, now_seconds, puts).await
}

async fn create_policy(context: &WorkloadContext) -> Result<Value> {
    let name = &context.name;
    let input = json!({
        "AutoScalingGroupName": name, "LaunchTemplate": {"LaunchTemplateName": name},
        "MinSize": 0, "MaxSize": 2 * SETS_MAX, "AvailabilityZones": ["us-east-1a"],
    });
    if let Err(error) = done(context, &GROUPS, "CreateAutoScalingGroup", input).await {
        // An earlier call with an unknown outcome may have created it.
        ensure!(error.to_string().contains("AlreadyExists"), error);
    }
    let input = json!({
        "AutoScalingGroupName": name, "PolicyName": "out", "Cooldown": 0,
        "AdjustmentType": "ChangeInCapacity", "ScalingAdjustment": 1,
    });
    Ok(done(context, &GROUPS, "PutScalingPolicy", input).await?["PolicyARN"].take())
}

/// Returns the topic's ARN and the URL of its queue.
async fn create_topic(context: &WorkloadContext) -> Result<(Value, Value)> {
    let input = json!({"QueueName": context.name, "Attributes": {"VisibilityTimeout": "40"}});
    let queue = done(context, &QUEUES, "CreateQueue", input).await?["QueueUrl"].take();
    let input = json!({"Name": context.name});
    let topic = done(context, &TOPICS, "CreateTopic", input).await?["TopicArn"].take();
    let input = json!({
        "TopicArn": topic, "Protocol": "sqs", "Endpoint": text(&topic).replace(":sns:", ":sqs:"),
        "Attributes": {"RawMessageDelivery": "true"},
    });
    done(context, &TOPICS, "Subscribe", input).await?;
    Ok((topic, queue))
}

/// Sets states and puts samples. Returns how many samples may have been stored.
async fn load(context: &WorkloadContext, name: &str) -> Result<RangeInclusive<u64>> {
    let (mut rng, mut acknowledged, mut rounds) = (context.rng.child("load"), 0, 0);
    while context.is_loading() && rounds < SETS_MAX {
        rounds += 1;
        let (state, reason) = (rng.pick(&["ALARM", "OK"]), format!("set {rounds}"));
        let input = json!({"AlarmName": name, "StateValue": state, "StateReason": reason});
        is_acknowledged(context, "SetAlarmState", input).await?;
        let data = json!({"MetricName": "ones", "Value": 1, "StorageResolution": 1});
        let input = json!({"Namespace": context.name, "MetricData": [data]});
        acknowledged += u64::from(is_acknowledged(context, "PutMetricData", input).await?);
        context.pause(&mut rng, 1_000).await;
    }
    Ok(acknowledged..=rounds)
}

async fn is_acknowledged(
    context: &WorkloadContext,
    operation: &'static str,
    input: Value,
) -> Result<bool> {
    let request = ClientRequest { service: &CLOUDWATCH, label: &context.name, operation, input };
    match context.client.call_with(CallStyle::SDK_DEFAULT, request).await {
        CallOutcome::Rejected(error) => bail!("{operation}: {error}"),
        outcome => Ok(outcome.done().is_some()),
    }
}

/// Waits until both alarms have the state of their metric. Returns a time of the cluster.
async fn settle(context: &WorkloadContext, names: &[String; 2]) -> Result<f64> {
    let input = json!({"AlarmName": names[0], "StateValue": "ALARM", "StateReason": "last"});
    done(context, &CLOUDWATCH, "SetAlarmState", input).await?;
    let until = now().max(context.setting.load_end) + TIMEOUT;
    loop {
        let found =
            done(context, &CLOUDWATCH, "DescribeAlarms", json!({"AlarmNames": names})).await?;
        let [reset, steady] = [0, 1].map(|index| &found["MetricAlarms"][index]);
        if reset["StateValue"] == "OK" && steady["StateValue"] == "ALARM" {
            return Ok(reset["StateUpdatedTimestamp"].as_f64().unwrap_or_default());
        }
        ensure!(now() < until, "evaluated: the alarms are still {found}");
        sleep(Duration::from_secs(2)).await;
    }
}

async fn changes(context: &WorkloadContext, name: &str) -> Result<Vec<Change>> {
    let mut input = json!({"AlarmName": name, "HistoryItemType": "StateUpdate"});
    let mut changes = Vec::new();
    loop {
        let mut page = done(context, &CLOUDWATCH, "DescribeAlarmHistory", input.clone()).await?;
        for item in items(&page["AlarmHistoryItems"]) {
            let data: Value = serde_json::from_str(text(&item["HistoryData"]))?;
            changes
                .push(["stateValue", "stateReason"].map(|key| text(&data["newState"][key]).into()));
        }
        match page["NextToken"].take() {
            Value::Null => return Ok(changes),
            token => input["NextToken"] = token,
        }
    }
}

async fn check_steps(
    context: &WorkloadContext,
    changes: &[Change],
    repeats_max: u64,
) -> Result<()> {
    let mut seen = BTreeSet::new();
    for [_, reason] in changes.iter().filter(|[_, reason]| reason.starts_with("set ")) {
        ensure!(seen.insert(reason), "stepped once: {reason} took effect twice");
    }
    let input = json!({"AutoScalingGroupNames": [context.name]});
    let groups = done(context, &GROUPS, "DescribeAutoScalingGroups", input).await?;
    let capacity = groups["AutoScalingGroups"][0]["DesiredCapacity"].as_u64();
    let steps = changes.iter().filter(|[state, _]| state == "ALARM").count() as u64;
    ensure!(
        (Some(steps)..=Some(steps + repeats_max)).contains(&capacity),
        "stepped once: {steps} changes and up to {repeats_max} repeats gave {capacity:?}"
    );
    Ok(())
}

async fn check_announced(
    context: &WorkloadContext,
    queue: &Value,
    mut changes: Vec<Change>,
) -> Result<()> {
    context.phase("waits for notifications");
    let (until, mut received) = (now() + TIMEOUT, BTreeMap::new());
    while now() < until {
        let input = json!({"QueueUrl": queue, "MaxNumberOfMessages": 10, "WaitTimeSeconds": 3});
        let reply = done(context, &QUEUES, "ReceiveMessage", input).await?;
        if received.len() >= changes.len() && reply["Messages"][0].is_null() {
            break;
        }
        for message in items(&reply["Messages"]) {
            let body: Value = serde_json::from_str(text(&message["Body"]))?;
            let change: Change =
                ["NewStateValue", "NewStateReason"].map(|key| text(&body[key]).into());
            received.insert(message["MessageId"].to_string(), change);
        }
    }
    for announced in received.values() {
        match changes.iter().position(|change| change == announced) {
            Some(index) => _ = changes.swap_remove(index),
            None => bail!("announced: {announced:?} came more often than it happened"),
        }
    }
    ensure!(changes.is_empty(), "announced: no notification for {changes:?}");
    Ok(())
}

async fn check_puts(
    context: &WorkloadContext,
    now_seconds: f64,
    puts: RangeInclusive<u64>,
) -> Result<()> {
    let input = json!({
        "Namespace": context.name, "MetricName": "ones", "Statistics": ["Sum"], "Period": 3600,
        "StartTime": now_seconds - 7200.0, "EndTime": now_seconds + 7200.0,
    });
    let reply = done(context, &CLOUDWATCH, "GetMetricStatistics", input).await?;
    let sum: f64 = items(&reply["Datapoints"]).filter_map(|point| point["Sum"].as_f64()).sum();
    ensure!(puts.contains(&(sum as u64)), "counted once: {puts:?} puts gave {sum}");
    Ok(())
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}
