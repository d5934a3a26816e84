//! A queue, standard or FIFO, whose delay changes while messages are sent, some of them with delays
//! of their own.

use std::time::Duration;

use serde_json::json;

use super::consume::{consumers, drain};
use super::produce::{ProducerOptions, produce};
use super::queue::make_fifo;
use super::{SimQueue, Workload, WorkloadContext, now};

pub(super) const DELAYS: Workload = Workload {
    name: "delays",
    weight: 2,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(run(context)),
};

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("queue");
    let fifo = rng.percent(40);
    let name = format!("{}{}", context.name, if fifo { ".fifo" } else { "" });
    let mut attributes =
        json!({"VisibilityTimeout": rng.range(2..20), "DelaySeconds": rng.range(1..8)});
    if fifo {
        make_fifo(&context, &mut attributes);
    }
    let queue = SimQueue::create(&context, &name, &context.name, attributes).await?;
    let mut description = ProducerOptions::draw(&mut rng, fifo);
    description.delay_percent = 40;
    description.pause_ms = description.pause_ms.max(200);
    let load_end = context.setting.load_end;
    let producer = produce(
        queue.clone(),
        format!("{}-p", queue.label),
        rng.child("producer"),
        load_end,
        description,
    );
    let changes = async {
        while now() < load_end {
            tokio::time::sleep(Duration::from_millis(rng.range(2_000..15_000))).await;
            queue.set(json!({"DelaySeconds": rng.range(1..9)})).await;
        }
    };
    let consumers = futures::future::try_join_all(consumers(&context, &queue));
    let (_, _, consumed) = futures::join!(producer, changes, consumers);
    consumed?;
    drain(&context, &queue).await;
    Ok(())
}
