//! A consumer that deletes most of the messages it receives. It releases, extends or abandons the
//! rest. Once the load ends, it deletes everything until the queue is empty.

use std::time::Duration;

use serde_json::{Value, json};

use super::queue::SimQueue;
use super::{WorkloadContext, now, pause};
use crate::rng::Rng;

/// What a consumer does.
#[derive(Clone, Copy, Debug)]
pub(super) struct ConsumerOptions {
    /// So many of a hundred messages it forgets, so that they time out.
    pub(super) forget_percent: u64,
    /// So many of a hundred messages get another visibility timeout first.
    pub(super) change_percent: u64,
    /// So many of a hundred replies are deleted as a batch.
    pub(super) batch_percent: u64,
    /// How long its receives wait at most.
    pub(super) wait_s_max: u64,
    /// Its receives' own visibility timeout is up to so long; 0: the queue's.
    pub(super) visibility_s_max: u64,
    /// Pause between two receives, at most.
    pub(super) pause_ms: u64,
}

impl ConsumerOptions {
    /// Draws what a consumer does.
    pub(super) fn draw(rng: &mut Rng) -> ConsumerOptions {
        ConsumerOptions {
            forget_percent: *rng.pick(&[0, 5, 30]),
            change_percent: *rng.pick(&[0, 10, 40]),
            batch_percent: *rng.pick(&[0, 50, 100]),
            wait_s_max: *rng.pick(&[0, 2, 20]),
            visibility_s_max: *rng.pick(&[0, 0, 15]),
            pause_ms: *rng.pick(&[1, 100, 600]),
        }
    }
}

/// Receives as long as new work is made.
pub(super) async fn consume(
    queue: SimQueue,
    mut rng: Rng,
    load_end: Duration,
    description: ConsumerOptions,
) {
    while now() < load_end {
        let mut input = json!({
            "MaxNumberOfMessages": rng.range(1..11),
            "WaitTimeSeconds": rng.range(0..description.wait_s_max + 1),
            "MessageSystemAttributeNames": ["All"],
        });
        if description.visibility_s_max > 0 && rng.percent(50) {
            input["VisibilityTimeout"] = rng.range(1..description.visibility_s_max + 1).into();
        }
        let messages = received(&queue, input).await;
        handle(&queue, &messages, &mut rng, &description).await;
        pause(&mut rng, description.pause_ms).await;
    }
}

/// Receives and deletes until nothing is left.
pub(in crate::services) async fn drain(context: &WorkloadContext, queue: &SimQueue) {
    context.phase(&format!("drains {}", queue.label));
    loop {
        let input = json!({
            "MaxNumberOfMessages": 10, "WaitTimeSeconds": 1, "MessageSystemAttributeNames": ["All"],
        });
        let messages = received(queue, input).await;
        if messages.is_empty() && queue.is_empty().await == Some(true) {
            return;
        }
        delete_batch(queue, &messages).await;
    }
}

pub(in crate::services) async fn received(queue: &SimQueue, input: Value) -> Vec<Value> {
    let outcome = queue.call("ReceiveMessage", input).await;
    let messages = outcome.done().and_then(|reply| reply["Messages"].as_array().cloned());
    messages.unwrap_or_default()
}

async fn handle(
    queue: &SimQueue,
    messages: &[Value],
    rng: &mut Rng,
    description: &ConsumerOptions,
) {
    let mut kept = Vec::new();
    for message in messages {
        if rng.percent(description.change_percent) {
            let input = json!({
                "ReceiptHandle": message["ReceiptHandle"],
                "VisibilityTimeout": *rng.pick(&[0, 0, 3, 20]),
            });
            queue.call("ChangeMessageVisibility", input).await;
        }
        if !rng.percent(description.forget_percent) {
            kept.push(message.clone());
        }
    }
    if rng.percent(description.batch_percent) {
        delete_batch(queue, &kept).await;
        return;
    }
    for message in &kept {
        let input = json!({"ReceiptHandle": message["ReceiptHandle"]});
        queue.call("DeleteMessage", input).await;
    }
}

pub(in crate::services) async fn delete_batch(queue: &SimQueue, messages: &[Value]) {
    if messages.is_empty() {
        return;
    }
    let entries = messages.iter().enumerate();
    let entries: Vec<Value> = entries
        .map(|(id, message)| json!({"Id": id.to_string(), "ReceiptHandle": message["ReceiptHandle"]}))
        .collect();
    queue.call("DeleteMessageBatch", json!({"Entries": entries})).await;
}

/// The consumers of a context, as futures.
pub(in crate::services) fn consumers(
    context: &WorkloadContext,
    queue: &SimQueue,
) -> Vec<super::RunningWorkload> {
    let count = 1 + context.rng.child("consumers").below(3);
    (0..count)
        .map(|number| {
            let mut rng = context.rng.child(&format!("consumer {number}"));
            let description = ConsumerOptions::draw(&mut rng);
            let (queue, load_end) = (queue.clone(), context.setting.load_end);
            let run: super::RunningWorkload = Box::pin(async move {
                consume(queue, rng, load_end, description).await;
                Ok(())
            });
            run
        })
        .collect()
}
