//! Lambda: functions that consume queues, a stream and events, on simulated runners.

use serde_json::Value;

use super::{CallStyle, ClientRequest, SimService, StoryLines, WireRequest, WorkloadContext};
use crate::history::CallOutcome;

mod ledger;
mod runner;
mod workload;

/// The service. Its workload checks the rules itself, because they are about what functions saw.
pub(super) const LAMBDA: SimService = SimService {
    name: "lambda",
    wire: WireRequest::Functions,
    workloads: &[&workload::FUNCTIONS],
    judge: |_, _| Vec::new(),
    describe_history: |_, _, _| StoryLines::new(),
};

/// A service, an operation and its input.
type Operation = (&'static SimService, &'static str, Value);

async fn call(
    context: &WorkloadContext,
    style: CallStyle,
    (service, operation, input): Operation,
) -> CallOutcome {
    let label = &context.name;
    context.client.call_with(style, ClientRequest { service, label, operation, input }).await
}
