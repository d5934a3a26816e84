//! A producer that sends messages, singly and in batches, until the load ends.

use serde_json::{Value, json};

use super::queue::SimQueue;
use super::{WorkloadContext, now, pause};
use crate::rng::Rng;

/// What a producer does.
#[derive(Clone, Copy, Debug)]
pub(super) struct ProducerOptions {
    /// FIFO: from how many groups; 0 for a standard queue.
    pub(super) groups: usize,
    /// So many of a hundred calls are batches.
    pub(super) batch_percent: u64,
    /// So many of a hundred messages have a delay of their own.
    pub(super) delay_percent: u64,
    /// Pause between two calls, at most.
    pub(super) pause_ms: u64,
}

/// Sends until no new work is wanted. `name` is unique in the run, and groups are the producer's
/// own, so that the order of its calls is theirs.
pub(super) async fn produce(
    queue: SimQueue,
    name: String,
    mut rng: Rng,
    load_end: std::time::Duration,
    description: ProducerOptions,
) {
    let mut number = 0;
    while now() < load_end {
        let mut message = |rng: &mut Rng| {
            number += 1;
            message(&name, number, rng, &description)
        };
        if rng.percent(description.batch_percent) {
            let size = rng.range(1..11);
            let entries: Vec<Value> = (0..size)
                .map(|id| {
                    let mut entry = message(&mut rng);
                    entry["Id"] = id.to_string().into();
                    entry
                })
                .collect();
            queue.call("SendMessageBatch", json!({"Entries": entries})).await;
        } else {
            let input = message(&mut rng);
            queue.call("SendMessage", input).await;
        }
        pause(&mut rng, description.pause_ms).await;
    }
}

fn message(name: &str, number: u64, rng: &mut Rng, description: &ProducerOptions) -> Value {
    let body = format!("{name}-{number}");
    if description.groups > 0 {
        let group = format!("{name}-g{}", rng.below(description.groups));
        return json!({"MessageBody": body, "MessageGroupId": group, "MessageDeduplicationId": body});
    }
    let mut message = json!({"MessageBody": body});
    if rng.percent(description.delay_percent) {
        message["DelaySeconds"] = rng.range(0..6).into();
    }
    message
}

impl ProducerOptions {
    /// Draws what a producer does.
    pub(super) fn draw(rng: &mut Rng, fifo: bool) -> ProducerOptions {
        ProducerOptions {
            groups: if fifo { 1 + rng.below(4) } else { 0 },
            batch_percent: *rng.pick(&[0, 20, 70]),
            delay_percent: *rng.pick(&[0, 0, 20]),
            pause_ms: *rng.pick(&[50, 200, 1_000]),
        }
    }
}

/// The producers of a context, as futures.
pub(super) fn producers(
    context: &WorkloadContext,
    queue: &SimQueue,
    fifo: bool,
) -> Vec<super::RunningWorkload> {
    let count = 1 + context.rng.child("producers").below(2);
    (0..count)
        .map(|number| {
            let mut rng = context.rng.child(&format!("producer {number}"));
            let description = ProducerOptions::draw(&mut rng, fifo);
            let name = format!("{}-p{number}", queue.label);
            let (queue, load_end) = (queue.clone(), context.setting.load_end);
            let run: super::RunningWorkload = Box::pin(async move {
                produce(queue, name, rng, load_end, description).await;
                Ok(())
            });
            run
        })
        .collect()
}
