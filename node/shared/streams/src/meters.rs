//! The metrics of streams in CloudWatch. Names and units are those of the Kinesis developer guide.
//!
//! Kinesis records its calls here, and Lambda and Firehose record their reads.

use std::sync::Arc;
use std::time::Duration;

use api_kinesis::ShardLevelMetric::{
    self, IncomingBytes, IncomingRecords, IteratorAgeMilliseconds, OutgoingBytes, OutgoingRecords,
    ReadProvisionedThroughputExceeded, WriteProvisionedThroughputExceeded,
};
use api_wire::validation::Enumeration;
use node_core::meters::{
    MeterNamespace, MeterTally, MeteredEvents, Meters, ResourceMetric, ResourcePart,
};
use raft::command::shard::RecordsPage;

use crate::StreamView;

const KINESIS: MeterNamespace = MeterNamespace { name: "AWS/Kinesis", dimension: "StreamName" };

/// Records the events of one stream.
pub struct StreamMeter<'a>(pub &'a Meters, pub &'a StreamView);

/// The outcome of a put.
#[derive(Default)]
pub struct MeteredPut {
    /// The number of records in the call.
    pub total: u64,
    pub throttled: u64,
    /// The records that were stored, and their size.
    pub records: u64,
    pub bytes: u64,
}

/// The outcome of a successful read.
#[derive(Clone, Copy)]
pub struct MeteredRead {
    pub records: u64,
    pub bytes: u64,
    pub behind_ms: u64,
}

impl MeteredRead {
    /// Measures decrypted records. The age is that of the next unread record, or 0 without one.
    pub fn of(read: &RecordsPage) -> MeteredRead {
        let sizes =
            read.records.iter().map(|record| record.data.len() + record.partition_key.len());
        MeteredRead {
            records: read.records.len() as u64,
            bytes: sizes.sum::<usize>() as u64,
            behind_ms: match read.next_arrived_ms {
                0 => 0,
                arrived => read.span.unwrap_or_default().now_ms.saturating_sub(arrived).max(1),
            },
        }
    }
}

impl StreamMeter<'_> {
    /// Records a call of `PutRecord`.
    pub fn put_record(&self, put: &MeteredPut, took: Duration) {
        self.record(|events| {
            incoming(events, put, "PutRecord.Bytes");
            events.add(millis("PutRecord.Latency"), took.as_millis() as u64);
            events.add(KINESIS.count("PutRecord.Success"), put.records);
        });
    }

    /// Records a call of `PutRecords`.
    pub fn put_records(&self, put: &MeteredPut, took: Duration) {
        self.record(|events| {
            incoming(events, put, "PutRecords.Bytes");
            events.add(millis("PutRecords.Latency"), took.as_millis() as u64);
            for (name, value) in [
                ("PutRecords.Success", put.records.min(1)),
                ("PutRecords.Records", put.records),
                ("PutRecords.TotalRecords", put.total),
                ("PutRecords.SuccessfulRecords", put.records),
                ("PutRecords.ThrottledRecords", put.throttled),
                ("PutRecords.FailedRecords", put.total - put.records - put.throttled),
            ] {
                events.add(KINESIS.count(name), value);
            }
        });
    }

    /// Records one shard's share of a put.
    pub fn put_to_shard(&self, shard: u32, records: u64, bytes: u64, throttled: u64) {
        self.of_shard(shard, IncomingRecords, records);
        self.of_shard(shard, IncomingBytes, bytes);
        self.of_shard(shard, WriteProvisionedThroughputExceeded, throttled);
    }

    /// Records a call of `GetRecords`. `read` is `None` if it failed.
    pub fn get_records(
        &self,
        shard: u32,
        read: Option<MeteredRead>,
        is_throttled: bool,
        took: Duration,
    ) {
        self.record(|events| {
            events.add(KINESIS.count("GetRecords.Success"), read.is_some().into());
            events.add(KINESIS.count("ReadProvisionedThroughputExceeded"), is_throttled.into());
            events.add(millis("GetRecords.Latency"), took.as_millis() as u64);
            let Some(read) = read else { return };
            events.add(KINESIS.count("GetRecords.Records"), read.records);
            events.add(KINESIS.bytes("GetRecords.Bytes"), read.bytes);
            events.add(millis("GetRecords.IteratorAgeMilliseconds"), read.behind_ms);
        });
        self.of_shard(shard, ReadProvisionedThroughputExceeded, is_throttled.into());
        let Some(read) = read else { return };
        self.of_shard(shard, OutgoingRecords, read.records);
        self.of_shard(shard, OutgoingBytes, read.bytes);
        self.of_shard(shard, IteratorAgeMilliseconds, read.behind_ms);
    }

    /// Records a call of `SubscribeToShard`. It fails if the consumer has another subscription.
    pub fn subscribed(&self, consumer: &Arc<str>, is_success: bool) {
        let values = [
            (KINESIS.count("SubscribeToShard.Success"), is_success.into()),
            (KINESIS.count("SubscribeToShard.RateExceeded"), (!is_success).into()),
        ];
        self.of_consumer(consumer, &values);
    }

    /// Records an event of a subscription.
    pub fn pushed(&self, consumer: &Arc<str>, read: MeteredRead) {
        let values = [
            (KINESIS.count("SubscribeToShardEvent.Success"), 1),
            (KINESIS.count("SubscribeToShardEvent.Records"), read.records),
            (KINESIS.bytes("SubscribeToShardEvent.Bytes"), read.bytes),
            (millis("SubscribeToShardEvent.MillisBehindLatest"), read.behind_ms),
        ];
        self.of_consumer(consumer, &values);
    }

    fn of_consumer(&self, name: &Arc<str>, values: &[(ResourceMetric, u64)]) {
        self.record(|events| {
            for (metric, value) in values {
                events.add_to(
                    ResourcePart::Named("ConsumerName", name.clone()),
                    *metric,
                    (*value).into(),
                );
            }
        });
    }

    /// Records a value if `EnableEnhancedMonitoring` has named its metric.
    fn of_shard(&self, shard: u32, name: ShardLevelMetric, value: u64) {
        if self.1.settings.shard_level_metrics.contains(&name) {
            let metric = match name {
                IncomingBytes | OutgoingBytes => KINESIS.bytes(name.name()),
                IteratorAgeMilliseconds => millis(name.name()),
                _ => KINESIS.count(name.name()),
            };
            self.record(|events| events.add_to(ResourcePart::Shard(shard), metric, value.into()));
        }
    }

    fn record(&self, record: impl FnOnce(&mut MeteredEvents)) {
        self.0.record(self.1.record.key.as_ref(), record);
    }
}

fn incoming(events: &mut MeteredEvents, put: &MeteredPut, bytes_name: &'static str) {
    if let Some(throttled) = MeterTally::of((0..put.total).map(|n| u64::from(n < put.throttled))) {
        events.add_to(
            ResourcePart::Whole,
            KINESIS.count("WriteProvisionedThroughputExceeded"),
            throttled,
        );
    }
    if put.records > 0 {
        events.add(KINESIS.count("IncomingRecords"), put.records);
        events.add(KINESIS.bytes("IncomingBytes"), put.bytes);
        events.add(KINESIS.bytes(bytes_name), put.bytes);
    }
}

fn millis(name: &'static str) -> ResourceMetric {
    KINESIS.metric(name, "Milliseconds")
}
