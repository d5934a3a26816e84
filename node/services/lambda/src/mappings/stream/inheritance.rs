//! The results of batches that an earlier coordinator started.
//!
//! A reader waits for all of them before it invokes anything, which keeps the order. Then it builds
//! the same batches from the stored position, and uses these results instead of invocations.

use futures::future::join_all;
use raft::command::catalog::ShardRecord;
use serde::{Deserialize, Serialize};

use crate::invoker::{DetachedInvocation, InvokeOutcome};
use crate::task::LambdaTask;

/// What a ticket says about a batch.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct TicketDetails {
    /// The first record of its round that was not settled.
    pub(super) from: u64,
    /// The index after the records of all concurrent batches.
    pub(super) until: Option<u64>,
    /// The fingerprint of its records and its window.
    pub(super) batch: u64,
}

pub(super) struct InheritedBatches {
    pub(super) details: TicketDetails,
    pub(super) outcome: InvokeOutcome,
    pub(super) adopted: DetachedInvocation,
}

/// The owner of a shard's tickets.
pub(super) fn owner(uuid: &str, shard: &ShardRecord) -> String {
    format!("mapping {uuid} {}", shard.group)
}

/// Waits until a shard's adopted invocations have ended, and returns those that have a result.
pub(super) async fn collect(task: &LambdaTask, owner: &str) -> Vec<InheritedBatches> {
    let mut following = Vec::new();
    for adopted in task.term.inherit(owner) {
        following.push(follow(task, adopted));
    }
    let mut all = Vec::from_iter(join_all(following).await.into_iter().flatten());
    // A runner may also have kept a failed attempt at the same batch.
    all.sort_by_key(|one| matches!(one.outcome, InvokeOutcome::Failed(_)));
    all
}

async fn follow(task: &LambdaTask, adopted: DetachedInvocation) -> Option<InheritedBatches> {
    let outcome = task.follow(&adopted).await;
    let details = adopted.details()?;
    let has_result = matches!(outcome, InvokeOutcome::Succeeded(_) | InvokeOutcome::Failed(_));
    has_result.then_some(InheritedBatches { details, outcome, adopted })
}
