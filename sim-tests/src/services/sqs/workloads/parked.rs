//! Queues that are used occasionally and parked in between, with or without a message. The next
//! client must find them unchanged, through any node.

use std::time::Duration;

use futures::future::try_join_all;

use super::own_writes::{self, PauseLimits};
use super::{RunningWorkload, Workload, WorkloadContext};

pub(super) const PARKED: Workload = Workload {
    name: "parked",
    weight: 4,
    end_phase: Duration::ZERO,
    run: |context| Box::pin(run(context)),
};

const QUEUES: usize = 4;
/// A client that uses one queue now and then, for real clusters: they have many of these, most of
/// which are parked at any time.
pub fn seldom(context: WorkloadContext, pause_max: Duration) -> RunningWorkload {
    let ms = pause_max.as_millis() as u64;
    let pauses = PauseLimits { before_ask_ms: ms, after_ms: ms };
    Box::pin(async move { own_writes::work(&context, 0, pauses).await })
}

/// Long enough for most of them to be parked, if the scenario has that happen soon.
const PAUSE_MS_MAX: u64 = 6_000;

async fn run(context: WorkloadContext) -> anyhow::Result<()> {
    let pauses = PauseLimits { before_ask_ms: PAUSE_MS_MAX, after_ms: PAUSE_MS_MAX };
    let queues = (0..QUEUES).map(|n| own_writes::work(&context, n, pauses));
    try_join_all(queues).await?;
    Ok(())
}
