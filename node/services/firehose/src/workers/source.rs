//! Copies records from a Kinesis stream into a buffer.
//!
//! Each shard belongs to one partition for good. The partition stores its position in the shard
//! with the records themselves, so it takes each record once.

use std::sync::Arc;
use std::time::Duration;

use api_firehose::records::aggregates::looks_like_kpl;
use api_firehose::records::{DeliveryRecord, KinesisOrigin};
use api_kinesis::{SequenceNumber, ShardId};
use api_wire::arn::Arn;
use api_wire::error::{data_damaged, service_unavailable};
use futures::future::join_all;
use node_core::access::Requester;
use node_core::routing::catalog::{CatalogView, Partition, ResourceView};
use node_core::routing::router::RouteError;
use node_core::service::Backend;
use node_core::workers::frame::{WorkNeed, Worker, WorkerTurn};
use node_streams::meters::{MeteredRead, StreamMeter};
use node_streams::{ReaderProgress, StreamReader, StreamView, missed_records};
use raft::command::buffer::{BufferEntries, BufferStage, ImportRecords};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType, ShardPhase, ShardRecord};
use raft::command::shard::{self, ReadRecords, RecordEntry, ShardOp};
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::{MachineKind, WorkerWake};
use raft::types::GroupId;
use tokio::time::Instant;

use super::job::open;
use super::{BACKLOG_BYTES_MAX, Engine, Result, buffer, failed_with, interrupted};
use crate::meters::DeliveryMeter;
use crate::view::DeliveryStreamView;
use crate::{inlet, label, stored};

/// The pause between polls that reach the end of all shards. AWS also polls once a second.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const READ_BYTES: usize = 2 << 20;
const READ_RECORDS: u32 = 10_000;

/// The worker that reads source streams.
pub(super) struct SourceReader(pub(super) Arc<Engine>);

impl Worker for SourceReader {
    const NAME: &'static str = "firehose_sources";
    const TURNS_MAX: usize = 64;
    const BYTES_MAX: usize = 64 << 20;

    fn wakes_on(wake: WorkerWake) -> bool {
        wake == WorkerWake::NewLeader
    }

    fn groups(&self) -> &Arc<Groups> {
        &self.0.groups
    }

    fn check(&self, group: &Group) -> WorkNeed {
        self.stream(group).map_or(WorkNeed::Nothing, |_| WorkNeed::Turn)
    }

    async fn work(&self, turn: &WorkerTurn) -> Option<Duration> {
        let group = self.0.groups.get(turn.group)?;
        let stream = self.stream(&group)?;
        let buffer = buffer(&group).unwrap_or_default();
        if buffer.pending().all(|(_, cursor)| cursor.bytes < BACKLOG_BYTES_MAX) {
            match self.poll(turn, &group, &stream).await {
                Ok(true) => return Some(Duration::ZERO),
                Ok(false) => {}
                Err(error) => self.0.report(&group, &stream, BufferStage::Delivery, &error).await,
            }
        }
        Some(POLL_INTERVAL)
    }
}

impl SourceReader {
    fn stream(&self, group: &Group) -> Option<DeliveryStreamView> {
        if group.kind() != MachineKind::Shard {
            return None;
        }
        DeliveryStreamView::of_group(&self.0.internal.catalog, group.id())
            .filter(|stream| stream.settings.source.is_some())
    }

    /// Reads each of the partition's shards once. Returns whether one has more records.
    async fn poll(
        &self,
        turn: &WorkerTurn,
        group: &Group,
        stream: &DeliveryStreamView,
    ) -> Result<bool> {
        let engine = &self.0;
        let source = stream.settings.source.as_ref().ok_or_else(interrupted)?;
        let missing = || {
            let message = format!("The source {} does not exist.", source.stream_arn);
            failed_with("Kinesis.ResourceNotFound", &message)
        };
        let (arn, kinesis) =
            find(&engine.internal.catalog, &source.stream_arn).ok_or_else(missing)?;
        // This view is read second, so it has every partition that is older than one of the shards.
        let stream = &self.stream(group).ok_or_else(interrupted)?;
        let role = engine.source_reader(stream, &source.role_arn, &kinesis.target(arn))?;
        let mut copies = Vec::new();
        for shard in kinesis.record.stream.iter().flat_map(|stream| &stream.shards) {
            let imported = group.replica().read(|m| Some(m.as_shard()?.imported(shard.group)));
            let question = ReadRecords {
                from: imported
                    .max(stream.view.source_start.get(&shard.group).copied())
                    .unwrap_or(0),
                records_max: READ_RECORDS,
                bytes_max: READ_BYTES as u64,
                ..ReadRecords::default()
            };
            if reader_of(&stream.view.record, shard) == turn.group
                && may_have_records(shard, &question)
                && let Some(partition) = kinesis.of_group(GroupId(shard.group))
            {
                copies.push(self.copy(
                    turn,
                    stream,
                    &role,
                    (&*kinesis, shard, partition),
                    question,
                ));
            }
        }
        join_all(copies).await.into_iter().try_fold(false, |more, copied| Ok(more | copied?))
    }

    /// Copies a shard's next records. Returns whether it has more.
    async fn copy(
        &self,
        turn: &WorkerTurn,
        stream: &DeliveryStreamView,
        role: &Requester,
        (kinesis, shard, partition): (&StreamView, &ShardRecord, &Partition),
        question: ReadRecords,
    ) -> Result<bool> {
        let engine = &self.0;
        let _held = turn.budget().reserve(2 * READ_BYTES).await;
        let started = Instant::now();
        let mut read = match engine.internal.records(partition, question, Duration::ZERO).await {
            Ok(Ok(read)) => read,
            Err(RouteError::Damaged(_)) => return Err(data_damaged()),
            _ => return Err(interrupted()),
        };
        let took = started.elapsed();
        let first = read.records.first().map_or(read.next, |record| record.index);
        let missed = missed_records(question.from, first);
        if missed > 0 {
            // A record that waits for no stage moves the position, so the gap counts once.
            let nothing = label::entry(BufferStage::mark([]), "", DeliveryRecord::default());
            let entries = BufferEntries { records: vec![nothing], are_envelopes: false };
            self.import(turn, shard, vec![first], entries).await?;
            engine.totals.count(stream, |totals| totals.expired += missed);
            let shard = ShardId(shard.number);
            let message =
                format!("{missed} records of {shard} expired or were lost before they were read.");
            return Err(failed_with("RecordsLost", &message));
        }
        // Encrypted records stay under their stream's key.
        let encryption = open(&engine.sealer, Some(role), &mut read.records).await?;
        let (meter, counted) = (DeliveryMeter(&engine.meters, stream), MeteredRead::of(&read));
        StreamMeter(&engine.meters, kinesis).get_records(shard.number, Some(counted), false, took);
        if read.records.is_empty() {
            meter.read(0, 0, 0);
            return Ok(false);
        }
        let count = read.records.len() as u64;
        let bytes = read.records.iter().map(|record| record.data.len() as u64).sum();
        let numbers = read.records.iter().map(|record| record.index + 1).collect();
        let records = read.records.into_iter().map(|record| entry(stream, shard, record)).collect();
        let entries = inlet::seal(&engine.sealer, encryption, records).await?;
        self.import(turn, shard, numbers, entries).await?;
        engine.totals.count(stream, |totals| totals.records_in += count);
        meter.read(count, bytes, counted.behind_ms);
        Ok(read.next < read.span.unwrap_or_default().end)
    }

    async fn import(
        &self,
        turn: &WorkerTurn,
        shard: &ShardRecord,
        numbers: Vec<u64>,
        entries: BufferEntries,
    ) -> Result<()> {
        let import = ImportRecords { origin: shard.group, ended_before: 0, numbers, entries };
        // The router applies admission control.
        let reply = self.0.internal.shard(turn.group, ShardOp::Import(import)).await;
        reply.map(drop).map_err(|_| interrupted())
    }
}

/// The current end of each shard, where a new delivery stream starts. A time would not do: with
/// clock skew, a later record could seem earlier.
pub(crate) async fn ends(backend: &Backend, stream_arn: &str) -> Result<stored::ShardPositions> {
    let (_, kinesis) = find(&backend.catalog, stream_arn).ok_or_else(service_unavailable)?;
    let (internal, mut ends) = (backend.internal(), stored::ShardPositions::new());
    let read = |shard| internal.records(shard, ReadRecords::default(), Duration::ZERO);
    let replies = join_all(kinesis.partitions.iter().map(read)).await;
    for (shard, reply) in kinesis.partitions.iter().zip(replies) {
        let Ok(Ok(reply)) = reply else {
            return Err(service_unavailable());
        };
        ends.insert(shard.group.0, reply.span.unwrap_or_default().end);
    }
    Ok(ends)
}

/// The delivery streams that read a stream of their account, with the positions that this node has.
pub fn stream_readers(backend: &Backend, arn: &str, shards: &[ShardRecord]) -> Vec<StreamReader> {
    let Some(Arn { account, region, .. }) = Arn::parse(arn) else {
        return Vec::new();
    };
    let first = ResourceKey::new(ResourceType::DeliveryStream, account, region, "");
    let keys: Vec<_> = backend
        .catalog
        .read(|c| c.resources(&first, None).filter_map(|one| one.key.clone()).collect());
    let readers = keys.into_iter().filter_map(|key| {
        let DeliveryStreamView { view, settings } =
            DeliveryStreamView::new(backend.catalog.local_resource(&key)?)?;
        settings.source.as_ref().filter(|source| source.stream_arn == arn)?;
        let positions = shards.iter().filter_map(|shard| {
            let buffer = backend.groups.get(reader_of(&view.record, shard))?;
            let imported = buffer.replica().read(|m| Some(m.as_shard()?.imported(shard.group)));
            let next = imported.max(view.source_start.get(&shard.group).copied())?;
            Some((shard.number, ReaderProgress { next, ..ReaderProgress::default() }))
        });
        Some(StreamReader { name: key.name, detail: None, shards: positions.collect() })
    });
    readers.collect()
}

fn find<'a>(
    catalog: &CatalogView,
    arn: &'a str,
) -> Option<(Arn<'a>, Arc<ResourceView<node_streams::ParsedStream>>)> {
    let arn = Arn::parse(arn)?;
    Some((arn, catalog.resource_at(arn, arn.resource.strip_prefix("stream/")?)?))
}

/// The partition that reads a shard: one of the first ones, or one that is older than the shard.
/// Group ids only rise, so later growth does not change the choice.
fn reader_of(stream: &ResourceRecord, shard: &ShardRecord) -> GroupId {
    let first =
        stream.attributes.get(stored::FIRST_PARTITIONS).and_then(|count| count.parse().ok());
    let older = stream.partitions.partition_point(|group| *group < shard.group);
    GroupId(stream.partitions[shard.number as usize % older.max(first.unwrap_or(1))])
}

fn may_have_records(shard: &ShardRecord, question: &ReadRecords) -> bool {
    match shard.phase() {
        ShardPhase::Open | ShardPhase::Closing => true,
        ShardPhase::Awaited => false,
        ShardPhase::Closed => question.from < shard.records,
    }
}

fn entry(
    stream: &DeliveryStreamView,
    shard: &ShardRecord,
    stored: shard::StoredRecord,
) -> RecordEntry {
    let sequence_number = SequenceNumber {
        shard_created_seconds: shard.created_seconds,
        index: stored.index,
        arrived_seconds: stored.arrived_ms / 1_000,
        shard: shard.number,
    };
    let kinesis = Some(Arc::new(KinesisOrigin {
        shard_id: ShardId(shard.number).to_string(),
        sequence_number: sequence_number.to_string(),
        partition_key: stored.key().to_owned(),
    }));
    let record = DeliveryRecord {
        data: stored.data,
        arrival_ms: stored.arrived_ms,
        kinesis,
        ..DeliveryRecord::default()
    };
    let needs_processing = stream.has_processors() || looks_like_kpl(&record);
    label::entry(stream.mark(needs_processing), "", record)
}
