//! Lists resources, and describes them with the keys of the file.

use anyhow::ensure;
use node_client::api::{
    ANALYTICS, AUTOSCALING, CLOUDWATCH, DYNAMODB, FIREHOSE, KINESIS, SNS, SQS, ServiceApi, VIDEO,
};
use node_client::{ApiConnection, has_code, is_not_found, text};
use serde_json::{Value, json};

use super::call::{FUNCTIONS, MAPPINGS, ResourceCall, encode};
use super::names::DeclaredKind;
use super::schema::items;
use super::{alarms, applications, xml};
use crate::manage::{ALARM, SCALING_GROUP};

/// The names of all resources of a kind.
pub(super) async fn list(
    client: &mut ApiConnection,
    kind: DeclaredKind,
) -> anyhow::Result<Vec<String>> {
    let all = match kind {
        DeclaredKind::Queue => {
            pages(client, SQS, "ListQueues", json!({"MaxResults": 1000}), "QueueUrls").await?
        }
        DeclaredKind::Topic => pages(client, SNS, "ListTopics", json!({}), "Topics").await?,
        DeclaredKind::Stream => {
            pages(client, KINESIS, "ListStreams", json!({}), "StreamNames").await?
        }
        DeclaredKind::Table => {
            pages(client, DYNAMODB, "ListTables", json!({}), "TableNames").await?
        }
        DeclaredKind::Function => lambda_pages(client, FUNCTIONS, "", "Functions").await?,
        DeclaredKind::DeliveryStream => {
            pages(client, FIREHOSE, "ListDeliveryStreams", json!({}), "DeliveryStreamNames").await?
        }
        DeclaredKind::VideoStream => {
            return names(client, VIDEO, "ListStreams", "StreamInfoList", "StreamName").await;
        }
        DeclaredKind::Application => {
            let list = "ApplicationSummaries";
            return names(client, ANALYTICS, "ListApplications", list, "ApplicationName").await;
        }
        DeclaredKind::ScalingGroup => {
            let (operation, list) = ("DescribeAutoScalingGroups", "AutoScalingGroups");
            return names(client, AUTOSCALING, operation, list, "AutoScalingGroupName").await;
        }
        DeclaredKind::Alarm => {
            let mut all = Vec::new();
            for kind in ["MetricAlarm", "CompositeAlarm"] {
                let (input, list) = (json!({"AlarmTypes": [kind]}), format!("{kind}s"));
                all.extend(pages(client, CLOUDWATCH, "DescribeAlarms", input, &list).await?);
            }
            all.retain(|alarm| !alarms::is_managed(alarm));
            return Ok(all.iter().map(|alarm| text(&alarm["AlarmName"]).to_owned()).collect());
        }
        DeclaredKind::Bucket => {
            let path = format!("/?bucket-region={}", client.region());
            return match s3(client, path).await {
                // The cluster has no object store.
                Err(error) if has_code(&error, "NotImplemented") => Ok(Vec::new()),
                reply => Ok(xml::texts(&reply?, "Name")),
            };
        }
    };
    let ids = all.iter().map(|one| one.get("TopicArn").or(one.get("FunctionName")).unwrap_or(one));
    Ok(ids.filter_map(|id| text(id).rsplit(['/', ':']).next()).map(str::to_owned).collect())
}

async fn names(
    client: &mut ApiConnection,
    service: ServiceApi,
    operation: &str,
    list: &str,
    member: &str,
) -> anyhow::Result<Vec<String>> {
    let all = pages(client, service, operation, json!({}), list).await?;
    Ok(all.iter().map(|one| text(&one[member]).to_owned()).collect())
}

/// A resource's settings, among other members. `None` if it does not exist.
pub(super) async fn describe(
    client: &mut ApiConnection,
    kind: DeclaredKind,
    name: &str,
    arn: &str,
) -> anyhow::Result<Option<Value>> {
    let found = match kind {
        DeclaredKind::Queue => queue(client, name).await,
        DeclaredKind::Topic => topic(client, arn).await,
        DeclaredKind::Stream => stream(client, arn).await,
        DeclaredKind::Table => table(client, name, arn).await,
        DeclaredKind::Function => function(client, name, arn).await,
        DeclaredKind::Bucket => bucket(client, name).await,
        DeclaredKind::DeliveryStream => delivery_stream(client, name).await,
        DeclaredKind::VideoStream => video_stream(client, name).await,
        DeclaredKind::Application => applications::describe(client, name).await,
        DeclaredKind::ScalingGroup => scaling_group(client, name).await,
        DeclaredKind::Alarm => alarm(client, name, arn).await,
    };
    match found {
        Err(error) if is_not_found(&error) => Ok(None),
        found => found.map(Some),
    }
}

async fn queue(client: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    let input = json!({"QueueUrl": name, "AttributeNames": ["All"]});
    let mut queue = object(&client.invoke(SQS, "GetQueueAttributes", &input).await?["Attributes"]);
    let tags = client.invoke(SQS, "ListQueueTags", &json!({"QueueUrl": name})).await?;
    queue["Tags"] = object(&tags["Tags"]);
    Ok(queue)
}

async fn topic(client: &mut ApiConnection, arn: &str) -> anyhow::Result<Value> {
    let input = json!({"TopicArn": arn});
    let mut topic = object(&client.invoke(SNS, "GetTopicAttributes", &input).await?["Attributes"]);
    let tags = client.invoke(SNS, "ListTagsForResource", &json!({"ResourceArn": arn})).await?;
    topic["Tags"] = object(&tags["Tags"]);
    let mut all = pages(client, SNS, "ListSubscriptionsByTopic", input, "Subscriptions").await?;
    all.retain(|one| one["SubscriptionArn"] != "Deleted");
    for one in all.iter_mut().filter(|one| !is_pending(one)) {
        let input = json!({"SubscriptionArn": one["SubscriptionArn"]});
        *one =
            object(&client.invoke(SNS, "GetSubscriptionAttributes", &input).await?["Attributes"]);
    }
    topic["Subscriptions"] = all.into();
    Ok(topic)
}

/// Whether a subscription is unconfirmed. Its attributes cannot be read or changed until then.
pub(super) fn is_pending(subscription: &Value) -> bool {
    subscription["SubscriptionArn"] == "PendingConfirmation"
}

async fn stream(client: &mut ApiConnection, arn: &str) -> anyhow::Result<Value> {
    let reply = client.invoke(KINESIS, "DescribeStreamSummary", &json!({"StreamARN": arn})).await?;
    let mut stream = object(&reply["StreamDescriptionSummary"]);
    if stream["StreamModeDetails"]["StreamMode"] == "PROVISIONED" {
        stream["ShardCount"] = stream["OpenShardCount"].take();
    }
    let tags = client.invoke(KINESIS, "ListTagsForResource", &json!({"ResourceARN": arn})).await?;
    stream["Tags"] = object(&tags["Tags"]);
    Ok(stream)
}

async fn table(client: &mut ApiConnection, name: &str, arn: &str) -> anyhow::Result<Value> {
    let input = json!({"TableName": name});
    let mut table = object(&client.invoke(DYNAMODB, "DescribeTable", &input).await?["Table"]);
    table["BillingMode"] = table["BillingModeSummary"]["BillingMode"].clone();
    let reply = client.invoke(DYNAMODB, "DescribeTimeToLive", &input).await?;
    let mut expiry = object(&reply["TimeToLiveDescription"]);
    expiry["Enabled"] = json!(expiry["TimeToLiveStatus"] == "ENABLED");
    table["TimeToLiveSpecification"] = expiry;
    let tags = pages(client, DYNAMODB, "ListTagsOfResource", json!({"ResourceArn": arn}), "Tags");
    table["Tags"] = object(&tags.await?.into());
    Ok(table)
}

async fn function(client: &mut ApiConnection, name: &str, arn: &str) -> anyhow::Result<Value> {
    let reply = ResourceCall::Lambda("GET", format!("{FUNCTIONS}/{name}"), Value::Null)
        .send(client)
        .await?;
    let mut function = object(&reply["Configuration"]);
    let layers = items(&function["Layers"]).iter().map(|layer| layer["Arn"].clone());
    function["Layers"] = layers.collect::<Value>();
    let reserved = "ReservedConcurrentExecutions";
    function[reserved] = reply["Concurrency"][reserved].clone();
    function["Tags"] = object(&reply["Tags"]);
    let query = format!("&FunctionName={name}");
    let mut mappings = lambda_pages(client, MAPPINGS, &query, "EventSourceMappings").await?;
    mappings.retain(|mapping| mapping["FunctionArn"] == arn);
    for mapping in &mut mappings {
        mapping["Enabled"] = json!(mapping["State"] != "Disabled");
    }
    function["EventSourceMappings"] = mappings.into();
    Ok(function)
}

async fn bucket(client: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    let rules = xml::read_rules(&s3(client, format!("/{name}?notification")).await?);
    let tags = match s3(client, format!("/{name}?tagging")).await {
        Err(error) if has_code(&error, "NoSuchTagSet") => String::new(),
        tags => tags?,
    };
    Ok(json!({"Notifications": rules, "Tags": xml::read_pairs(&tags, "Tag", "Key")}))
}

async fn delivery_stream(client: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    let input = json!({"DeliveryStreamName": name});
    let reply = client.invoke(FIREHOSE, "DescribeDeliveryStream", &input).await?;
    let mut stream = object(&reply["DeliveryStreamDescription"]);
    for (key, path) in [
        ("DeliveryStreamEncryptionConfigurationInput", "/DeliveryStreamEncryptionConfiguration"),
        ("ExtendedS3DestinationConfiguration", "/Destinations/0/ExtendedS3DestinationDescription"),
        ("KinesisStreamSourceConfiguration", "/Source/KinesisStreamSourceDescription"),
    ] {
        stream[key] = json!(stream.pointer(path));
    }
    let tags = client.invoke(FIREHOSE, "ListTagsForDeliveryStream", &input).await?;
    stream["Tags"] = object(&tags["Tags"]);
    Ok(stream)
}

async fn video_stream(client: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    let input = json!({"StreamName": name});
    let mut stream = object(&client.invoke(VIDEO, "DescribeStream", &input).await?["StreamInfo"]);
    stream["Tags"] = object(&client.invoke(VIDEO, "ListTagsForStream", &input).await?["Tags"]);
    Ok(stream)
}

async fn scaling_group(client: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    let mut group = SCALING_GROUP.describe(client, name).await?;
    // This is the group's state, which its policies change.
    group["DesiredCapacity"].take();
    group["Tags"] = object(&group["Tags"]);
    let metrics = items(&group["EnabledMetrics"]).iter().map(|one| one["Metric"].clone());
    group["EnabledMetrics"] = metrics.collect::<Value>();
    let input = json!({"AutoScalingGroupName": name});
    let policies = pages(client, AUTOSCALING, "DescribePolicies", input, "ScalingPolicies");
    group["Policies"] = policies.await?.into();
    Ok(group)
}

async fn alarm(client: &mut ApiConnection, name: &str, arn: &str) -> anyhow::Result<Value> {
    let mut alarm = ALARM.describe(client, name).await?;
    let input = json!({"ResourceARN": arn});
    alarm["Tags"] =
        object(&client.invoke(CLOUDWATCH, "ListTagsForResource", &input).await?["Tags"]);
    Ok(alarm)
}

/// An object, which services also write as a list of keys and values.
pub(super) fn object(value: &Value) -> Value {
    if value.is_object() {
        return value.clone();
    }
    let pairs = items(value).iter().map(|pair| match pair.get("key") {
        Some(key) => (text(key), text(&pair["value"])),
        None => (text(&pair["Key"]), text(&pair["Value"])),
    });
    pairs.collect()
}

async fn s3(client: &mut ApiConnection, path: String) -> anyhow::Result<String> {
    Ok(text(&ResourceCall::S3("GET", path, String::new()).send(client).await?).to_owned())
}

async fn pages(
    client: &mut ApiConnection,
    service: ServiceApi,
    operation: &str,
    mut input: Value,
    member: &str,
) -> anyhow::Result<Vec<Value>> {
    let mut all = Vec::new();
    loop {
        let page = client.invoke(service, operation, &input).await?;
        all.extend_from_slice(items(&page[member]));
        let last = json!(all.last().filter(|_| page["HasMoreDeliveryStreams"] == true));
        let tokens = [
            ("NextToken", &page["NextToken"]),
            ("ExclusiveStartTableName", &page["LastEvaluatedTableName"]),
            ("ExclusiveStartDeliveryStreamName", &last),
        ];
        let Some((key, token)) = tokens.into_iter().find(|(_, token)| token.is_string()) else {
            return Ok(all);
        };
        ensure!(input[key] != *token, "{operation} repeats a page");
        input[key] = token.clone();
    }
}

async fn lambda_pages(
    client: &mut ApiConnection,
    path: &str,
    query: &str,
    member: &str,
) -> anyhow::Result<Vec<Value>> {
    let (mut all, mut marker) = (Vec::new(), String::new());
    loop {
        let path = format!("{path}?MaxItems=50{query}{marker}");
        let page = ResourceCall::Lambda("GET", path, Value::Null).send(client).await?;
        all.extend_from_slice(items(&page[member]));
        let Some(next) = page["NextMarker"].as_str() else {
            return Ok(all);
        };
        marker = format!("&Marker={}", encode(next));
    }
}
