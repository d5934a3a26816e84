//! Adds samples and sets gauges, within the limits on series and bytes.

use std::collections::BTreeMap;

use api_cloudwatch::errors::LIMIT_EXCEEDED_FAULT;
use api_wire::error::{self, ApiError};
use bytes::Bytes;
use futures::future::join_all;
use node_core::service::Backend;
use prost::Message;
use raft::command::series::{
    GaugeTick, SampleSummary, SeriesOp, SeriesPoint, SeriesUpdate, WriteSeries,
};

use super::key::{MetricUnit, SeriesKey};
use super::partitions::{HASH_BITS, MetricPartitions, PER_CLASS, SERVICE_PARTITIONS};

/// A command takes no further update at this size, so that applying it is quick.
const COMMAND_BYTES: usize = 128 << 10;

/// The cluster's limits on metrics. Each is split evenly over two partitions.
#[derive(Clone, Copy, Debug)]
pub struct MetricLimits {
    /// Custom series. A series counts once for each 256 bytes of its name and dimensions.
    pub custom_series: u64,
    /// Series in the `AWS/` namespaces, counted likewise.
    pub service_series: u64,
    /// The bytes of points in each of those two classes, before replication. At this limit custom
    /// metrics are rejected, and the services' metrics lose their oldest points.
    pub bytes: u64,
}

impl Default for MetricLimits {
    fn default() -> MetricLimits {
        MetricLimits { custom_series: 50_000, service_series: 250_000, bytes: 16 << 30 }
    }
}

/// Samples to add to a series.
#[derive(Clone, Debug)]
pub(crate) struct MetricSample {
    pub(crate) key: SeriesKey,
    pub(crate) time_s: u64,
    pub(crate) unit: MetricUnit,
    pub(crate) summary: SampleSummary,
}

/// A change of a gauge in an `AWS/` namespace.
#[derive(Clone, Debug)]
pub(crate) struct GaugeChange {
    pub(crate) key: SeriesKey,
    pub(crate) unit: MetricUnit,
    /// `None` ends its points, if this session holds it.
    pub(crate) value: Option<f64>,
    /// Whether it grows by one each second, as an age does.
    pub(crate) is_rising: bool,
}

/// Adds samples. A retry with the same invocation and samples counts once.
///
/// # Errors
/// `LimitExceeded`, or the error of a partition. Some of the samples may have been stored.
pub(crate) async fn add(
    backend: &Backend,
    limits: MetricLimits,
    invocation: Bytes,
    samples: &[MetricSample],
) -> Result<(), ApiError> {
    let partitions = MetricPartitions::find_or_create(backend).await?;
    let mut updates = Vec::new();
    for sample in samples {
        let (id, name) = partitions.identify(&sample.key).await;
        let point = SeriesPoint {
            time_s: sample.time_s,
            unit: sample.unit.0,
            summary: sample.summary.clone(),
        };
        updates.push(SeriesUpdate { id, name: name.into(), point, is_rising: false });
    }
    let writer = Writer { partitions, limits, invocation, tick: None };
    match writer.write(updates).await? {
        0 => Ok(()),
        dropped => Err(ApiError::new(
            &LIMIT_EXCEEDED_FAULT,
            format!(
                "The cluster has reached its limit on the number of metrics. {dropped} data points \
                 of new metrics were rejected, and the others were stored."
            ),
        )),
    }
}

/// Sets the gauges that changed, and extends the session's other gauges to `tick_s`. [`GaugeTick`]
/// documents the arguments. Returns the number of gauges that the limit on series rejected.
///
/// # Errors
/// If the session has ended or a partition failed. Then open a new session with all gauges.
pub(crate) async fn set_gauges(
    backend: &Backend,
    limits: MetricLimits,
    session: u64,
    is_first: bool,
    tick_s: u64,
    gauges: &[GaugeChange],
) -> Result<usize, ApiError> {
    let partitions = MetricPartitions::find_or_create(backend).await?;
    let mut updates = Vec::new();
    for gauge in gauges {
        let (id, name) = partitions.identify(&gauge.key).await;
        let summary = gauge.value.map(|value| SampleSummary::of(value, 1.0)).unwrap_or_default();
        let point = SeriesPoint { time_s: 0, unit: gauge.unit.0, summary };
        updates.push(SeriesUpdate { id, name: name.into(), point, is_rising: gauge.is_rising });
    }
    let tick = Some(GaugeTick { session, is_first, time_s: tick_s });
    let writer = Writer { partitions, limits, invocation: Bytes::new(), tick };
    writer.write(updates).await
}

/// Splits one write into commands. Its functions return the number of dropped updates.
struct Writer<'a> {
    partitions: MetricPartitions<'a>,
    limits: MetricLimits,
    invocation: Bytes,
    tick: Option<GaugeTick>,
}

impl Writer<'_> {
    async fn write(&self, updates: Vec<SeriesUpdate>) -> Result<usize, ApiError> {
        let heartbeats = SERVICE_PARTITIONS.filter(|_| self.tick.is_some());
        let mut parts = BTreeMap::from_iter(heartbeats.map(|number| (number, Vec::new())));
        for update in updates {
            parts.entry(update.id >> HASH_BITS).or_default().push(update);
        }
        let writes = parts.into_iter().map(|(number, part)| self.write_partition(number, part));
        join_all(writes).await.into_iter().sum()
    }

    async fn write_partition(
        &self,
        number: u64,
        all: Vec<SeriesUpdate>,
    ) -> Result<usize, ApiError> {
        let (mut rest, mut dropped) = (all.into_iter(), 0);
        loop {
            // Each command has its own idempotency key, which is the same in a retry.
            let key = self.invocation.iter().zip((rest.len() as u128).to_be_bytes());
            let key = key.map(|(byte, mask)| byte ^ mask).collect();
            let (mut updates, mut bytes) = (Vec::new(), 0);
            while bytes < COMMAND_BYTES
                && let Some(update) = rest.next()
            {
                // The time is left out, because a retry may have a later one.
                bytes += update.name.len() + update.point.summary.encoded_len();
                updates.push(update);
            }
            dropped += self.send(number, key, updates).await?;
            if rest.len() == 0 {
                return Ok(dropped);
            }
        }
    }

    async fn send(
        &self,
        number: u64,
        key: Bytes,
        updates: Vec<SeriesUpdate>,
    ) -> Result<usize, ApiError> {
        let (is_service, limits) = (SERVICE_PARTITIONS.contains(&number), self.limits);
        let series_max = if is_service { limits.service_series } else { limits.custom_series };
        let empty = WriteSeries {
            series_max: series_max.div_ceil(PER_CLASS),
            bytes_max: limits.bytes.div_ceil(PER_CLASS),
            drops_oldest: is_service,
            ..WriteSeries::default()
        };
        let write = WriteSeries { updates, tick: self.tick, ..empty };
        let reply = self.partitions.send(number, key, SeriesOp::Write(write)).await;
        if reply.as_ref().is_err_and(|error| error.is(&error::THROTTLING)) {
            // Old points must expire on a full disk too. An empty write is always admitted.
            self.partitions.send(number, Bytes::new(), SeriesOp::Write(empty)).await?;
        }
        match reply? {
            reply if reply.is_out_of_session => Err(error::service_unavailable()),
            reply if reply.is_full => {
                let message = format!("The cluster's {} bytes for metrics are full.", limits.bytes);
                Err(ApiError::new(&LIMIT_EXCEEDED_FAULT, message))
            }
            reply => Ok(reply.dropped as usize),
        }
    }
}
