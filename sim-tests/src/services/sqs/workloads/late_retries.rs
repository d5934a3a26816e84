//! Sends whose replies are lost repeatedly. The client waits a minute for each, as boto3 does, and
//! retries. The call takes effect once, however late the last attempt is.

use std::time::Duration;

use futures::future::join_all;
use serde_json::json;

use super::consume::drain;
use super::{SimQueue, Workload, WorkloadContext, pause};
use crate::services::CallStyle;

pub(super) const LATE_RETRIES: Workload = Workload {
    name: "late_retries",
    weight: 2,
    end_phase: Duration::from_secs(300),
    run: |context| Box::pin(run(context)),
};

/// The client's own timeouts, as botocore's legacy mode has them.
const SLOW: CallStyle =
    CallStyle { attempts: 8, timeout: Duration::from_secs(60), ..CallStyle::SDK_DEFAULT };
/// Replies of a call that are lost: four, so that the fifth attempt comes after four minutes.
const LOST_MAX: u64 = 4;

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let context = &context;
    let name = &context.name;
    let attributes = json!({"VisibilityTimeout": 20});
    let queue = SimQueue::create(context, name, name, attributes).await?;
    let mut rng = context.rng.child("late retries");
    let mut calls = Vec::new();
    while context.is_loading() {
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

async fn send(queue: SimQueue, number: usize, lost: u64) {
    let style = CallStyle { lost_replies: lost as usize, ..SLOW };
    let input = json!({"MessageBody": format!("{}-{number}", queue.label)});
    queue.call_with(style, "SendMessage", input).await;
}
