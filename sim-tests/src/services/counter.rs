//! A test-only counter service, with its workload and its rule. It runs only if the scenario asks
//! for it.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::json;

use super::{Allowance, Context, Lines, Manner, Request, Service, Wire, Workload, pause};
use crate::history::{Call, History, Outcome};
use crate::rules::Violation;

/// The service.
pub(super) const COUNTER: Service = Service {
    name: "counter",
    wire: Wire::Json { version: "1.0", target: "TestCounters" },
    workloads: &[&COUNTING],
    judge,
    tell: |_, _, _| Lines::new(),
};

/// Adds one again and again.
const COUNTING: Workload = Workload {
    name: "counting",
    weight: 0,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(count(context)),
};

async fn count(mut context: Context) -> anyhow::Result<()> {
    done(&context, "CreateCounter", 0).await?;
    while context.loading() {
        let added = call(&context, "AddToCounter", 1).await;
        is_not_rejected(&added)?;
        pause(&mut context.rng, 200).await;
    }
    context.phase("reads the counter");
    // The last value shows whether an addition was lost, or counted twice.
    done(&context, "AddToCounter", 0).await
}

/// Repeats a call that may be repeated until it is done.
async fn done(context: &Context, operation: &'static str, by: u64) -> anyhow::Result<()> {
    loop {
        let outcome = call(context, operation, by).await;
        is_not_rejected(&outcome)?;
        if outcome.done().is_some() {
            return Ok(());
        }
    }
}

/// A counter that was created is never rejected.
fn is_not_rejected(outcome: &Outcome) -> anyhow::Result<()> {
    match outcome {
        Outcome::Rejected(error) => anyhow::bail!("rejected: {error}"),
        Outcome::Done(_) | Outcome::Unknown(_) => Ok(()),
    }
}

async fn call(context: &Context, operation: &'static str, by: u64) -> Outcome {
    let request = Request {
        service: &COUNTER,
        label: &context.name,
        operation,
        input: json!({"CounterName": context.name, "By": by}),
    };
    context.client.call_so(Manner::PATIENT, request).await
}

/// Each addition counts once: a call's value is at least the number of those that had ended before
/// it began, and at most the number of those that had begun before it ended.
fn judge(history: &History, _: &Allowance) -> Vec<Violation> {
    let mut counters: BTreeMap<&str, Vec<&Call>> = BTreeMap::new();
    for call in history.of(COUNTER.name) {
        counters.entry(&call.resource.label).or_default().push(call);
    }
    let mut violations = Vec::new();
    for calls in counters.values() {
        let added = |call: &&&Call| call.operation == "AddToCounter" && call.input["By"] == 1;
        for call in calls {
            let Some(value) = call.outcome.done().and_then(|reply| reply["Value"].as_u64()) else {
                continue;
            };
            let own = u64::from(added(&call));
            let before = calls.iter().filter(added);
            let done = before.clone().filter(|other| {
                other.ended < call.began && matches!(other.outcome, Outcome::Done(_))
            });
            let least = done.count() as u64 + own;
            let most = before.filter(|other| other.began < call.ended).count() as u64;
            if !(least..=most).contains(&value) {
                violations.push(Violation {
                    rule: "counted".to_owned(),
                    resource: Some(call.resource.clone()),
                    what: format!("the value is {value}, and not between {least} and {most}"),
                    calls: vec![call.number],
                    at: call.ended,
                });
            }
        }
    }
    violations
}
