//! `InspectStream`. The nodes report the shards' load and the consumers' positions. Then each
//! shard's node finds the age of the first record after each position.

use std::collections::BTreeMap;

use api_admin::{ConsumerKind, OnResource, Shard, ShardTraffic, Stream, StreamConsumer};
use api_kinesis::{HashKey, ShardId};
use api_wire::error::ApiError;
use api_wire::validation::Enumeration;
use futures::future::join_all;
use node_core::routing::router::NodeQuestion;
use node_core::service::Backend;
use node_kinesis::KinesisService;
use node_streams::{ReaderProgress, StreamReader};
use raft::command::catalog::{ShardPhase, ShardRecord};
use raft::command::shard::ReadRecords;
use raft::machine::FromFiles;
use raft::types::{GroupId, Millis};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::leases;
use crate::{AdminService, Context, parked, resources};

/// Rates are averages over this time.
const RATE_SECONDS: u64 = 10;
/// The most positions that a node reports or measures.
const POSITIONS_MAX: usize = 20_000;
/// The most blocks that a node reads from files for one call. Further lags are estimated.
const DISK_READS_MAX: usize = 8;

pub(crate) async fn inspect_stream(
    context: &Context<'_>,
    input: OnResource,
) -> Result<Stream, ApiError> {
    let (backend, stream) = (context.backend, resources::stream(context, &input.arn).await?);
    let records = stream.record.stream.iter().flat_map(|stream| &stream.shards);
    let records: Vec<_> = records.filter(|shard| shard.phase() != ShardPhase::Awaited).collect();
    let arn = api_admin::parse_arn(&input.arn)?;
    let question =
        SurveyStream { arn: arn.to_string(), tables: leases::tables(context, arn.region) };
    let surveys = backend.router.ask_all(&question).await;
    let readers = merge(surveys.values().flat_map(|survey| &survey.readers));

    let (mut shards, mut questions) = (Vec::new(), BTreeMap::<_, MeasureLag>::new());
    for shard in &records {
        let loads = surveys
            .iter()
            .filter_map(|(node, survey)| Some((node, survey.loads.get(&shard.group)?)));
        let newest = loads.max_by_key(|(_, load)| load.applied);
        let counted = surveys.values().filter_map(|survey| survey.traffic.get(&shard.number));
        shards.push(to_output(shard, newest.map(|(_, load)| load), total(counted)));
        let Some((node, _)) = newest else { continue };
        for (at, (_, reader)) in readers.iter().enumerate() {
            let position = unread(reader, shard).map(|progress| (at, shard.group, progress));
            questions.entry(*node).or_default().0.extend(position);
        }
    }
    let requests = questions.iter().map(|(node, question)| backend.router.ask(*node, question));
    let lags: Vec<_> = join_all(requests).await.into_iter().flatten().flatten().collect();
    let consumers = readers.into_iter().enumerate().map(|(at, (kind, reader))| {
        let own: Vec<u64> = lags.iter().filter(|lag| lag.0 == at).map(|lag| lag.1).collect();
        let greatest = own.iter().copied().max().unwrap_or(0);
        // A consumer counts as caught up only if all of its shards were measured.
        let wanted = records.iter().filter_map(|shard| unread(&reader, shard)).count();
        let is_known = greatest > 0 || own.len() == wanted && !reader.shards.is_empty();
        StreamConsumer {
            name: reader.name,
            kind,
            lag_millis: is_known.then_some(greatest),
            detail: reader.detail,
        }
    });
    Ok(Stream {
        mode: stream.settings.mode.name().to_owned(),
        retention_hours: stream.settings.retention_ms() / 3_600_000,
        shards,
        consumers: consumers.collect(),
        nodes: surveys.keys().map(|node| node.0).collect(),
    })
}

type Reader = (ConsumerKind, StreamReader);

/// Combines the nodes' reports, and keeps each reader's latest position in each shard.
fn merge<'a>(reports: impl Iterator<Item = &'a Reader>) -> Vec<Reader> {
    let mut all: BTreeMap<(ConsumerKind, &str), Reader> = BTreeMap::new();
    for (kind, report) in reports {
        let (_, reader) =
            all.entry((*kind, report.name.as_str())).or_insert_with(|| (*kind, report.clone()));
        for (shard, progress) in &report.shards {
            let known = reader.shards.entry(*shard).or_default();
            *known = (*known).max(*progress);
        }
    }
    all.into_values().collect()
}

/// A reader's position in a shard that it has not finished.
fn unread(reader: &StreamReader, shard: &ShardRecord) -> Option<ReaderProgress> {
    let progress = *reader.shards.get(&shard.number)?;
    (shard.group != 0 && (shard.phase() != ShardPhase::Closed || progress.next < shard.records))
        .then_some(progress)
}

/// Combines the counters of the nodes, each of which counts the calls that it has answered.
fn total<'a>(counted: impl Iterator<Item = &'a ShardTraffic>) -> ShardTraffic {
    counted.fold(ShardTraffic::default(), |sum, one| ShardTraffic {
        records_in: sum.records_in + one.records_in,
        bytes_in: sum.bytes_in + one.bytes_in,
        records_out: sum.records_out + one.records_out,
        bytes_out: sum.bytes_out + one.bytes_out,
        throttled: sum.throttled + one.throttled,
        behind_millis: sum.behind_millis.max(one.behind_millis),
    })
}

fn to_output(shard: &ShardRecord, load: Option<&Load>, traffic: ShardTraffic) -> Shard {
    let key = |bytes: &[u8], default| HashKey::from_bytes(bytes).unwrap_or(default).to_string();
    Shard {
        id: ShardId(shard.number).to_string(),
        parents: shard.parents.iter().map(|parent| ShardId(*parent).to_string()).collect(),
        starting_hash_key: key(&shard.first_hash_key, HashKey::MIN),
        ending_hash_key: key(&shard.last_hash_key, HashKey::MAX),
        open: shard.phase() != ShardPhase::Closed,
        stored_bytes: load.map(|load| load.stored_bytes),
        record_rate: load.map(|load| load.records as f64 / RATE_SECONDS as f64),
        byte_rate: load.map(|load| load.bytes as f64 / RATE_SECONDS as f64),
        traffic,
    }
}

/// Asks a node what it knows of a stream. `tables` has the names and groups of lease tables.
#[derive(Serialize, Deserialize)]
pub(crate) struct SurveyStream {
    arn: String,
    tables: Vec<(String, u64)>,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct StreamSurvey {
    /// By the shard's group.
    loads: BTreeMap<u64, Load>,
    /// By the shard's number.
    traffic: BTreeMap<u32, ShardTraffic>,
    readers: Vec<Reader>,
}

#[derive(Default, Serialize, Deserialize)]
struct Load {
    applied: u64,
    stored_bytes: u64,
    records: u64,
    bytes: u64,
}

impl NodeQuestion for SurveyStream {
    const NAME: &'static str = "survey-stream";
    type Answerer = AdminService;
    type Answer = StreamSurvey;

    async fn answer(self, admin: &AdminService) -> Option<StreamSurvey> {
        let (backend, key) = (&admin.backend, resources::key_of(&self.arn)?);
        let stream = backend.catalog.local_resource::<node_streams::ParsedStream>(&key)?;
        let content = stream.record.stream.as_ref()?;
        let mut applications = Vec::new();
        let deadline = Instant::now() + parked::DISK_WAIT;
        for table in self.tables {
            applications
                .extend(leases::reader(admin, table, &key, &content.shards, deadline).await);
        }
        let readers = [
            (ConsumerKind::Kcl, applications),
            (
                ConsumerKind::FanOut,
                backend.with_service(|kinesis: &KinesisService| kinesis.readers(&key, content))?,
            ),
            (
                ConsumerKind::Function,
                node_lambda::stream_readers(backend, &self.arn, &content.shards),
            ),
            (
                ConsumerKind::DeliveryStream,
                node_firehose::stream_readers(backend, &self.arn, &content.shards),
            ),
        ];
        let readers =
            readers.into_iter().flat_map(|(kind, all)| all.into_iter().map(move |one| (kind, one)));
        let loads = content
            .shards
            .iter()
            .filter_map(|shard| Some((shard.group, load(backend, GroupId(shard.group))?)));
        Some(StreamSurvey {
            loads: loads.collect(),
            traffic: backend.with_service(|kinesis: &KinesisService| kinesis.traffic(&key))?,
            readers: readers.take(POSITIONS_MAX.div_ceil(content.shards.len().max(1))).collect(),
        })
    }
}

fn load(backend: &Backend, id: GroupId) -> Option<Load> {
    let Some(group) = backend.groups.get(id) else {
        return Some(Load {
            applied: backend.groups.last_parked(id).map_or(0, |last| last.index + 1),
            stored_bytes: backend.groups.parked_messages(id)?.bytes,
            ..Load::default()
        });
    };
    let applied = *group.replica().applied().borrow();
    group.replica().read(|machine| {
        let since = Millis(group.time(machine).0.saturating_sub(RATE_SECONDS * 1_000));
        let load = machine.as_shard()?.load_since(since);
        Some(Load {
            applied,
            stored_bytes: machine.stored_bytes(),
            records: load.records,
            bytes: load.bytes,
        })
    })
}

/// Asks a node for lags. Each entry has a reader's number, a shard's group and a position.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct MeasureLag(Vec<(usize, u64, ReaderProgress)>);

impl NodeQuestion for MeasureLag {
    const NAME: &'static str = "measure-lag";
    type Answerer = AdminService;
    type Answer = Vec<(usize, u64)>;

    async fn answer(self, admin: &AdminService) -> Option<Self::Answer> {
        let (mut lags, mut disk_reads) = (Vec::new(), 0);
        for (reader, group, progress) in self.0 {
            let lag = lag_ms(&admin.backend, GroupId(group), progress, &mut disk_reads).await;
            lags.extend(lag.map(|lag| (reader, lag)));
            tokio::task::consume_budget().await;
        }
        Some(lags)
    }
}

/// The age of the first unread record, or 0 if there is none.
async fn lag_ms(
    backend: &Backend,
    id: GroupId,
    at: ReaderProgress,
    disk_reads: &mut usize,
) -> Option<u64> {
    let now_ms = backend.env.clock.stamp()?.0;
    let age = |time_ms: u64| (time_ms > 0).then(|| now_ms.saturating_sub(time_ms).max(1));
    let Some(group) = backend.groups.get(id) else {
        // A parked shard knows only its count and its newest record. Checkpoints have seconds.
        let parked = backend.groups.parked_messages(id)?;
        return match parked.newest_sent_ms.checked_sub(at.since_ms).filter(|_| parked.count > 0) {
            None => Some(0),
            Some(_) if at.next < parked.count => age(parked.newest_sent_ms),
            Some(_) if at.since_ms == 0 => None,
            Some(..1_000) => Some(0),
            Some(_) => age(parked.newest_sent_ms),
        };
    };
    let question = ReadRecords {
        from: at.next,
        since_ms: at.since_ms,
        records_max: 1,
        ..ReadRecords::default()
    };
    let found = group
        .replica()
        .read(|machine| Some(machine.as_shard()?.read(&question, group.time(machine))))?;
    *disk_reads += usize::from(!found.has_all_data());
    if !found.has_all_data() && *disk_reads > DISK_READS_MAX {
        return age(at.since_ms);
    }
    let read = group.read_payloads(found).await.ok()?;
    read.records.first().map_or(Some(0), |record| age(record.arrived_ms))
}

#[test]
fn counters_of_nodes_are_summed_and_lags_are_not() {
    let node = |records_in, behind_millis| ShardTraffic {
        records_in,
        behind_millis,
        ..ShardTraffic::default()
    };
    let nodes = [node(3, Some(9)), node(4, None), node(5, Some(2))];
    assert_eq!(total(nodes.iter()), node(12, Some(9)));
}
