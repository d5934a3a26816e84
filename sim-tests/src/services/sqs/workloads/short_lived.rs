//! Short-lived queues. Each gets some messages, delivers some, and is deleted with the rest. A
//! later queue must deliver only its own messages.

use std::time::Duration;

use serde_json::json;

use super::{SimQueue, Workload, WorkloadContext, pause};

pub(super) const SHORT_LIVED: Workload = Workload {
    name: "short_lived",
    weight: 1,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(run(context)),
};

async fn run(mut context: WorkloadContext) -> anyhow::Result<()> {
    let mut life = 0;
    while context.is_loading() {
        life += 1;
        let label = format!("{}-{life}", context.name);
        let attributes = json!({"VisibilityTimeout": 5});
        let queue = SimQueue::create(&context, &label, &label, attributes).await?;
        for number in 0..context.rng.range(1..6) {
            let input = json!({"MessageBody": format!("{label}-{number}")});
            queue.call("SendMessage", input).await;
        }
        for _ in 0..context.rng.range(0..4) {
            let input = json!({"MaxNumberOfMessages": 2, "MessageSystemAttributeNames": ["All"]});
            queue.call("ReceiveMessage", input).await;
        }
        queue.call("DeleteQueue", json!({})).await;
        pause(&mut context.rng, 1_000).await;
    }
    Ok(())
}
