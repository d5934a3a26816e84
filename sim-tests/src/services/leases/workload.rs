//! Workers that take leases. Each write increments the lease's counter, provided that it still has
//! the value that the worker read.

use std::time::Duration;

use futures::future::join_all;
use serde_json::{Value, json};

use super::DYNAMODB;
use crate::history::Outcome;
use crate::rng::Rng;
use crate::services::{Context, Manner, Request, Workload};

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

async fn run(context: Context) -> anyhow::Result<()> {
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
async fn create(context: &Context) -> anyhow::Result<()> {
    let input = json!({
        "AttributeDefinitions": [{ "AttributeName": "leaseKey", "AttributeType": "S" }],
        "KeySchema": [{ "AttributeName": "leaseKey", "KeyType": "HASH" }],
        "BillingMode": "PAY_PER_REQUEST",
    });
    let mut may_exist = false;
    loop {
        match call(context, Manner::PATIENT, "CreateTable", input.clone()).await {
            Outcome::Done(_) => return Ok(()),
            // The call before this one was done after all.
            Outcome::Rejected(error) if may_exist && is(&error, "ResourceInUse") => return Ok(()),
            Outcome::Rejected(error) => anyhow::bail!("CreateTable: {error}"),
            Outcome::Unknown(_) => {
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
    context: &Context,
    manner: Manner,
    operation: &'static str,
    mut input: Value,
) -> Outcome {
    input["TableName"] = context.name.clone().into();
    let request = Request { service: &DYNAMODB, label: &context.name, operation, input };
    context.client.call_so(manner, request).await
}

struct Worker<'a> {
    context: &'a Context,
    rng: Rng,
    number: u64,
    leases: u64,
    writes: u64,
}

impl Worker<'_> {
    async fn run(mut self) {
        while self.context.loading() {
            let lease = json!({ "S": format!("lease-{}", self.rng.below(self.leases as usize)) });
            let read = json!({ "Key": { "leaseKey": lease }, "ConsistentRead": true });
            let read = call(self.context, Manner::PATIENT, "GetItem", read).await;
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
        let manner = Manner { lost: usize::from(self.rng.percent(10)), ..Manner::PATIENT };
        call(self.context, manner, operation, input).await;
    }
}
