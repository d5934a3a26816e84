//! Reads many series at once, and lists their names.

use std::collections::BTreeMap;

use api_cloudwatch::errors::INVALID_PARAMETER_COMBINATION;
use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::future::join_all;
use node_core::service::Backend;
use raft::command::series::{self, RangePoints, SampleSummary, SeriesOp, TimeRange};

use super::key::{MetricUnit, SeriesFilter, SeriesKey};
use super::partitions::{ALL, HASH_BITS, MetricPartitions, of_namespace};

/// The ranges in one command.
const RANGES_MAX: usize = 1_024;
/// The points that one call takes from a partition.
const BYTES_MAX: usize = 64 << 20;

/// Consecutive periods of one series. [`TimeRange`] documents the fields.
#[derive(Clone, Debug)]
pub(crate) struct MetricRead {
    pub(crate) key: SeriesKey,
    pub(crate) start_s: u64,
    pub(crate) end_s: u64,
    pub(crate) period_s: u64,
    pub(crate) wants_percentiles: bool,
}

/// The samples of one unit in the period that starts at `time_s`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct MetricPoint {
    pub(crate) time_s: u64,
    pub(crate) unit: MetricUnit,
    pub(crate) summary: SampleSummary,
}

type Outcome = Result<Vec<MetricPoint>, ApiError>;

/// The points of each read, oldest first. An unreadable partition fails only its own reads.
pub(crate) async fn read(backend: &Backend, reads: &[MetricRead]) -> Vec<Outcome> {
    let partitions = match MetricPartitions::find(backend).await {
        Ok(Some(partitions)) => partitions,
        other => return vec![other.map(|_| Vec::new()); reads.len()],
    };
    let mut ranges = Vec::new();
    for (at, read) in reads.iter().enumerate() {
        let (id, _) = partitions.identify(&read.key).await;
        let MetricRead { start_s, end_s, period_s, wants_percentiles, .. } = *read;
        ranges.push((at, TimeRange { id, start_s, end_s, period_s, wants_percentiles }));
    }
    ranges.sort_by_key(|(_, range)| range.id);
    let parts =
        ranges.chunk_by(|(_, one), (_, other)| one.id >> HASH_BITS == other.id >> HASH_BITS);
    let outcomes = join_all(parts.map(|part| read_partition(&partitions, part))).await;
    let outcomes = ranges.iter().map(|(at, _)| at).zip(outcomes.into_iter().flatten());
    BTreeMap::from_iter(outcomes).into_values().collect()
}

async fn read_partition(
    partitions: &MetricPartitions<'_>,
    all: &[(usize, TimeRange)],
) -> Vec<Outcome> {
    let (mut outcomes, mut bytes) = (Vec::new(), 0);
    while let Some(rest @ [(_, first), ..]) = all.get(outcomes.len()..)
        && bytes < BYTES_MAX
    {
        let ranges = rest.iter().take(RANGES_MAX).map(|(_, range)| *range).collect();
        let op = SeriesOp::Read(series::ReadSeries { ranges });
        match partitions.send(first.id >> HASH_BITS, Bytes::new(), op).await {
            Ok(reply) if !reply.ranges.is_empty() => {
                let points = reply.ranges.iter().flat_map(|range| &range.points);
                bytes += points.map(|point| point.summary.memory_bytes()).sum::<usize>();
                outcomes.extend(reply.ranges.into_iter().map(outcome));
            }
            Ok(_) => outcomes.resize(all.len(), Err(error::internal_failure())),
            Err(error) => outcomes.resize(all.len(), Err(error)),
        }
    }
    outcomes.resize(all.len(), Err(too_large()));
    outcomes
}

fn outcome(range: RangePoints) -> Outcome {
    let point = |point: series::SeriesPoint| MetricPoint {
        time_s: point.time_s,
        unit: MetricUnit(point.unit),
        summary: point.summary,
    };
    if range.is_too_large {
        Err(too_large())
    } else {
        Ok(range.points.into_iter().map(point).collect())
    }
}

fn too_large() -> ApiError {
    let message = "The query reads too much data. Shorten the time range or increase the period.";
    ApiError::new(&INVALID_PARAMETER_COMBINATION, message)
}

/// Up to `max` series from position `from` on, which is 0 at first, and the next position. The
/// order is stable but has no meaning.
pub(crate) async fn list(
    backend: &Backend,
    filter: &SeriesFilter,
    from: u64,
    max: usize,
) -> Result<(Vec<SeriesKey>, Option<u64>), ApiError> {
    let mut keys = Vec::new();
    let Some(partitions) = MetricPartitions::find(backend).await? else {
        return Ok((keys, None));
    };
    let numbers = filter.namespace.as_deref().map_or(ALL, of_namespace);
    for number in numbers.filter(|number| *number >= from >> HASH_BITS) {
        let mut next = Some(from);
        while let Some(from) = next {
            let op = SeriesOp::List(filter.to_list(from, max.saturating_sub(keys.len())));
            let reply = partitions.send(number, Bytes::new(), op).await?;
            keys.extend(reply.names.iter().map(|name| SeriesKey::decode(name)));
            next = reply.next;
            if next.is_some() && keys.len() >= max {
                return Ok((keys, next));
            }
        }
    }
    Ok((keys, None))
}
