//! Sends whose replies are lost repeatedly. The client waits a minute for each, as boto3 does, and
//! retries. The call takes effect once, however late the last attempt is.

use std::time::Duration;

use futures::future::join_all;
use serde_json::json;

use super::consume::drain;
use super::{Context, Queue, Workload, pause};
use crate::services::Manner;

pub(super) const LATE_RETRIES: Workload = Workload {
    name: "late_retries",
    weight: 2,
    end_phase: Duration::from_secs(300),
    run: |context| Box::pin(run(context)),
};

/// The client's own timeouts, as botocore's legacy mode has them.
const SLOW: Manner = Manner { attempts: 8, limit: Duration::from_secs(60), ..Manner::PATIENT };
/// Replies of a call that are lost: four, so that the fifth attempt comes after four minutes.
const LOST_MAX: u64 = 4;

async fn run(context: Context) -> anyhow::Result<()> {
    let context = &context;
    let name = &context.name;
    let attributes = json!({"VisibilityTimeout": 20});
    let queue = Queue::create(context, name, name, attributes).await?;
    let mut rng = context.rng.child("late retries");
    let mut calls = Vec::new();
    while context.loading() {
        let number = calls.len();
        calls.push(send(queue.clone(), number, rng.range(1..LOST_MAX + 1)));
        if calls.len() == CALLS_AT_ONCE {
            break;
        }
        pause(&mut rng, 10).await;
    }
    join_all(calls).await;
    drain(context, &queue).await;
    Ok(())
}

/// Calls that are under way together.
const CALLS_AT_ONCE: usize = 20;

async fn send(queue: Queue, number: usize, lost: u64) {
    let manner = Manner { lost: lost as usize, ..SLOW };
    let input = json!({"MessageBody": format!("{}-{number}", queue.label)});
    queue.call_so(manner, "SendMessage", input).await;
}
