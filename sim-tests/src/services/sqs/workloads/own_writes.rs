//! Read-your-writes on mostly empty queues. A client sends a message and, once it is acknowledged,
//! asks each node for it. A deposed leader must not report an empty queue.
//!
//! The client uses short timeouts, so it asks many times before a leader learns that it was
//! deposed.

use std::time::Duration;

use futures::future::try_join_all;
use serde_json::{Value, json};

use super::consume::drain;
use super::{SimQueue, Workload, WorkloadContext, pause};
use crate::services::CallStyle;

pub(super) const OWN_WRITES: Workload = Workload {
    name: "own_writes",
    weight: 5,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(run(context)),
};

/// A message takes 40 ms from host to host at most if no fault delays it.
const HASTY: CallStyle = CallStyle {
    attempts: 20,
    timeout: Duration::from_millis(500),
    pause_max_ms: 200,
    ..CallStyle::SDK_DEFAULT
};

/// Their groups have leaders on several nodes, so that whoever is cut off leads one of them.
const QUEUES: usize = 3;
/// Between two messages.
const PAUSE_MS_MAX: u64 = 200;
/// Between a receive and its delete: less than the visibility timeout.
const HOLD_MS_MAX: u64 = 10_000;

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let context = &context;
    let pauses = PauseLimits { before_ask_ms: 0, after_ms: PAUSE_MS_MAX };
    try_join_all((0..QUEUES).map(|n| work(context, n, pauses))).await?;
    Ok(())
}

/// How long a client does nothing, at most.
#[derive(Clone, Copy)]
pub(super) struct PauseLimits {
    /// While its message is in the queue. It makes this pause before it asks for every second
    /// message, and before it deletes every third.
    pub(super) before_ask_ms: u64,
    /// Before the next message.
    pub(super) after_ms: u64,
}

/// Works with one queue.
pub(super) async fn work(
    context: &WorkloadContext,
    n: usize,
    pauses: PauseLimits,
) -> anyhow::Result<()> {
    let name = format!("{}-{n}", context.name);
    let attributes = json!({"VisibilityTimeout": 20});
    let queue = SimQueue::create(context, &name, &name, attributes).await?;
    let mut rng = context.rng.child(&name);
    let mut nodes: Vec<u64> = (1..=context.setting.nodes).collect();
    let mut number = 0;
    while context.is_loading() {
        number += 1;
        let input = json!({"MessageBody": format!("{name}-{number}")});
        queue.call_with(HASTY, "SendMessage", input).await;
        // Of what happens in one millisecond nobody knows what came first.
        pause(&mut rng, 2).await;
        if pauses.before_ask_ms > 0 && number % 2 == 0 {
            context.pause(&mut rng, pauses.before_ask_ms).await;
        }
        rng.shuffle(&mut nodes);
        for node in &nodes {
            let messages = ask(&queue, *node).await;
            if pauses.before_ask_ms > 0 && number % 3 == 0 && !messages.is_empty() {
                // The queue may be parked with its message in flight.
                context.pause(&mut rng, pauses.before_ask_ms.min(HOLD_MS_MAX)).await;
            }
            for message in &messages {
                let input = json!({"ReceiptHandle": message["ReceiptHandle"]});
                queue.call_with(HASTY, "DeleteMessage", input).await;
            }
            if !messages.is_empty() {
                break;
            }
        }
        context.pause(&mut rng, pauses.after_ms).await;
    }
    drain(context, &queue).await;
    Ok(())
}

/// What one node says is there, at once or never.
async fn ask(queue: &SimQueue, node: u64) -> Vec<Value> {
    let style = CallStyle { node: Some(node), attempts: 1, ..HASTY };
    let input = json!({"MaxNumberOfMessages": 10, "MessageSystemAttributeNames": ["All"]});
    let received = queue.call_with(style, "ReceiveMessage", input).await;
    let messages = received.done().and_then(|reply| reply["Messages"].as_array());
    messages.cloned().unwrap_or_default()
}
