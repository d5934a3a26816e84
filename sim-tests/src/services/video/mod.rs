//! Video streams: a camera with unreliable connections, a follower, and notifications.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Result, ensure};
use bytes::Bytes;
use futures::future::try_join;
use http_body_util::combinators::UnsyncBoxBody;
use hyper::body::Incoming;
use hyper_util::rt::TokioIo;
use serde_json::{Value, json};
use tokio::task::JoinSet;
use tokio::time::timeout;
use turmoil::net::TcpStream;

use super::s3::{done, text};
use super::sns::SNS;
use super::sqs::SQS;
use super::{SimService, StoryLines, WireRequest, Workload, WorkloadContext, published};
use crate::now::now;
use crate::rng::Rng;
use crate::world::names::{self, API_PORT};

mod camera;
mod ledger;
mod reader;

use ledger::FragmentLedger;

/// The service. Its workload checks the rules itself, because media is not in the history.
pub(super) const VIDEO: SimService = SimService {
    name: "video",
    wire: WireRequest::Posts { authorization: AUTHORIZATION },
    workloads: &[&CAMERAS],
    judge: |_, _| Vec::new(),
    describe_history: |_, _, _| StoryLines::new(),
};

/// It runs only if the scenario asks for it.
const CAMERAS: Workload = Workload {
    name: "cameras",
    weight: 0,
    end_phase: Duration::from_secs(300),
    run: |context| Box::pin(run(context)),
};

/// The rules of SQS and SNS know no messages from streams, so these calls are recorded as video's.
const QUEUES: SimService = SimService { wire: SQS.wire, ..VIDEO };
const TOPICS: SimService = SimService { wire: SNS.wire, ..VIDEO };

const AUTHORIZATION: &str = "AWS4-HMAC-SHA256 \
    Credential=test/20260101/us-east-1/kinesisvideo/aws4_request, SignedHeaders=host, Signature=0";
/// A client gives up a connection that is silent for this long.
const IDLE_TIMEOUT: Duration = Duration::from_secs(6);
/// Far longer than a notification takes once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(120);

async fn run(context: WorkloadContext) -> Result<()> {
    // Faults may prevent this until the load ends.
    let left = context.setting.load_end.saturating_sub(now());
    let Ok(created) = timeout(left, create(&context)).await else {
        return Ok(());
    };
    created?;
    let queue = subscribe(&context).await?;
    let ledger = RefCell::new(FragmentLedger::new(context.rng.child("footage")));
    let has_ended = Cell::new(false);
    let camera = async {
        camera::record(&context, &ledger).await?;
        has_ended.set(true);
        Ok(())
    };
    try_join(camera, reader::follow(&context, &ledger, &has_ended)).await?;
    context.phase("lists fragments");
    let ledger = ledger.into_inner();
    ledger.check_end(&reader::list(&context).await?)?;
    context.phase("waits for notifications");
    let expected = ledger.notifications();
    let received = receive(&context, &queue, expected.len()).await?;
    ensure!(received == expected, "notified once: got {received:?}, expected {expected:?}");
    Ok(())
}

async fn create(context: &WorkloadContext) -> Result<()> {
    let key = context.setting.kms_keys.then_some("alias/aws/kinesisvideo");
    match call(context, "CreateStream", json!({"DataRetentionInHours": 24, "KmsKeyId": key})).await
    {
        Err(error) if error.to_string().contains("already exists") => Ok(()),
        other => other.map(drop),
    }
}

/// Sends the stream's notifications to a queue, and returns its URL.
async fn subscribe(context: &WorkloadContext) -> Result<Value> {
    let name = &context.name;
    let input = json!({"QueueName": name, "Attributes": {"VisibilityTimeout": "30"}});
    let queue = done(context, &QUEUES, "CreateQueue", input).await?;
    let topic = done(context, &TOPICS, "CreateTopic", json!({"Name": name})).await?;
    let topic = text(&topic["TopicArn"]);
    let endpoint = topic.replace(":sns:", ":sqs:");
    let input = json!({"TopicArn": topic, "Protocol": "sqs", "Endpoint": endpoint});
    done(context, &TOPICS, "Subscribe", input).await?;
    let settings = json!({"Status": "ENABLED", "DestinationConfig": {"Uri": topic}});
    let input = json!({"NotificationConfiguration": settings});
    call(context, "UpdateNotificationConfiguration", input).await?;
    Ok(queue["QueueUrl"].clone())
}

/// The fragment number in each distinct message, sorted.
async fn receive(context: &WorkloadContext, queue: &Value, expected: usize) -> Result<Vec<String>> {
    let (mut messages, until) = (BTreeMap::new(), now() + TIMEOUT);
    while now() < until {
        let input = json!({"QueueUrl": queue, "MaxNumberOfMessages": 10, "WaitTimeSeconds": 2});
        let reply = done(context, &QUEUES, "ReceiveMessage", input).await?;
        if messages.len() >= expected && reply["Messages"][0].is_null() {
            break;
        }
        for message in reply["Messages"].as_array().into_iter().flatten() {
            let body: Value = serde_json::from_str(&published::text(text(&message["Body"])))?;
            let number = text(&body["FragmentNumber"]).to_owned();
            messages.insert(message["MessageId"].to_string(), number);
        }
    }
    let mut numbers: Vec<String> = messages.into_values().collect();
    numbers.sort();
    Ok(numbers)
}

/// Repeats a call on the client's stream until it is done.
async fn call(
    context: &WorkloadContext,
    operation: &'static str,
    mut body: Value,
) -> Result<Value> {
    body["StreamName"] = context.name.clone().into();
    let path = operation[..1].to_lowercase() + &operation[1..];
    done(context, &VIDEO, operation, json!({"Path": path, "Body": body})).await
}

/// A response that is streamed. Dropping it breaks the connection.
struct Transfer {
    body: Incoming,
    _connection: JoinSet<hyper::Result<()>>,
}

/// Sends a request to any node. `None` if it should be retried.
async fn open(
    context: &WorkloadContext,
    rng: &mut Rng,
    request: http::request::Builder,
    body: UnsyncBoxBody<Bytes, std::convert::Infallible>,
) -> Result<Option<Transfer>> {
    let node = names::node(rng.range(1..context.setting.nodes + 1));
    let request =
        request.header("host", &node).header("authorization", AUTHORIZATION).body(body)?;
    let (path, mut tasks) = (request.uri().clone(), JoinSet::new());
    let response = timeout(IDLE_TIMEOUT, async {
        let stream = TokioIo::new(TcpStream::connect((&*node, API_PORT)).await?);
        let (mut sender, connection) = hyper::client::conn::http1::handshake(stream).await?;
        tasks.spawn(connection);
        anyhow::Ok(sender.send_request(request).await?)
    });
    let Ok(Ok(response)) = response.await else {
        return Ok(None);
    };
    let (head, body) = response.into_parts();
    tracing::debug!(stream = context.name, %path, node, status = %head.status, "transfer");
    let code = format!("{:?}", head.headers.get("x-amzn-errortype"));
    let may_pass = code.contains("ClientLimitExceeded") || code.contains("DataDamaged");
    let is_rejected = head.status.is_client_error() && !may_pass;
    ensure!(!is_rejected, "{path} was rejected with {code}");
    Ok(head.status.is_success().then_some(Transfer { body, _connection: tasks }))
}
