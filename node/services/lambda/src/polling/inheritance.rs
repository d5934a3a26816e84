//! Takes over the batches that an earlier coordinator started.

use futures::future::join_all;
use tokio::time::{Instant, sleep_until};

use super::{PolledQueue, unless_retired};
use crate::task::LambdaTask;

/// Waits for adopted batches, and hides their messages again. `None` once the task is retired.
///
/// With a `start`, it also returns when the poller may begin to receive, and then with no `start`.
/// An earlier receive could exceed a limit, or make a dead letter of a message that is running.
pub(super) async fn next<C: PolledQueue>(
    task: &LambdaTask,
    consumer: &C,
    start: Option<Instant>,
) -> Option<(Vec<C::Batch>, Option<Instant>)> {
    let owner = consumer.owner();
    let waiting = async {
        tokio::select! {
            // Adopted batches come first.
            biased;
            () = task.term.until_adopted(&owner) => start,
            () = until_open(task, start) => None,
        }
    };
    let start = unless_retired(task, waiting).await?;
    let mut resuming = Vec::new();
    for adopted in task.term.inherit(&owner) {
        resuming.push(consumer.resume(adopted));
    }
    Some((join_all(resuming).await.into_iter().flatten().collect(), start))
}

async fn until_open(task: &LambdaTask, start: Option<Instant>) {
    let Some(start) = start else {
        return std::future::pending().await;
    };
    task.term.until_gathered().await;
    sleep_until(start).await;
}
