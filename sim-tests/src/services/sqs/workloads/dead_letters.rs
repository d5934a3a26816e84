//! A queue whose consumers abandon many messages, and its dead-letter queue. Both have consumers,
//! and every message is eventually deleted from one of them.

use std::time::Duration;

use serde_json::json;

use super::consume::{consumers, drain};
use super::produce::producers;
use super::queue::fifo;
use super::{SimQueue, Workload, WorkloadContext};
use crate::services::sqs::rules::DEAD;

pub(super) const DEAD_LETTERS: Workload = Workload {
    name: "dead_letters",
    weight: 4,
    end_phase: Duration::from_secs(60),
    run: |context| Box::pin(run(context)),
};

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("queue");
    let is_fifo = rng.percent(50);
    let end = if is_fifo { ".fifo" } else { "" };
    let attributes = |which| if is_fifo { fifo(&context, which) } else { json!({}) };
    let (name, label) = (format!("{}-dead{end}", context.name), format!("{}{DEAD}", context.name));
    let dead = SimQueue::create(&context, &name, &label, attributes("dead letters")).await?;
    let mut attributes = attributes("it");
    let policy =
        json!({"deadLetterTargetArn": dead.arn().await?, "maxReceiveCount": rng.range(1..4)});
    attributes["VisibilityTimeout"] = rng.range(1..4).into();
    attributes["RedrivePolicy"] = policy.to_string().into();
    let name = format!("{}{end}", context.name);
    let queue = SimQueue::create(&context, &name, &context.name, attributes).await?;

    let mut work = producers(&context, &queue, is_fifo);
    work.extend(consumers(&context, &queue));
    work.extend(consumers(&context, &dead));
    futures::future::try_join_all(work).await?;
    drain(&context, &queue).await;
    drain(&context, &dead).await;
    Ok(())
}
