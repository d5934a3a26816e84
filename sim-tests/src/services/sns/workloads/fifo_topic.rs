//! A FIFO topic whose messages go to a FIFO queue and to a standard one. Some are published again
//! under their deduplication id.

use std::time::Duration;

use futures::future::try_join_all;
use serde_json::json;

use super::finish::finish;
use super::publish::publishers;
use super::{SimQueue, SimTopic, Workload, WorkloadContext};
use crate::services::sqs::{consumers, fifo};

pub(super) const FIFO_TOPIC: Workload = Workload {
    name: "fifo_topic",
    weight: 6,
    end_phase: Duration::from_secs(60),
    run: |context| Box::pin(run(context)),
};

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("queues");
    let topic = SimTopic::create(&context, true).await?;
    let (mut queues, mut work) = (Vec::new(), Vec::new());
    for (end, mut attributes) in [(".fifo", fifo(&context, "it")), ("", json!({}))] {
        attributes["VisibilityTimeout"] = rng.range(2..20).into();
        let label = format!("{}-subscribed{end}", context.name);
        let queue = SimQueue::create(&context, &label, &label, attributes).await?;
        let raw = rng.percent(50).to_string();
        topic.subscribe(&queue, json!({"RawMessageDelivery": raw})).await?;
        work.extend(consumers(&context, &queue));
        queues.push(queue);
    }
    work.extend(publishers(&context, &topic, true, context.setting.load_end));
    try_join_all(work).await?;
    finish(&context, &topic, true, &queues).await
}
