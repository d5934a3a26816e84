//! Standard queues that grow while producers with short timeouts send to them. Many calls are
//! retried, some after their target partition has changed, and first tries arrive late.

use std::time::Duration;

use serde_json::json;

use super::consume::{ConsumerOptions, consume, drain};
use super::{SimQueue, Workload, WorkloadContext, now, pause};
use crate::rng::Rng;
use crate::services::CallStyle;

pub(super) const PARTITIONS: Workload = Workload {
    name: "partitions",
    weight: 4,
    end_phase: Duration::from_secs(60),
    run: |context| Box::pin(run(context)),
};

/// A queue has all its partitions after so long, and another one takes its place.
const LIFE: Duration = Duration::from_secs(14);

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("queues");
    let mut queues = Vec::new();
    while context.is_loading() {
        let label = format!("{}-{}", context.name, queues.len());
        let attributes = json!({"VisibilityTimeout": rng.range(2..20)});
        let queue = SimQueue::create(&context, &label, &label, attributes).await?;
        queues.push(queue.clone());
        let end = (now() + LIFE).min(context.setting.load_end);
        let (draws, description) = (rng.child(&label), ConsumerOptions::draw(&mut rng));
        let consumer = consume(queue.clone(), draws, end, description);
        let producers = (0..3 + rng.below(4)).map(|number| {
            let rng = rng.child(&format!("{label} producer {number}"));
            produce(&queue, rng, number, end)
        });
        futures::future::join(futures::future::join_all(producers), consumer).await;
    }
    for queue in &queues {
        drain(&context, queue).await;
    }
    Ok(())
}

async fn produce(queue: &SimQueue, mut rng: Rng, producer: usize, end: Duration) {
    let name = format!("{}-p{producer}", queue.label);
    for call in 0.. {
        if now() >= end {
            return;
        }
        let style = CallStyle {
            timeout: Duration::from_millis(*rng.pick(&[30, 60, 150, 4_000])),
            pause_max_ms: *rng.pick(&[30, 300, 3_000]),
            ..CallStyle::SDK_DEFAULT
        };
        if rng.percent(20) {
            let entries = (0..rng.range(1..5)).map(|id| {
                let body = format!("{name}-{call}-{id}");
                json!({"Id": id.to_string(), "MessageBody": body})
            });
            let entries: Vec<_> = entries.collect();
            let input = json!({"Entries": entries});
            queue.call_with(style, "SendMessageBatch", input).await;
        } else {
            let input = json!({"MessageBody": format!("{name}-{call}")});
            queue.call_with(style, "SendMessage", input).await;
        }
        pause(&mut rng, 100).await;
    }
}
