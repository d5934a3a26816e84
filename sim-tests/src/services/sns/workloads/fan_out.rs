//! A standard topic that delivers to three queues: raw, in envelopes, and through a filter.

use std::time::Duration;

use futures::future::try_join_all;
use serde_json::json;

use super::finish::finish;
use super::publish::{filter, publishers};
use super::{SimQueue, SimTopic, Workload, WorkloadContext};
use crate::services::sqs::consumers;

pub(super) const FAN_OUT: Workload = Workload {
    name: "fan_out",
    weight: 6,
    end_phase: Duration::from_secs(60),
    run: |context| Box::pin(run(context)),
};

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("subscriptions");
    let subscriptions = [
        ("raw", json!({"RawMessageDelivery": "true"})),
        ("enveloped", json!({})),
        (
            "filtered",
            json!({
                "RawMessageDelivery": rng.percent(50).to_string(),
                "FilterPolicy": filter(&["red", "blue"]),
            }),
        ),
    ];
    let mut queues = Vec::new();
    for (which, _) in &subscriptions {
        let name = format!("{}-{which}", context.name);
        let timeout = json!({"VisibilityTimeout": rng.range(2..20)});
        queues.push(SimQueue::create(&context, &name, &name, timeout).await?);
    }
    let topic = SimTopic::create(&context, false).await?;
    let mut work = Vec::new();
    for (queue, (_, attributes)) in queues.iter().zip(subscriptions) {
        topic.subscribe(queue, attributes).await?;
        work.extend(consumers(&context, queue));
    }
    work.extend(publishers(&context, &topic, false, context.setting.load_end));
    try_join_all(work).await?;
    finish(&context, &topic, false, &queues).await
}
