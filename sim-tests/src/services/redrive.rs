//! Selective redrives: two operators race to move the same messages. It runs only on request.
//!
//! The rule's source is `api/services/admin/README.md`: each selected message moves exactly once,
//! and the others stay.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use futures::future::try_join;
use serde_json::{Value, json};
use tokio::time::sleep;

use super::s3::{done, text};
use super::sqs::SQS;
use super::{
    CallStyle, ClientRequest, SimService, StoryLines, WireRequest, Workload, WorkloadContext,
};
use crate::history::CallOutcome;
use crate::now::now;

/// The service. Its workload checks the rule itself.
pub(super) const ADMIN: SimService = SimService {
    name: "admin",
    wire: WireRequest::Json { version: "1.0", target: "Millrace" },
    workloads: &[&REDRIVES],
    judge: |_, _| Vec::new(),
    describe_history: |_, _, _| StoryLines::new(),
};

/// These calls are not recorded as SQS's, whose rules expect consumers.
const QUEUES: SimService = SimService { wire: SQS.wire, ..ADMIN };

const REDRIVES: Workload = Workload {
    name: "redrives",
    weight: 0,
    end_phase: Duration::from_secs(240),
    run: |context| Box::pin(run(context)),
};

/// Far longer than an outbox takes to drain once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(60);
/// There are this many rounds, even if the set-up took all of the load's time.
const ROUNDS_MIN: u64 = 3;

/// What must have become of the messages, by their first bodies.
type Ledger = BTreeMap<String, ExpectedOutcome>;

enum ExpectedOutcome {
    Stays,
    /// The id is unknown if its receipt was lost.
    Moves {
        body: String,
        id: Option<Value>,
    },
}

async fn run(context: WorkloadContext) -> Result<()> {
    let (context, mut rng) = (&context, context.rng.child("selections"));
    let is_fifo = rng.percent(50);
    let (url, from) = create_queue(context, "from", is_fifo).await?;
    let (_, to) = create_queue(context, "to", is_fifo).await?;
    let (mut ledger, mut round) = (Ledger::new(), 0);
    while context.is_loading() || round < ROUNDS_MIN {
        round += 1;
        send(context, &url, round, is_fifo).await;
        let (mut bodies, mut selection) = (Vec::new(), Vec::new());
        for message in peek(context, &from).await? {
            let first = text(&message["Body"]).to_owned();
            if ledger.contains_key(&first) {
                continue;
            }
            ledger.insert(first.clone(), ExpectedOutcome::Stays);
            if rng.percent(70) && selection.len() < 100 {
                let edited = rng.percent(30).then(|| format!("{first} edited"));
                selection.push(json!({"Handle": message["Handle"], "Body": edited}));
                bodies.push((first.clone(), edited.unwrap_or(first)));
            }
        }
        if !selection.is_empty() {
            let input = json!({"Arn": from, "DestinationArn": to, "Messages": selection});
            let ids = race(context, &input, usize::from(rng.percent(15))).await?;
            for ((first, body), id) in bodies.into_iter().zip(ids) {
                ledger.insert(first, ExpectedOutcome::Moves { body, id });
            }
        }
        context.pause(&mut rng, 500).await;
    }
    context.phase("compares its queues");
    let until = now() + TIMEOUT;
    loop {
        let verdict = check(&ledger, &peek(context, &from).await?, &peek(context, &to).await?);
        if verdict.is_ok() || now() > until {
            return verdict;
        }
        sleep(Duration::from_secs(5)).await;
    }
}

fn check(ledger: &Ledger, source: &[Value], destination: &[Value]) -> Result<()> {
    for (first, expected) in ledger {
        let is_it = |message: &&Value| text(&message["Body"]).split(' ').next() == Some(first);
        let [stayed, moved] =
            [source, destination].map(|all| Vec::from_iter(all.iter().filter(is_it)));
        let is_right = match (expected, &stayed[..], &moved[..]) {
            (ExpectedOutcome::Stays, [message], []) => message["State"] == "visible",
            (ExpectedOutcome::Moves { body, id }, [], [message]) => {
                message["Body"] == *body && id.as_ref().is_none_or(|id| message["Id"] == *id)
            }
            _ => false,
        };
        ensure!(is_right, "{first}: the source has {stayed:?}, the destination {moved:?}");
    }
    Ok(())
}

/// Makes two calls at once, one of which loses `lost` replies. Returns each message's new id.
async fn race(context: &WorkloadContext, input: &Value, lost: usize) -> Result<Vec<Option<Value>>> {
    let ((ours, we_know), (theirs, they_know)) =
        try_join(redrive(context, input, lost), redrive(context, input, 0)).await?;
    let ids = ours.iter().zip(&theirs).map(|(one, other)| {
        match (text(&one["Outcome"]), text(&other["Outcome"])) {
            ("moved", "gone") => Ok(Some(one["MessageId"].clone())),
            ("gone", "moved") => Ok(Some(other["MessageId"].clone())),
            ("gone", "gone") if !(we_know && they_know) => Ok(None),
            _ => bail!("one message has the receipts {one} and {other}"),
        }
    });
    ids.collect()
}

/// Returns the receipts, and whether they are those of the first call.
async fn redrive(
    context: &WorkloadContext,
    input: &Value,
    lost: usize,
) -> Result<(Vec<Value>, bool)> {
    let (style, operation) =
        (CallStyle { lost_replies: lost, ..CallStyle::SDK_DEFAULT }, "RedriveMessages");
    let request =
        ClientRequest { service: &ADMIN, label: &context.name, operation, input: input.clone() };
    let (mut reply, is_first) = match context.client.call_with(style, request).await {
        CallOutcome::Done(reply) => (reply, true),
        CallOutcome::Rejected(error) => bail!("{operation}: {error}"),
        CallOutcome::Unknown(_) => (done(context, &ADMIN, operation, input.clone()).await?, false),
    };
    Ok((serde_json::from_value(reply["Receipts"].take())?, is_first))
}

async fn peek(context: &WorkloadContext, arn: &str) -> Result<Vec<Value>> {
    let (mut input, mut messages) = (json!({"Arn": arn, "Limit": 1000}), Vec::new());
    loop {
        let page = done(context, &ADMIN, "PeekMessages", input.clone()).await?;
        messages.extend(page["Messages"].as_array().into_iter().flatten().cloned());
        if page["AtEnd"] == true {
            // A body is missing while its key is unavailable.
            messages.retain(|message: &Value| message["Error"].is_null());
            return Ok(messages);
        }
        input["NextToken"] = page["NextToken"].clone();
    }
}

/// The outcome does not matter, because the ledger has only messages that a peek has shown.
async fn send(context: &WorkloadContext, url: &str, round: u64, is_fifo: bool) {
    let entries = Vec::from_iter((0..6).map(|number| {
        let (body, group) = (format!("{round}-{number}"), format!("g{}", number % 3));
        json!({"Id": body, "MessageBody": body, "MessageGroupId": is_fifo.then_some(group)})
    }));
    let request = ClientRequest {
        service: &QUEUES,
        label: &context.name,
        operation: "SendMessageBatch",
        input: json!({"QueueUrl": url, "Entries": entries}),
    };
    context.client.call_with(CallStyle::SDK_DEFAULT, request).await;
}

/// Returns the queue's URL and ARN.
async fn create_queue(
    context: &WorkloadContext,
    role: &str,
    is_fifo: bool,
) -> Result<(String, String)> {
    let name = format!("{}-{role}{}", context.name, if is_fifo { ".fifo" } else { "" });
    let mut input = json!({"QueueName": name});
    if is_fifo {
        input["Attributes"] = json!({
            "FifoQueue": "true",
            "ContentBasedDeduplication": "true",
            "DeduplicationScope": "messageGroup",
            "FifoThroughputLimit": "perMessageGroupId",
        });
    }
    let reply = done(context, &QUEUES, "CreateQueue", context.with_key("sqs", input)).await?;
    let arn = format!("arn:aws:sqs:us-east-1:000000000000:{name}");
    Ok((text(&reply["QueueUrl"]).to_owned(), arn))
}
