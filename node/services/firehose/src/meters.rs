//! The metrics of delivery streams in CloudWatch. Names and units are those of the Firehose
//! developer guide.

use node_core::meters::{MeterNamespace, Meters, ResourceMetric};
use node_core::service::Backend;
use raft::command::buffer::{BufferStage, StageCursor};
use raft::machine::MachineKind;

use crate::view::DeliveryStreamView;

const FIREHOSE: MeterNamespace =
    MeterNamespace { name: "AWS/Firehose", dimension: "DeliveryStreamName" };

/// The metrics of one kind of destination.
struct Destination {
    bytes: ResourceMetric,
    records: ResourceMetric,
    success: ResourceMetric,
    freshness: ResourceMetric,
}

macro_rules! destination {
    ($prefix:literal) => {
        Destination {
            bytes: FIREHOSE.bytes(concat!($prefix, ".Bytes")),
            records: FIREHOSE.count(concat!($prefix, ".Records")),
            success: FIREHOSE.count(concat!($prefix, ".Success")),
            freshness: FIREHOSE.metric(concat!($prefix, ".DataFreshness"), "Seconds"),
        }
    };
}

/// Records the events of one delivery stream.
pub(crate) struct DeliveryMeter<'a>(pub(crate) &'a Meters, pub(crate) &'a DeliveryStreamView);

impl DeliveryMeter<'_> {
    /// Records a successful put.
    pub(crate) fn put(&self, records: u64, bytes: u64) {
        self.add(&[
            (FIREHOSE.count("IncomingPutRequests"), 1),
            (FIREHOSE.count("IncomingRecords"), records),
            (FIREHOSE.bytes("IncomingBytes"), bytes),
            (FIREHOSE.count("ThrottledRecords"), 0),
        ]);
    }

    pub(crate) fn record_throttled(&self, records: u64) {
        self.add(&[(FIREHOSE.count("ThrottledRecords"), records)]);
    }

    /// Records a read of the source stream.
    pub(crate) fn read(&self, records: u64, bytes: u64, behind_ms: u64) {
        self.add(&[
            (FIREHOSE.count("DataReadFromKinesisStream.Records"), records),
            (FIREHOSE.bytes("DataReadFromKinesisStream.Bytes"), bytes),
            (FIREHOSE.metric("KinesisMillisBehindLatest", "Milliseconds"), behind_ms),
        ]);
    }

    /// Records an object or a request that the destination accepted.
    pub(crate) fn record_delivery(&self, stage: BufferStage, records: u64, bytes: u64) {
        if let Some(to) = self.destination(stage) {
            self.add(&[(to.success, 1), (to.records, records), (to.bytes, bytes)]);
        }
    }

    /// Records a failed attempt to deliver.
    pub(crate) fn record_failure(&self, stage: BufferStage) {
        if let Some(to) = self.destination(stage) {
            self.add(&[(to.success, 0)]);
        }
    }

    /// Records the age of a stage's oldest record. Unprocessed records also wait for delivery.
    pub(crate) fn record_oldest_age(&self, stage: BufferStage, cursor: &StageCursor, now_ms: u64) {
        let stage = if stage == BufferStage::Processing { BufferStage::Delivery } else { stage };
        if let Some(to) = self.destination(stage) {
            self.add(&[(to.freshness, now_ms.saturating_sub(cursor.oldest_ms) / 1_000)]);
        }
    }

    /// On AWS, all objects of a stream with an endpoint count as `DeliveryToS3`.
    fn destination(&self, stage: BufferStage) -> Option<Destination> {
        match (stage, &self.1.settings.endpoint) {
            (BufferStage::Processing, _) | (BufferStage::Errors, None) => None,
            (BufferStage::Delivery, Some(endpoint)) if endpoint.index.is_some() => {
                Some(destination!("DeliveryToAmazonOpenSearchService"))
            }
            (BufferStage::Delivery, Some(_)) => Some(destination!("DeliveryToHttpEndpoint")),
            (BufferStage::Backup, None) => Some(destination!("BackupToS3")),
            _ => Some(destination!("DeliveryToS3")),
        }
    }

    fn add(&self, values: &[(ResourceMetric, u64)]) {
        self.0.record(self.1.view.record.key.as_ref(), |events| {
            values.iter().for_each(|(metric, value)| events.add(*metric, *value));
        });
    }
}

/// Records the freshness of the buffers that this node leads, so that it rises while a destination
/// hangs.
pub(crate) async fn sample(backend: &Backend) {
    for group in backend.groups.list() {
        if group.kind() == MachineKind::Shard
            && group.leads_with_lease()
            && let Some(stream) = DeliveryStreamView::of_group(&backend.catalog, group.id())
            && let Some((buffer, now)) =
                group.replica().read(|m| Some((m.as_shard()?.buffer()?.clone(), group.time(m))))
        {
            for (stage, cursor) in buffer.pending() {
                DeliveryMeter(&backend.meters, &stream).record_oldest_age(stage, cursor, now.0);
            }
        }
        tokio::task::consume_budget().await;
    }
}
