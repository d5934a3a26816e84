//! What a buffer keeps about a record besides its data.
//!
//! The label is stored as the record's partition key. A record that was put directly has only its
//! [mark](raft::command::buffer::Stage::mark). Others go on with these fields, separated by NUL:
//! arrival, directory, subsequence, and for Kinesis its shard, sequence number and partition key.

use std::sync::Arc;

use api_firehose::records::{DeliveryRecord, KinesisOrigin};
use raft::command::shard::{self, RecordEntry};
use raft::types::GroupId;

/// The entry for a record. Records of one `directory` go into the same object. The directory is a
/// dynamic partition or an error type, so it is part of a key and has no control characters.
pub(crate) fn entry(mark: char, directory: &str, record: DeliveryRecord) -> RecordEntry {
    let mut label = format!("{mark}\0{}\0{directory}\0{}", record.arrival_ms, record.subsequence);
    if let Some(origin) = &record.kinesis {
        label.extend([
            "\0",
            &origin.shard_id,
            "\0",
            &origin.sequence_number,
            "\0",
            &origin.partition_key,
        ]);
    }
    RecordEntry { number: 0, partition_key: label, data: record.data }
}

/// When a record first arrived, in milliseconds since the Unix epoch.
pub(crate) fn arrival_ms(stored: &shard::StoredRecord) -> u64 {
    let field = stored.key().split('\0').nth(1);
    field.and_then(|text| text.parse().ok()).unwrap_or(stored.arrived_ms)
}

/// A record's dynamic partition or error type. It may be empty.
pub(crate) fn directory(stored: &shard::StoredRecord) -> &str {
    stored.key().split('\0').nth(2).unwrap_or_default()
}

/// A record with the contents of its label.
pub(crate) fn record(group: GroupId, stored: &shard::StoredRecord) -> DeliveryRecord {
    let mut fields = stored.key().splitn(7, '\0').skip(3);
    let subsequence = fields.next().and_then(|text| text.parse().ok()).unwrap_or(0);
    let mut origin = || {
        Some(KinesisOrigin {
            shard_id: fields.next()?.to_owned(),
            sequence_number: fields.next()?.to_owned(),
            partition_key: fields.next()?.to_owned(),
        })
    };
    DeliveryRecord {
        data: stored.data.clone(),
        arrival_ms: arrival_ms(stored),
        id: record_id(group, stored.index),
        kinesis: origin().map(Arc::new),
        subsequence,
    }
}

/// A `RecordId`, which is unique in the cluster.
pub(crate) fn record_id(group: GroupId, index: u64) -> String {
    format!("{:032x}", u128::from(group.0) << 64 | u128::from(index))
}
