//! Two streams with 365 days of retention live for 600 days, with their old blocks in a bucket.
//! It runs only on request, and alone, because it sets the clocks forward.
//!
//! The rules' source is `deploy/docs/storage.md`. Those about reads are in `stream.rs`.

use std::cell::Cell;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use futures::future::{try_join, try_join_all, try_join3};
use tokio::time::{sleep, timeout};

use super::kinesis::KINESIS;
use super::{SimService, StoryLines, Workload, WorkloadContext, pause};
use crate::now::now;
use crate::world::SimTiering;
use stream::YearStream;

mod stream;

/// These calls are not recorded as Kinesis's, whose rules know no expiry.
pub(super) const TIERED: SimService = SimService {
    name: "tiered",
    wire: KINESIS.wire,
    workloads: &[&YEAR],
    judge: |_, _| Vec::new(),
    describe_history: |_, _, _| StoryLines::new(),
};

pub(crate) const YEAR: Workload = Workload {
    name: "year",
    weight: 0,
    end_phase: Duration::from_secs(400),
    run: |context| Box::pin(run(context)),
};

const DAY: Duration = Duration::from_secs(24 * 60 * 60);
const RETENTION: Duration = DAY.saturating_mul(365);
const LIFE: Duration = DAY.saturating_mul(600);
/// Nodes adopt a new time only after their clocks have run steadily between two polls.
const STEP_INTERVAL: Duration = Duration::from_secs(3);
const STEPS_MIN: u32 = 6;
/// Far longer than any cleanup takes once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(120);
/// Both the bucket and a disk may keep this much for each stream: part of an object, or a file.
const SLACK_BYTES: usize = 12 << 10;

async fn run(context: WorkloadContext) -> Result<()> {
    let world = context.client.tiering().context("this workload needs the simulation")?;
    let create = |name| YearStream::create(&context, world, name);
    let streams: [YearStream; 2] = try_join(create("kept"), create("deleted")).await?.into();
    live(&context, world, &streams).await?;

    context.phase("waits for the last uploads");
    world.bucket.heal();
    world.step_clocks(3 * DAY);
    eventually(|| {
        let bytes = world.payload_bytes();
        let are_empty = bytes.iter().all(|bytes| *bytes as usize <= streams.len() * SLACK_BYTES);
        ensure!(are_empty, "left the disks: the nodes keep {bytes:?} bytes of old blocks");
        let stored: usize = world.bucket.sizes().values().sum();
        let needed: usize = streams.iter().map(|s| s.unexpired_bytes() + SLACK_BYTES).sum();
        ensure!(stored <= needed, "cleaned: the bucket has {stored} bytes, but needs {needed}");
        Ok(())
    })
    .await?;
    context.phase("replays");
    let replays = timeout(TIMEOUT, try_join_all(streams.iter().map(YearStream::replay))).await;
    replays.context("replayed: unexpired records cannot be read")??;
    ensure!(!world.bucket.sizes().is_empty(), "left the disks: the bucket is empty");

    context.phase("waits for an empty bucket");
    let [kept, deleted] = &streams;
    deleted.delete().await?;
    world.step_clocks(RETENTION);
    eventually(|| {
        let left = world.bucket.sizes();
        ensure!(left.is_empty(), "cleaned: dead objects remain: {left:?}");
        Ok(())
    })
    .await?;
    kept.put(1).await?;
    kept.replay().await
}

/// Puts and reads while the clocks pass the streams' whole life.
async fn live(
    context: &WorkloadContext,
    world: &SimTiering,
    streams: &[YearStream<'_>],
) -> Result<()> {
    let (end, writers) = (world.time() + LIFE, &Cell::new(streams.len()));
    let clock = async {
        let left = context.setting.load_end.saturating_sub(now());
        let steps = STEPS_MIN.max(left.div_duration_f32(STEP_INTERVAL) as u32);
        for _ in 0..steps {
            sleep(STEP_INTERVAL).await;
            world.step_clocks(LIFE / steps);
        }
        Ok(())
    };
    let puts = streams.iter().map(|stream| async move {
        let mut rng = context.rng.child(&format!("{} puts", stream.name));
        while context.is_loading() || stream.newest() < end {
            stream.put(1 + rng.below(16)).await?;
            pause(&mut rng, 500).await;
        }
        // There is enough to tier, even if the faults let few puts through.
        stream.put(60).await?;
        writers.set(writers.get() - 1);
        anyhow::Ok(())
    });
    let reads = streams.iter().map(|stream| async move {
        let mut rng = context.rng.child(&format!("{} reads", stream.name));
        while writers.get() > 0 {
            let from = if rng.percent(30) { 0 } else { rng.below(stream.len()) };
            stream.read(from, 1 + rng.below(40)).await?;
            pause(&mut rng, 1_000).await;
        }
        anyhow::Ok(())
    });
    try_join3(clock, try_join_all(puts), try_join_all(reads)).await.map(drop)
}

/// Waits for a check to pass. It makes no call, so parked groups must wake by themselves.
async fn eventually(check: impl Fn() -> Result<()>) -> Result<()> {
    let end = now() + TIMEOUT;
    loop {
        sleep(STEP_INTERVAL).await;
        let result = check();
        if result.is_ok() || now() >= end {
            return result;
        }
    }
}
