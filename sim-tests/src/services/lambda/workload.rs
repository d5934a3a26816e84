//! Feeds four functions: from a standard queue, a FIFO queue, a stream and `Event` invocations.
//! Meanwhile it reshards the stream and updates the mappings.

use std::cell::{Cell, RefCell};
use std::time::Duration;

use anyhow::{Result, bail};
use api::types::Blob;
use futures::future::{join, try_join_all};
use serde_json::{Value, json};

use super::ledger::InvocationLedger;
use super::runner::SimFunctionRunners;
use super::{LAMBDA, Operation, call};
use crate::history::CallOutcome;
use crate::now::now;
use crate::services::kinesis::KINESIS;
use crate::services::s3::{done, text};
use crate::services::sqs::SQS;
use crate::services::{CallStyle, SimService, Workload, WorkloadContext, pause};

/// It runs only if the scenario asks for it.
pub(super) const FUNCTIONS: Workload = Workload {
    name: "functions",
    weight: 0,
    end_phase: Duration::from_secs(500),
    run: |context| Box::pin(run(context)),
};

/// Calls to these are recorded as Lambda's, because their own rules expect other consumers.
const QUEUES: SimService = SimService { wire: SQS.wire, ..LAMBDA };
const STREAMS: SimService = SimService { wire: KINESIS.wire, ..LAMBDA };

/// Each is also the name of its function.
const SOURCES: [&str; 4] = ["standard", "fifo", "stream", "events"];
const KEYS: [&str; 4] = ["a", "b", "c", "d"];
/// Each key gets this many items, even if the set-up took all of the load's time.
const ITEMS_MIN: u32 = 10;
/// The queue that is every failure destination.
const FAILURES: &str = "failures";
const MAPPINGS: &str = "2015-03-31/event-source-mappings";
/// A zip file with an empty `bootstrap`.
const CODE: &str = "UEsDBBQAAAAAAAAAIQAAAAAAAAAAAAAAAAAJAAAAYm9vdHN0cmFwUEsBAhQDFAAAAAAAAAAhAAAAAA\
                    AAAAAAAAAAAAkAAAAAAAAAAAAAAIABAAAAAGJvb3RzdHJhcFBLBQYAAAAAAQABADcAAAAnAAAAAAA=";
/// Far longer than all retries take once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(240);

async fn run(context: WorkloadContext) -> Result<()> {
    // A runner serves all functions of its cluster, so one client does all the work.
    if !context.name.ends_with("-0") {
        return Ok(());
    }
    let (context, ledger) = (&context, &RefCell::default());
    try_join_all(SOURCES.map(|source| create_function(context, source))).await?;
    let failures = create_queue(context, FAILURES, json!({"VisibilityTimeout": "5"})).await?;
    let runners = SimFunctionRunners {
        context,
        ledger,
        failure_percent: Cell::new(*context.rng.child("failures").pick(&[6, 20, 40])),
    };
    let work = async {
        try_join_all(SOURCES.map(|source| feed(context, ledger, source))).await?;
        runners.failure_percent.set(0);
        context.phase("waits for its functions");
        let until = now() + TIMEOUT;
        while ledger.borrow().check().is_err() && now() < until {
            read_failures(context, ledger, &failures).await?;
        }
        ledger.borrow().check()
    };
    tokio::select! {
        biased;
        verdict = work => verdict,
        _ = join(runners.run("one"), runners.run("other")) => bail!("the runners ended"),
    }
}

/// Connects a source to its function, and sends to it until the load ends.
async fn feed(
    context: &WorkloadContext,
    ledger: &RefCell<InvocationLedger>,
    source: &str,
) -> Result<()> {
    let (address, uuid) = connect(context, source).await?;
    let producers = KEYS.map(|key| produce(context, ledger, source, &address, key));
    tokio::select! {
        biased;
        produced = try_join_all(producers) => produced.map(drop),
        () = change(context, source, &uuid), if !uuid.is_empty() => Ok(()),
    }
}

/// Returns a queue's URL and the mapping's UUID, as far as the source has them.
async fn connect(context: &WorkloadContext, source: &str) -> Result<(String, String)> {
    let (mut rng, mut url) = (context.rng.child(source), String::new());
    let on_failure = json!({"OnFailure": {"Destination": arn("sqs", FAILURES)}});
    let mut mapping = match source {
        "events" => {
            let input = json!({
                "Path": "2019-09-25/functions/events/event-invoke-config",
                "Body": {"MaximumRetryAttempts": rng.pick(&[0, 0, 1]), "DestinationConfig": on_failure},
            });
            done(context, &LAMBDA, "PutFunctionEventInvokeConfig", input).await?;
            return Ok((url, String::new()));
        }
        "stream" => {
            let input = json!({"StreamName": source, "ShardCount": 2});
            create(context, (&STREAMS, "CreateStream", input)).await?;
            if context.setting.kms_keys {
                let input = json!({"StreamName": source, "EncryptionType": "KMS", "KeyId": "alias/aws/kinesis"});
                done(context, &STREAMS, "StartStreamEncryption", input).await?;
            }
            // A failure record names a range, which with several lanes would excuse other keys too.
            let (factor, retries) = *rng.pick(&[(1, -1), (1, 1), (3, -1)]);
            json!({
                "EventSourceArn": arn("kinesis", "stream/stream"),
                "StartingPosition": rng.pick(&["LATEST", "TRIM_HORIZON"]),
                "MaximumBatchingWindowInSeconds": rng.range(0..2),
                "ParallelizationFactor": factor,
                "MaximumRetryAttempts": retries,
                "BisectBatchOnFunctionError": rng.percent(50),
                "DestinationConfig": on_failure,
            })
        }
        _ => {
            let redrive =
                json!({"deadLetterTargetArn": arn("sqs", FAILURES), "maxReceiveCount": 3});
            let (name, mut attributes) = match source {
                "fifo" => (
                    "queue.fifo",
                    json!({"FifoQueue": "true", "ContentBasedDeduplication": "true"}),
                ),
                _ => ("queue", json!({"RedrivePolicy": redrive.to_string()})),
            };
            attributes["VisibilityTimeout"] = "4".into();
            url = create_queue(context, name, attributes).await?;
            json!({"EventSourceArn": arn("sqs", name)})
        }
    };
    mapping["FunctionName"] = source.into();
    mapping["FunctionResponseTypes"] = json!(["ReportBatchItemFailures"]);
    let input = json!({"Path": MAPPINGS, "Body": mapping});
    create(context, (&LAMBDA, "CreateEventSourceMapping", input)).await?;
    let input = json!({"Path": format!("{MAPPINGS}?FunctionName={source}")});
    let listed = done(context, &LAMBDA, "ListEventSourceMappings", input).await?;
    match listed["EventSourceMappings"].as_array().map(Vec::as_slice) {
        Some([mapping]) => Ok((url, text(&mapping["UUID"]).to_owned())),
        _ => bail!("{source} must have one mapping: {listed}"),
    }
}

async fn produce(
    context: &WorkloadContext,
    ledger: &RefCell<InvocationLedger>,
    source: &str,
    url: &str,
    key: &str,
) -> Result<()> {
    let (mut rng, mut number) = (context.rng.child(source).child(key), 0);
    while context.is_loading() || number < ITEMS_MIN {
        number += 1;
        let name = format!("{source}/{key}/{number:05}");
        let mut message = json!({"QueueUrl": url, "MessageBody": name});
        let operation = match source {
            "events" => {
                let path = "2015-03-31/functions/events/invocations";
                (&LAMBDA, "Invoke", json!({"Path": path, "Body": {"name": name}}))
            }
            "stream" => {
                let data = Blob(name.clone().into());
                (
                    &STREAMS,
                    "PutRecord",
                    json!({"StreamName": source, "PartitionKey": key, "Data": data}),
                )
            }
            "fifo" => {
                message["MessageGroupId"] = key.into();
                (&QUEUES, "SendMessage", message)
            }
            _ => (&QUEUES, "SendMessage", message),
        };
        match call(context, CallStyle::SDK_DEFAULT, operation).await {
            CallOutcome::Done(_) => ledger.borrow_mut().acknowledge(&name),
            CallOutcome::Rejected(error) => bail!("{name}: {error}"),
            CallOutcome::Unknown(_) => {}
        }
        pause(&mut rng, 1_000).await;
    }
    Ok(())
}

/// Keeps changing a mapping and its shards. A change may be rejected while another is under way.
async fn change(context: &WorkloadContext, source: &str, uuid: &str) {
    let (mut rng, mut shards) = (context.rng.child(source).child("changes"), 2);
    loop {
        pause(&mut rng, if source == "stream" { 4_000 } else { 15_000 }).await;
        let operation = if source == "stream" && rng.percent(50) {
            shards = if shards == 2 { *rng.pick(&[1, 3]) } else { 2 };
            let input = json!({"StreamName": source, "TargetShardCount": shards, "ScalingType": "UNIFORM_SCALING"});
            (&STREAMS, "UpdateShardCount", input)
        } else {
            let body = json!({"BatchSize": rng.range(2..11)});
            let input = json!({"Path": format!("{MAPPINGS}/{uuid}"), "Body": body});
            (&LAMBDA, "UpdateEventSourceMapping", input)
        };
        call(context, CallStyle::SDK_DEFAULT, operation).await;
    }
}

/// Notes what the next dead letters and failure records give up.
async fn read_failures(
    context: &WorkloadContext,
    ledger: &RefCell<InvocationLedger>,
    url: &str,
) -> Result<()> {
    let input = json!({"QueueUrl": url, "MaxNumberOfMessages": 10, "WaitTimeSeconds": 2});
    let received = done(context, &QUEUES, "ReceiveMessage", input).await?;
    for message in received["Messages"].as_array().into_iter().flatten() {
        give_up(&mut ledger.borrow_mut(), text(&message["Body"]));
        let input = json!({"QueueUrl": url, "ReceiptHandle": message["ReceiptHandle"]});
        call(context, CallStyle::SDK_DEFAULT, (&QUEUES, "DeleteMessage", input)).await;
    }
    Ok(())
}

fn give_up(ledger: &mut InvocationLedger, body: &str) {
    let record: Value = serde_json::from_str(body).unwrap_or_default();
    if let Some(batch) = record.get("KinesisBatchInfo") {
        let place = |end: &str| (text(&batch["shardId"]).to_owned(), text(&batch[end]).to_owned());
        let records =
            ledger.records.range(place("startSequenceNumber")..=place("endSequenceNumber"));
        ledger.given_up.extend(records.map(|(_, name)| name.clone()));
    } else {
        let name = record["requestPayload"]["name"].as_str().unwrap_or(body);
        ledger.given_up.insert(name.to_owned());
    }
}

async fn create_function(context: &WorkloadContext, name: &str) -> Result<()> {
    let body = json!({
        "FunctionName": name,
        "Runtime": "provided.al2023",
        "Handler": "bootstrap",
        "Role": "arn:aws:iam::000000000000:role/function",
        "Timeout": 2,
        "Code": {"ZipFile": CODE},
    });
    let input = json!({"Path": "2015-03-31/functions", "Body": body});
    create(context, (&LAMBDA, "CreateFunction", input)).await
}

async fn create_queue(context: &WorkloadContext, name: &str, attributes: Value) -> Result<String> {
    let input = context.with_key("sqs", json!({"QueueName": name, "Attributes": attributes}));
    Ok(text(&done(context, &QUEUES, "CreateQueue", input).await?["QueueUrl"]).to_owned())
}

async fn create(context: &WorkloadContext, (service, operation, input): Operation) -> Result<()> {
    let created = done(context, service, operation, input).await.map(drop);
    // An attempt whose reply was lost may have created it.
    created.or_else(|error| error.to_string().contains("already exist").then_some(()).ok_or(error))
}

fn arn(service: &str, resource: &str) -> String {
    format!("arn:aws:{service}:us-east-1:000000000000:{resource}")
}
