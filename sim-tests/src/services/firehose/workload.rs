//! Sends records directly, through a topic and through a stream that is resharded. Meanwhile it
//! changes the prefix and turns processing on and off.

use std::collections::BTreeSet;
use std::time::Duration;

use api::types::Blob;
use futures::future::{join, try_join_all};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::FIREHOSE;
use super::rule::{LAST_CALL, PREFIXES, names, sent};
use crate::history::CallOutcome;
use crate::now::now;
use crate::rng::Rng;
use crate::services::kinesis::KINESIS;
use crate::services::s3::{create_bucket, done, objects, text};
use crate::services::sns::SNS;
use crate::services::{CallStyle, ClientRequest, SimService, Workload, WorkloadContext};

/// It runs only if the scenario asks for it.
pub(super) const DELIVERY: Workload = Workload {
    name: "delivery",
    weight: 0,
    end_phase: Duration::from_secs(400),
    run: |context| Box::pin(run(context)),
};

/// Calls to these are recorded as Firehose's, because their own rules expect other readers.
const STREAMS: SimService = SimService { wire: KINESIS.wire, ..FIREHOSE };
const TOPICS: SimService = SimService { wire: SNS.wire, ..FIREHOSE };

const ROLE: &str = "arn:aws:iam::000000000000:role/delivery";
/// Far longer than a delivery takes once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(150);

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    if !create_bucket(&context, &context.name).await? {
        return Ok(());
    }
    let streams = ["direct", "streamed"].map(|source| format!("{}-{source}", context.name));
    let topic = set_up(&context, &streams).await?;
    let sources = ["PutRecordBatch", "PutRecord", "Publish"];
    let producers = sources.map(|operation| produce(&context, operation, &streams[0], &topic));
    let (acknowledged, ()) = join(try_join_all(producers), change(&context, &streams)).await;
    let acknowledged = acknowledged?.concat();
    context.phase("waits for objects");
    let until = now() + TIMEOUT;
    while now() < until {
        sleep(Duration::from_secs(10)).await;
        let mut is_empty = true;
        for name in &streams {
            let status =
                done(&context, &FIREHOSE, "GetDeliveryStatus", json!({"DeliveryStreamName": name}))
                    .await?;
            is_empty &= status["BacklogRecords"] == 0;
        }
        let objects = objects(&context, &context.name).await?;
        let is_complete = |prefix: &&str| {
            let own = objects.iter().filter(|(key, _)| key.starts_with(prefix));
            let found: BTreeSet<&str> = own.flat_map(|(_, body)| names(body)).collect();
            names(&acknowledged).all(|name| found.contains(name))
        };
        if is_empty && PREFIXES.iter().all(is_complete) {
            break;
        }
    }
    done(&context, &FIREHOSE, LAST_CALL, json!({"DeliveryStreamName": streams[0]})).await.map(drop)
}

/// Creates the sources and the delivery streams, and returns the topic's ARN.
async fn set_up(
    context: &WorkloadContext,
    [direct, streamed]: &[String; 2],
) -> anyhow::Result<String> {
    let (name, mut rng) = (&context.name, context.rng.child("settings"));
    let topic = done(context, &TOPICS, "CreateTopic", json!({"Name": name})).await?;
    let topic = text(&topic["TopicArn"]);
    let arn = |service, resource: String| topic.replace(":sns:", service).replace(name, &resource);
    create(context, &STREAMS, "CreateStream", json!({"StreamName": name, "ShardCount": 1})).await?;
    for stream in [streamed, direct] {
        let hints = json!({"SizeInMBs": 1, "IntervalInSeconds": rng.pick(&[0, 1, 3])});
        let [mut to, backup] = PREFIXES.map(|prefix| {
            let bucket = format!("arn:aws:s3:::{name}");
            json!({"RoleARN": ROLE, "BucketARN": bucket, "Prefix": prefix, "BufferingHints": hints})
        });
        (to["S3BackupMode"], to["S3BackupConfiguration"]) = ("Enabled".into(), backup);
        to["ProcessingConfiguration"] = processing(&mut rng);
        let mut input =
            json!({"DeliveryStreamName": stream, "ExtendedS3DestinationConfiguration": to});
        if stream == streamed {
            let source = arn(":kinesis:", format!("stream/{name}"));
            input["DeliveryStreamType"] = "KinesisStreamAsSource".into();
            input["KinesisStreamSourceConfiguration"] =
                json!({"KinesisStreamARN": source, "RoleARN": ROLE});
        } else if context.setting.kms_keys {
            input["DeliveryStreamEncryptionConfigurationInput"] =
                json!({"KeyType": "AWS_OWNED_CMK"});
        }
        create(context, &FIREHOSE, "CreateDeliveryStream", input).await?;
    }
    let input = json!({
        "TopicArn": topic,
        "Protocol": "firehose",
        "Endpoint": arn(":firehose:", format!("deliverystream/{direct}")),
        "Attributes": {"SubscriptionRoleArn": ROLE, "RawMessageDelivery": "true"},
    });
    done(context, &TOPICS, "Subscribe", input).await?;
    Ok(topic.to_owned())
}

async fn create(
    context: &WorkloadContext,
    service: &'static SimService,
    operation: &'static str,
    input: Value,
) -> anyhow::Result<()> {
    match done(context, service, operation, input).await {
        // An earlier call with an unknown outcome has created it.
        Err(error) if error.to_string().contains("ResourceInUse") => Ok(()),
        created => created.map(drop),
    }
}

fn processing(rng: &mut Rng) -> Value {
    json!({"Enabled": rng.percent(50), "Processors": [{"Type": "AppendDelimiterToRecord"}]})
}

/// Sends records by one operation, and returns those that were acknowledged.
async fn produce(
    context: &WorkloadContext,
    operation: &'static str,
    direct: &str,
    topic: &str,
) -> anyhow::Result<String> {
    let (mut rng, mut acknowledged, mut number) = (context.rng.child(operation), String::new(), 0);
    while context.is_loading() {
        number += 1;
        // Large records fill blocks, so that flushes also read from files.
        let padding = " ".repeat(if rng.percent(3) { 60_000 } else { 0 });
        let record = |part| format!("{operation}-{number}-{part};{padding}");
        let data = |part| Blob(record(part).into());
        let (service, input) = match operation {
            "Publish" => (&TOPICS, json!({"TopicArn": topic, "Message": record(0).trim()})),
            "PutRecord" => {
                let (name, key) = (&context.name, number.to_string());
                (&STREAMS, json!({"StreamName": name, "PartitionKey": key, "Data": data(0)}))
            }
            _ => {
                let records =
                    Vec::from_iter((0..rng.range(1..10)).map(|part| json!({"Data": data(part)})));
                (&FIREHOSE, json!({"DeliveryStreamName": direct, "Records": records}))
            }
        };
        let records = sent(&input);
        match call(context, service, operation, input).await {
            CallOutcome::Done(_) => acknowledged += &records,
            CallOutcome::Rejected(error) => anyhow::bail!("{operation}: {error}"),
            CallOutcome::Unknown(_) => {}
        }
        context.pause(&mut rng, 400).await;
    }
    Ok(acknowledged)
}

/// Changes shards and destinations. A change is rejected if an earlier one was lost or is not over.
async fn change(context: &WorkloadContext, streams: &[String; 2]) {
    let (mut rng, mut version) = (context.rng.child("changes"), 0);
    while context.is_loading() {
        context.pause(&mut rng, 8_000).await;
        version += 1;
        let input = json!({
            "StreamName": context.name,
            "TargetShardCount": 1 + version % 2,
            "ScalingType": "UNIFORM_SCALING",
        });
        call(context, &STREAMS, "UpdateShardCount", input).await;
        for name in streams {
            let input = json!({
                "DeliveryStreamName": name,
                "CurrentDeliveryStreamVersionId": version.to_string(),
                "DestinationId": "destinationId-000000000001",
                "ExtendedS3DestinationUpdate": {
                    "Prefix": format!("{}{version}/", PREFIXES[0]),
                    "ProcessingConfiguration": processing(&mut rng),
                },
            });
            call(context, &FIREHOSE, "UpdateDestination", input).await;
        }
    }
}

async fn call(
    context: &WorkloadContext,
    service: &'static SimService,
    operation: &'static str,
    input: Value,
) -> CallOutcome {
    let request = ClientRequest { service, label: &context.name, operation, input };
    context.client.call_with(CallStyle::SDK_DEFAULT, request).await
}
