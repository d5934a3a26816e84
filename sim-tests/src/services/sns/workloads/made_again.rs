//! A subscribed queue is deleted and recreated under the same name, while another queue stays
//! subscribed. Each incarnation has its own label.

use std::time::Duration;

use futures::future::{join, try_join_all};
use serde_json::json;

use super::finish::finish;
use super::publish::publishers;
use super::{SimQueue, SimTopic, Workload, WorkloadContext, now};
use crate::services::sqs::{create_again, delete_batch, delete_queue, received};

pub(super) const MADE_AGAIN: Workload = Workload {
    name: "made_again",
    weight: 2,
    end_phase: Duration::from_secs(250),
    run: |context| Box::pin(run(context)),
};

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let mut rng = context.rng.child("queues");
    let topic = SimTopic::create(&context, false).await?;
    let name = |which: &str| format!("{}-{which}", context.name);
    let other = SimQueue::create(&context, &name("other"), &name("other"), json!({})).await?;
    topic.subscribe(&other, json!({})).await?;
    let first = SimQueue::create(&context, &name("it"), &name("life0"), json!({})).await?;
    topic.subscribe(&first, json!({"RawMessageDelivery": "true"})).await?;

    // The name is free a minute after the queue was deleted.
    let deleted = now() + Duration::from_millis(rng.range(3_000..12_000));
    let until = deleted + Duration::from_secs(75);
    let publishers = publishers(&context, &topic, false, until);
    let lives = async {
        while now() < deleted {
            let input = json!({"MaxNumberOfMessages": 10, "MessageSystemAttributeNames": ["All"]});
            let messages = received(&first, input).await;
            delete_batch(&first, &messages).await;
            super::pause(&mut rng, 1_000).await;
        }
        context.phase("makes the queue again");
        delete_queue(&first).await;
        create_again(&context, &name("it"), &name("life1"), json!({})).await
    };
    let (published, second) = join(try_join_all(publishers), lives).await;
    published?;
    finish(&context, &topic, false, &[other, second?]).await
}
