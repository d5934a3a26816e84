//! Lambda: functions that consume queues, a stream and events, on simulated runners.

use serde_json::Value;

use super::{Context, Lines, Manner, Request, Service, Wire};
use crate::history::Outcome;

mod ledger;
mod runner;
mod workload;

/// The service. Its workload checks the rules itself, because they are about what functions saw.
pub(super) const LAMBDA: Service = Service {
    name: "lambda",
    wire: Wire::Functions,
    workloads: &[&workload::FUNCTIONS],
    judge: |_, _| Vec::new(),
    tell: |_, _, _| Lines::new(),
};

/// A service, an operation and its input.
type Operation = (&'static Service, &'static str, Value);

async fn call(
    context: &Context,
    manner: Manner,
    (service, operation, input): Operation,
) -> Outcome {
    let label = &context.name;
    context.client.call_so(manner, Request { service, label, operation, input }).await
}
