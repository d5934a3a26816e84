//! A standard topic with one permanent subscriber. Other queues subscribe, change their filter
//! policies and unsubscribe while messages are published.

use std::time::Duration;

use futures::future::try_join_all;
use serde_json::json;

use super::finish::finish;
use super::publish::{KINDS, filter, publishers};
use super::{RunningWorkload, SimQueue, SimTopic, Workload, WorkloadContext};
use crate::rng::Rng;
use crate::services::sqs::consumers;

pub(super) const CHANGING: Workload = Workload {
    name: "changing_subscriptions",
    weight: 6,
    end_phase: Duration::from_secs(60),
    run: |context| Box::pin(run(context)),
};

const GUESTS: usize = 2;

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("queues");
    let topic = SimTopic::create(&context, false).await?;
    let (mut queues, mut work) = (Vec::new(), Vec::new());
    for number in 0..=GUESTS {
        let name = format!("{}-{number}", context.name);
        let timeout = json!({"VisibilityTimeout": rng.range(2..20)});
        let queue = SimQueue::create(&context, &name, &name, timeout).await?;
        work.extend(consumers(&context, &queue));
        if number == 0 {
            topic.subscribe(&queue, json!({})).await?;
        } else {
            let guest = Guest {
                topic: topic.clone(),
                queue: queue.clone(),
                rng: rng.child(&format!("guest {number}")),
            };
            let guest: RunningWorkload = Box::pin(guest.run(context.setting.load_end));
            work.push(guest);
        }
        queues.push(queue);
    }
    work.extend(publishers(&context, &topic, false, context.setting.load_end));
    try_join_all(work).await?;
    finish(&context, &topic, false, &queues).await
}

/// A queue that comes and goes, and stays in the end.
struct Guest {
    topic: SimTopic,
    queue: SimQueue,
    rng: Rng,
}

impl Guest {
    async fn run(mut self, until: Duration) -> anyhow::Result<()> {
        let pause_ms = *self.rng.pick(&[300, 1_500, 6_000]);
        loop {
            let raw = self.rng.percent(50).to_string();
            let mut attributes = json!({"RawMessageDelivery": raw});
            if self.rng.percent(50) {
                attributes["FilterPolicy"] = self.policy().into();
            }
            let subscription = self.topic.subscribe(&self.queue, attributes).await?;
            super::pause(&mut self.rng, pause_ms).await;
            for _ in 0..self.rng.below(3) {
                let input = json!({
                    "SubscriptionArn": subscription,
                    "AttributeName": "FilterPolicy",
                    "AttributeValue": self.policy(),
                });
                self.topic.done("SetSubscriptionAttributes", input).await?;
                super::pause(&mut self.rng, pause_ms).await;
            }
            if super::now() >= until {
                return Ok(());
            }
            let input = json!({"SubscriptionArn": subscription});
            self.topic.done("Unsubscribe", input).await?;
            super::pause(&mut self.rng, pause_ms).await;
        }
    }

    fn policy(&mut self) -> String {
        let first = self.rng.below(KINDS.len());
        let end = first + 1 + self.rng.below(KINDS.len() - first);
        filter(&KINDS[first..end])
    }
}
