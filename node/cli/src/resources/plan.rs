//! Turns the difference between a declared and an existing resource into calls. It sends none.

use anyhow::{Context, bail, ensure};
use node_client::api::{
    ANALYTICS, AUTOSCALING, CLOUDWATCH, DYNAMODB, FIREHOSE, KINESIS, SNS, SQS, VIDEO,
};
use node_client::text;
use serde_json::{Value, json};

use super::call::ResourceCall::{self, Invoke, Lambda, S3, UpdateVideo};
use super::call::{FUNCTIONS, MAPPINGS, encode};
use super::names::DeclaredKind;
use super::read::is_pending;
use super::schema::{LINKS, SCHEMA, changes, items, members, trim};
use super::{alarms, applications, xml};

/// One line of the report, and the calls that make it true.
pub(super) struct ApplyStep {
    /// Links wait until all resources exist, so resources may refer to each other.
    pub(super) is_link: bool,
    pub(super) action: &'static str,
    pub(super) resource: String,
    pub(super) detail: String,
    pub(super) calls: Vec<ResourceCall>,
}

pub(super) struct ApplyPlan<'a> {
    pub(super) kind: DeclaredKind,
    pub(super) name: &'a str,
    pub(super) arn: &'a str,
    pub(super) region: &'a str,
    /// The resource's description, or null if it does not exist.
    pub(super) current: &'a Value,
    pub(super) steps: &'a mut Vec<ApplyStep>,
}

/// Keys that a new resource gets by a further call.
const AFTER_CREATION: &[&str] = &[
    "EnabledMetrics",
    "KeyId",
    "ReservedConcurrentExecutions",
    "RetentionPeriodHours",
    "Tags",
    "TimeToLiveSpecification",
];

impl ApplyPlan<'_> {
    /// Adds the steps that lead to `wanted`. Fails if a difference cannot be updated.
    pub(super) fn add(&mut self, mut wanted: Value) -> anyhow::Result<()> {
        let schema = &SCHEMA[self.kind.section()];
        let links = take(&mut wanted, &LINKS);
        let mut changed = difference(schema, &wanted, self.current);
        take(&mut changed, &["DesiredCapacity"]);
        let redrive = take(&mut changed, &["RedrivePolicy"]);
        if self.current.is_null() {
            take(&mut wanted, AFTER_CREATION);
            take(&mut wanted, &["RedrivePolicy"]);
            let mut calls = vec![self.create(wanted)];
            calls.extend(self.update(take(&mut changed, AFTER_CREATION))?);
            self.push(false, "create", String::new(), calls);
        } else {
            self.push(false, "update", keys(&changed), self.update(changed)?);
        }
        self.push(true, "update", keys(&redrive), self.update(redrive)?);
        for wanted in items(&links["Subscriptions"]) {
            self.subscription(&schema["Subscriptions"][0], wanted.clone());
        }
        for wanted in items(&links["EventSourceMappings"]) {
            self.mapping(&schema["EventSourceMappings"][0], wanted)?;
        }
        for wanted in items(&links["Policies"]) {
            self.policy(&schema["Policies"][0], wanted);
        }
        self.notifications(&schema["Notifications"][0], items(&links["Notifications"]));
        Ok(())
    }

    fn push(
        &mut self,
        is_link: bool,
        action: &'static str,
        detail: String,
        calls: Vec<ResourceCall>,
    ) {
        if !calls.is_empty() || action == "skip" {
            let resource = format!("{}.{}", self.kind.section(), self.name);
            self.steps.push(ApplyStep { is_link, action, resource, detail, calls });
        }
    }

    fn create(&self, input: Value) -> ResourceCall {
        let name = self.name;
        let named = |key: &str| merge(&input, &json!({key: name}));
        match self.kind {
            DeclaredKind::Queue => Invoke(
                SQS,
                "CreateQueue",
                json!({"QueueName": name, "Attributes": attributes(&input)}),
            ),
            DeclaredKind::Topic => {
                Invoke(SNS, "CreateTopic", json!({"Name": name, "Attributes": attributes(&input)}))
            }
            DeclaredKind::Stream => Invoke(KINESIS, "CreateStream", named("StreamName")),
            DeclaredKind::Table => Invoke(DYNAMODB, "CreateTable", named("TableName")),
            DeclaredKind::Function => Lambda("POST", FUNCTIONS.to_owned(), named("FunctionName")),
            DeclaredKind::DeliveryStream => {
                Invoke(FIREHOSE, "CreateDeliveryStream", named("DeliveryStreamName"))
            }
            DeclaredKind::VideoStream => Invoke(VIDEO, "CreateStream", named("StreamName")),
            DeclaredKind::Application => applications::create(name, input),
            DeclaredKind::ScalingGroup => {
                Invoke(AUTOSCALING, "CreateAutoScalingGroup", named("AutoScalingGroupName"))
            }
            DeclaredKind::Alarm => alarms::put(name, self.current, &input),
            DeclaredKind::Bucket if self.region == "us-east-1" => {
                S3("PUT", format!("/{name}"), String::new())
            }
            DeclaredKind::Bucket => {
                let region = xml::element("LocationConstraint", self.region);
                S3("PUT", format!("/{name}"), xml::element("CreateBucketConfiguration", &region))
            }
        }
    }

    fn update(&self, mut changed: Value) -> anyhow::Result<Vec<ResourceCall>> {
        let (name, arn, current) = (self.name, self.arn, self.current);
        let mut calls = Vec::new();
        // Settings that depend on each other go into one call.
        let mut together = json!({});
        // A stream's mode comes before its shard count, which keeps the stream busy.
        let last = take(&mut changed, &["ShardCount"]);
        for (key, value) in members(&changed).chain(members(&last)) {
            let fixed = || format!("{key} differs, and apply cannot change it");
            calls.push(match (self.kind, key.as_str()) {
                (_, "Tags") => self.tag(value),
                (DeclaredKind::Topic, _) => set("SetTopicAttributes", "TopicArn", arn, key, value),
                (DeclaredKind::Stream, _) => self.set_in_stream(key, value).with_context(fixed)?,
                (_, "TimeToLiveSpecification") => {
                    Invoke(DYNAMODB, "UpdateTimeToLive", json!({"TableName": name, key: value}))
                }
                (_, "Code") => Lambda("PUT", format!("{FUNCTIONS}/{name}/code"), value.clone()),
                (_, "ReservedConcurrentExecutions") => Lambda(
                    "PUT",
                    format!("/2017-10-31/functions/{name}/concurrency"),
                    json!({key: value}),
                ),
                (_, "ExtendedS3DestinationConfiguration") => {
                    let input = json!({
                        "DeliveryStreamName": name,
                        "CurrentDeliveryStreamVersionId": current["VersionId"],
                        "DestinationId": current["Destinations"][0]["DestinationId"],
                        "ExtendedS3DestinationUpdate": value,
                    });
                    Invoke(FIREHOSE, "UpdateDestination", input)
                }
                (_, "DataRetentionInHours") => self.video_retention(value),
                (_, "EnabledMetrics") => {
                    let input = json!({"Granularity": "1Minute", "Metrics": value});
                    self.on_group("EnableMetricsCollection", &input)
                }
                _ if self.is_set_together(key) => {
                    together[key] = value.clone();
                    continue;
                }
                _ => bail!(fixed()),
            });
        }
        calls.extend((together != json!({})).then(|| self.set_together(together)));
        Ok(calls)
    }

    fn set_in_stream(&self, key: &str, value: &Value) -> Option<ResourceCall> {
        let member = json!({key: value});
        let (operation, input) = match key {
            "RetentionPeriodHours" if value.as_u64() < self.current[key].as_u64() => {
                ("DecreaseStreamRetentionPeriod", member)
            }
            "RetentionPeriodHours" => ("IncreaseStreamRetentionPeriod", member),
            "StreamModeDetails" => ("UpdateStreamMode", member),
            "MaxRecordSizeInKiB" => ("UpdateMaxRecordSize", member),
            "KeyId" => ("StartStreamEncryption", json!({key: value, "EncryptionType": "KMS"})),
            "ShardCount" => {
                let input = json!({"TargetShardCount": value, "ScalingType": "UNIFORM_SCALING"});
                ("UpdateShardCount", input)
            }
            _ => return None,
        };
        Some(Invoke(KINESIS, operation, merge(&input, &json!({"StreamARN": self.arn}))))
    }

    fn is_set_together(&self, key: &str) -> bool {
        match self.kind {
            DeclaredKind::Queue
            | DeclaredKind::Function
            | DeclaredKind::ScalingGroup
            | DeclaredKind::Alarm => true,
            DeclaredKind::Application => !matches!(key, "ApplicationDescription" | "LogStreamARN"),
            DeclaredKind::VideoStream => key != "KmsKeyId",
            _ => {
                matches!(key, "BillingMode" | "DeletionProtectionEnabled" | "ProvisionedThroughput")
            }
        }
    }

    fn set_together(&self, settings: Value) -> ResourceCall {
        let ApplyPlan { name, current, .. } = *self;
        let named = |key: &str| merge(&settings, &json!({key: name}));
        match self.kind {
            DeclaredKind::Queue => {
                let input = json!({"QueueUrl": name, "Attributes": attributes(&settings)});
                Invoke(SQS, "SetQueueAttributes", input)
            }
            DeclaredKind::Function => {
                Lambda("PUT", format!("{FUNCTIONS}/{name}/configuration"), settings)
            }
            DeclaredKind::VideoStream => UpdateVideo("UpdateStream", named("StreamName")),
            DeclaredKind::Application => applications::update(name, current, settings),
            DeclaredKind::ScalingGroup => self.on_group("UpdateAutoScalingGroup", &settings),
            DeclaredKind::Alarm => alarms::put(name, current, &settings),
            _ => Invoke(DYNAMODB, "UpdateTable", named("TableName")),
        }
    }

    fn on_group(&self, operation: &'static str, input: &Value) -> ResourceCall {
        Invoke(AUTOSCALING, operation, merge(input, &json!({"AutoScalingGroupName": self.name})))
    }

    fn video_retention(&self, hours: &Value) -> ResourceCall {
        let [new, old] = [hours, &self.current["DataRetentionInHours"]]
            .map(|hours| hours.as_f64().unwrap_or_default() as i64);
        let direction = if new > old { "INCREASE" } else { "DECREASE" };
        let input = json!({
            "StreamName": self.name,
            "Operation": format!("{direction}_DATA_RETENTION"),
            "DataRetentionChangeInHours": new.abs_diff(old),
        });
        UpdateVideo("UpdateDataRetention", input)
    }

    fn tag(&self, tags: &Value) -> ResourceCall {
        let ApplyPlan { name, arn, current, .. } = *self;
        let list: Value = members(tags).map(|tag| json!({"Key": tag.0, "Value": tag.1})).collect();
        match self.kind {
            DeclaredKind::Queue => Invoke(SQS, "TagQueue", json!({"QueueUrl": name, "Tags": tags})),
            DeclaredKind::Topic => {
                Invoke(SNS, "TagResource", json!({"ResourceArn": arn, "Tags": list}))
            }
            DeclaredKind::Stream => {
                Invoke(KINESIS, "TagResource", json!({"ResourceARN": arn, "Tags": tags}))
            }
            DeclaredKind::Table => {
                Invoke(DYNAMODB, "TagResource", json!({"ResourceArn": arn, "Tags": list}))
            }
            DeclaredKind::Function => {
                Lambda("POST", format!("/2017-03-31/tags/{}", encode(arn)), json!({"Tags": tags}))
            }
            DeclaredKind::Bucket => {
                let all = merge(&current["Tags"], tags);
                S3("PUT", format!("/{name}?tagging"), xml::write_tags(&all))
            }
            DeclaredKind::DeliveryStream => Invoke(
                FIREHOSE,
                "TagDeliveryStream",
                json!({"DeliveryStreamName": name, "Tags": list}),
            ),
            DeclaredKind::VideoStream => {
                Invoke(VIDEO, "TagStream", json!({"StreamName": name, "Tags": tags}))
            }
            DeclaredKind::Application => {
                Invoke(ANALYTICS, "TagResource", json!({"ResourceARN": arn, "Tags": list}))
            }
            DeclaredKind::ScalingGroup => {
                let tags = items(&list).iter().map(|tag| merge(tag, &json!({"ResourceId": name})));
                Invoke(AUTOSCALING, "CreateOrUpdateTags", json!({"Tags": Value::from_iter(tags)}))
            }
            DeclaredKind::Alarm => {
                Invoke(CLOUDWATCH, "TagResource", json!({"ResourceARN": arn, "Tags": list}))
            }
        }
    }

    fn subscription(&mut self, schema: &Value, mut wanted: Value) {
        let all = items(&self.current["Subscriptions"]);
        let current = all.iter().find(|one| is_same_link(&wanted, one));
        let mut input = take(&mut wanted, &["Protocol", "Endpoint"]);
        let endpoint = text(&input["Endpoint"]);
        // A URL may have a password.
        let host = endpoint.rsplit_once('@').filter(|_| endpoint.contains("://"));
        let detail = format!("subscription of {}", host.map_or(endpoint, |parts| parts.1));
        let Some(current) = current else {
            input["TopicArn"] = json!(self.arn);
            input["Attributes"] = attributes(&wanted);
            let call = Invoke(SNS, "Subscribe", input);
            return self.push(true, "create", detail, vec![call]);
        };
        if is_pending(current) {
            return self.push(true, "skip", format!("{detail} is not confirmed"), Vec::new());
        }
        let changed = difference(schema, &wanted, current);
        let mut ordered: Vec<_> = members(&changed).collect();
        // A nested filter is valid only while the scope is the body.
        ordered.sort_by_key(|(_, value)| (*value != "MessageBody", *value == "MessageAttributes"));
        let (call, arn) = ("SetSubscriptionAttributes", text(&current["SubscriptionArn"]));
        let calls =
            ordered.iter().map(|(key, value)| set(call, "SubscriptionArn", arn, key, value));
        self.push(true, "update", format!("{detail}: {}", keys(&changed)), calls.collect());
    }

    fn mapping(&mut self, schema: &Value, wanted: &Value) -> anyhow::Result<()> {
        let detail = format!("mapping of {}", text(&wanted["EventSourceArn"]));
        let all = items(&self.current["EventSourceMappings"]);
        let Some(current) = all.iter().find(|one| is_same_link(wanted, one)) else {
            let input = merge(wanted, &json!({"FunctionName": self.name}));
            self.push(true, "create", detail, vec![Lambda("POST", MAPPINGS.to_owned(), input)]);
            return Ok(());
        };
        let mut changed = difference(schema, wanted, current);
        let fixed = keys(&take(&mut changed, &["StartingPosition", "StartingPositionTimestamp"]));
        ensure!(fixed.is_empty(), "{detail}: {fixed} differs, and apply cannot change it");
        if changed != json!({}) {
            let detail = format!("{detail}: {}", keys(&changed));
            let path = format!("{MAPPINGS}/{}", text(&current["UUID"]));
            self.push(true, "update", detail, vec![Lambda("PUT", path, changed)]);
        }
        Ok(())
    }

    /// A policy does not wait like other links, because alarms need its ARN.
    fn policy(&mut self, schema: &Value, wanted: &Value) {
        let detail = format!("policy {}", text(&wanted["PolicyName"]));
        let all = items(&self.current["Policies"]);
        let Some(current) = all.iter().find(|one| is_same_link(wanted, one)) else {
            let call = self.on_group("PutScalingPolicy", wanted);
            return self.push(false, "create", detail, vec![call]);
        };
        let changed = difference(schema, wanted, current);
        if changed != json!({}) {
            // The call replaces all settings. Those of another type would be rejected.
            let kept = trim(schema, current).filter(|_| changed.get("PolicyType").is_none());
            let call = self.on_group("PutScalingPolicy", &merge(&kept.unwrap_or_default(), wanted));
            self.push(false, "update", format!("{detail}: {}", keys(&changed)), vec![call]);
        }
    }

    /// S3 replaces all rules at once, so those that the file lacks are sent again.
    fn notifications(&mut self, schema: &Value, wanted: &[Value]) {
        let before = items(&self.current["Notifications"]);
        let mut rules = before.to_vec();
        for wanted in wanted {
            match rules.iter_mut().find(|rule| is_same_link(wanted, rule)) {
                Some(rule) => *rule = merge(rule, &difference(schema, wanted, rule)),
                None => rules.push(wanted.clone()),
            }
        }
        if rules != before {
            let call = S3("PUT", format!("/{}?notification", self.name), xml::write_rules(&rules));
            self.push(true, "update", "Notifications".to_owned(), vec![call]);
        }
    }
}

/// Whether a declared subscription, mapping, notification or policy means `other`.
pub(super) fn is_same_link(wanted: &Value, other: &Value) -> bool {
    let keys = ["Protocol", "Endpoint", "EventSourceArn", "DestinationArn", "Prefix", "Suffix"];
    match wanted.get("Id") {
        Some(id) => *id == other["Id"],
        None => {
            keys.iter().chain(&["PolicyName"]).all(|key| text(&wanted[key]) == text(&other[key]))
        }
    }
}

fn difference(schema: &Value, wanted: &Value, described: &Value) -> Value {
    changes(schema, wanted, &trim(schema, described).unwrap_or_default())
}

/// Moves some members into an object of their own.
pub(super) fn take(object: &mut Value, keys: &[&str]) -> Value {
    keys.iter().filter_map(|key| object.as_object_mut()?.remove_entry(*key)).collect()
}

pub(super) fn merge(old: &Value, new: &Value) -> Value {
    members(old).chain(members(new)).map(|(key, value)| (key, value.clone())).collect()
}

fn keys(object: &Value) -> String {
    members(object).map(|(key, _)| key.as_str()).collect::<Vec<_>>().join(", ")
}

/// SQS and SNS take each attribute as a string.
fn attribute(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn attributes(all: &Value) -> Value {
    members(all).map(|(key, value)| (key, attribute(value))).collect()
}

fn set(call: &'static str, member: &str, arn: &str, key: &str, value: &Value) -> ResourceCall {
    Invoke(
        SNS,
        call,
        json!({member: arn, "AttributeName": key, "AttributeValue": attribute(value)}),
    )
}
