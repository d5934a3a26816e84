//! Workers that take leases. Each write increments the lease's counter, provided that it still has
//! the value that the worker read.

use std::time::Duration;

use futures::future::join_all;
use serde_json::{Value, json};

use super::DYNAMODB;
use crate::history::CallOutcome;
use crate::rng::Rng;
use crate::services::{CallStyle, ClientRequest, Workload, WorkloadContext};

/// Leases of a table.
const LEASES_MAX: u64 = 3;
/// The pause after a call that came to nothing.
const PAUSE: Duration = Duration::from_millis(300);

pub(super) const LEASES: Workload = Workload {
    name: "leases",
    weight: 5,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(run(context)),
};

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("leases");
    create(&context).await?;
    let leases = rng.range(1..LEASES_MAX + 1);
    let workers = (0..rng.range(2..5)).map(|number| {
        let worker = Worker {
            context: &context,
            rng: context.rng.child(&format!("worker {number}")),
            number,
            leases,
            writes: 0,
        };
        worker.run()
    });
    join_all(workers).await;
    Ok(())
}

/// Creates the table, however long that takes.
async fn create(context: &WorkloadContext) -> anyhow::Result<()> {
    let input = json!({
        "AttributeDefinitions": [{ "AttributeName": "leaseKey", "AttributeType": "S" }],
        "KeySchema": [{ "AttributeName": "leaseKey", "KeyType": "HASH" }],
        "BillingMode": "PAY_PER_REQUEST",
    });
    let mut may_exist = false;
    loop {
        match call(context, CallStyle::SDK_DEFAULT, "CreateTable", input.clone()).await {
            CallOutcome::Done(_) => return Ok(()),
            // The call before this one was done after all.
            CallOutcome::Rejected(error) if may_exist && is(&error, "ResourceInUse") => {
                return Ok(());
            }
            CallOutcome::Rejected(error) => anyhow::bail!("CreateTable: {error}"),
            CallOutcome::Unknown(_) => {
                may_exist = true;
                tokio::time::sleep(PAUSE).await;
            }
        }
    }
}

fn is(error: &Value, code: &str) -> bool {
    error["__type"].as_str().is_some_and(|found| found.contains(code))
}

async fn call(
    context: &WorkloadContext,
    style: CallStyle,
    operation: &'static str,
    mut input: Value,
) -> CallOutcome {
    input["TableName"] = context.name.clone().into();
    let request = ClientRequest { service: &DYNAMODB, label: &context.name, operation, input };
    context.client.call_with(style, request).await
}

struct Worker<'a> {
    context: &'a WorkloadContext,
    rng: Rng,
    number: u64,
    leases: u64,
    writes: u64,
}

impl Worker<'_> {
    async fn run(mut self) {
        while self.context.is_loading() {
            let lease = json!({ "S": format!("lease-{}", self.rng.below(self.leases as usize)) });
            let read = json!({ "Key": { "leaseKey": lease }, "ConsistentRead": true });
            let read = call(self.context, CallStyle::SDK_DEFAULT, "GetItem", read).await;
            if let Some(read) = read.done() {
                self.take(&lease, read["Item"]["leaseCounter"]["N"].as_str()).await;
            }
            self.context.pause(&mut self.rng, 400).await;
        }
    }

    /// Takes a lease that has this counter. No two writes have the same owner.
    async fn take(&mut self, lease: &Value, known: Option<&str>) {
        self.writes += 1;
        let owner = json!({ "S": format!("w{}-{}", self.number, self.writes) });
        let (operation, input) = match known {
            None => {
                let item = json!({
                    "leaseKey": lease,
                    "leaseCounter": { "N": "1" },
                    "leaseOwner": owner,
                });
                let condition = "attribute_not_exists(leaseKey)";
                ("PutItem", json!({ "Item": item, "ConditionExpression": condition }))
            }
            Some(known) => {
                let next = known.parse::<u64>().unwrap_or(0) + 1;
                let input = json!({
                    "Key": { "leaseKey": lease },
                    "UpdateExpression": "SET leaseCounter = :next, leaseOwner = :owner",
                    "ConditionExpression": "leaseCounter = :known",
                    "ExpressionAttributeValues": {
                        ":next": { "N": next.to_string() },
                        ":known": { "N": known },
                        ":owner": owner,
                    },
                });
                ("UpdateItem", input)
            }
        };
        let style =
            CallStyle { lost_replies: usize::from(self.rng.percent(10)), ..CallStyle::SDK_DEFAULT };
        call(self.context, style, operation, input).await;
    }
}
