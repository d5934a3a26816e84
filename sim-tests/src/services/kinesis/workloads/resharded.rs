//! A stream of one or two shards, which are split and merged while records are put and read.

use std::time::Duration;

use futures::future::{try_join, try_join_all};

use super::reader::SimStreamReader;
use super::{
    RunningWorkload, SimStream, Workload, WorkloadContext, fan_out, idempotent, producer, reshard,
};

/// So many of a hundred readers have records sent to them.
const SENT_PERCENT: u64 = 40;

pub(super) const RESHARDED: Workload = Workload {
    name: "stream",
    weight: 12,
    end_phase: Duration::from_secs(60),
    run: |context| Box::pin(run(context, producer::producers)),
};

/// The same with idempotent producers. It runs only on request.
pub(super) const IDEMPOTENT: Workload = Workload {
    name: "producers",
    weight: 0,
    run: |context| Box::pin(run(context, idempotent::producers)),
    ..RESHARDED
};

async fn run(
    context: WorkloadContext,
    producers: fn(&WorkloadContext, &SimStream) -> Vec<RunningWorkload>,
) -> anyhow::Result<()> {
    let mut rng = context.rng.child("stream");
    let stream = SimStream::create(&context, rng.range(1..3)).await?;
    let until = context.setting.load_end;
    let shards = stream.shards().await?;
    let readers = (0..rng.range(1..3)).map(async |number| {
        let name = format!("reader {number}");
        let mut rng = context.rng.child(&name);
        let is_sent = rng.percent(SENT_PERCENT);
        let reader = SimStreamReader::new(stream.clone(), rng, &shards);
        let reader = if is_sent {
            reader.of_consumer(fan_out::register(&stream, &format!("c{number}")).await?)
        } else {
            reader
        };
        reader.follow(until).await
    });
    let mut work = producers(&context, &stream);
    work.push(Box::pin(reshard::run(stream.clone(), context.rng.child("resharding"), until)));
    let (_, readers) = try_join(try_join_all(work), try_join_all(readers)).await?;
    // Nothing is put any more, so that who finds nothing has read everything.
    context.phase("reads what is left");
    try_join_all(readers.into_iter().map(SimStreamReader::finish)).await?;
    Ok(())
}
