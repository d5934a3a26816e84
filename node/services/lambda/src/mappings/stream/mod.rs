//! Mappings of Kinesis streams. This file starts the readers of shards, parents first.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::StreamExt;
use futures::future::join;
use futures::stream::FuturesUnordered;
use node_core::workers::frame::WorkerBudget;
use raft::command::catalog::{ShardPhase, ShardRecord};
use raft::planted::{PlantedBug, planted};
use tokio::time::Instant;

use super::record::{MappingSource, SourceMapping};
use super::status::MappingReporter;
use crate::function::FunctionName;
use crate::task::LambdaTask;

mod delivery;
mod inheritance;
pub(crate) mod progress;
mod reader;
mod round;
mod source;

use delivery::RunningMapping;
pub(crate) use source::{check, ends};

/// One mapping's share of the node's budget, so that a slow function leaves room for others.
const MAPPING_BYTES_MAX: usize = 96 << 20;
/// The longest wait for a change of the stream.
const RECHECK_INTERVAL: Duration = Duration::from_secs(600);

/// Runs a stream mapping until it is dropped.
pub(crate) async fn run(task: &LambdaTask, mapping: &SourceMapping) {
    let function = FunctionName::from_arn(&mapping.function_arn);
    let (MappingSource::Stream(settings), Some(function)) = (&mapping.source, function) else {
        return std::future::pending().await;
    };
    let consumer = RunningMapping {
        task,
        mapping,
        settings,
        function,
        filters: mapping.filters().into(),
        budget: WorkerBudget::new(MAPPING_BYTES_MAX),
        status: MappingReporter::default(),
    };
    join(follow(&consumer), consumer.status.publish(&task.backend, &mapping.uuid)).await;
}

/// Shards are known by their groups, which are never reused. So a stream that was deleted and
/// created again only has new shards.
async fn follow(consumer: &RunningMapping<'_>) {
    let (backend, arn) = (&consumer.task.backend, &consumer.mapping.source_arn);
    let key = source::key(arn).unwrap_or_default();
    let (mut running, mut finished) = (BTreeSet::new(), BTreeSet::new());
    let mut readers = FuturesUnordered::new();
    loop {
        let stream = source::find(backend, arn);
        let record = stream.as_ref().map(|stream| &stream.record);
        if let Some(content) = record.and_then(|record| record.stream.as_ref()) {
            let groups: BTreeSet<u64> = content.shards.iter().map(|shard| shard.group).collect();
            finished.retain(|group| groups.contains(group));
            // The last invocation for an expired shard must end before its children start.
            if running.is_subset(&groups) {
                for shard in readable(&content.shards, &finished) {
                    if running.insert(shard.group) {
                        readers.push(reader::run(consumer, shard.clone()));
                    }
                }
            }
        } else {
            consumer.status.failed(source::not_found(arn));
        }
        let seen = record.map(|record| (record.created_ms, record.version));
        let changed = backend.catalog.wait_until(Instant::now() + RECHECK_INTERVAL, |catalog| {
            catalog.resource(&key).map(|record| (record.created_ms, record.version)) != seen
        });
        tokio::select! {
            biased;
            Some(group) = readers.next() => {
                running.remove(&group);
                finished.insert(group);
            }
            // A stopped catalog ends the wait at once.
            _ = join(changed, tokio::time::sleep(Duration::from_millis(20))) => {}
        }
    }
}

/// The unfinished shards that have no unfinished ancestor. Parents come first in `shards`.
fn readable<'a>(shards: &'a [ShardRecord], finished: &BTreeSet<u64>) -> Vec<&'a ShardRecord> {
    let (mut unfinished, mut readable) = (BTreeSet::new(), Vec::new());
    for shard in shards {
        let waits = shard.parents.iter().any(|parent| unfinished.contains(parent));
        let waits =
            (waits && !planted(PlantedBug::ChildFirst)) || shard.phase() == ShardPhase::Awaited;
        // The intermediate shards of `UpdateShardCount` have no group.
        if waits || (shard.group != 0 && !finished.contains(&shard.group)) {
            unfinished.insert(shard.number);
            readable.extend((!waits).then_some(shard));
        }
    }
    readable
}
