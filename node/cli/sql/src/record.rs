//! A record as a row.

use std::sync::Arc;

use api_firehose::records::{self, aggregates};
use bytes::Bytes;
use rusqlite::types::ValueRef;

use crate::json::{self, JsonPath};

/// The columns of each stream. A hidden column for each JSON path of the query follows them.
pub(crate) const COLUMNS: &str = "shard TEXT, sequence_number TEXT, partition_key TEXT, \
    arrived TEXT, data, subsequence_number INTEGER HIDDEN";
pub(crate) const SHARD: usize = 0;
const SEQUENCE_NUMBER: usize = 1;
const PARTITION_KEY: usize = 2;
pub(crate) const ARRIVED: usize = 3;
const DATA: usize = 4;
const SUBSEQUENCE_NUMBER: usize = 5;
const FIRST_PATH: usize = 6;
/// The format of SQLite's `datetime`, with milliseconds.
const TIME_FORMAT: &str = "%F %T%.3f";

/// A record, or a part of a KPL aggregate. Joins write it to temporary files.
#[derive(Clone, prost::Message)]
pub(crate) struct SqlRecord {
    #[prost(bytes = "bytes")]
    pub(crate) shard: Bytes,
    #[prost(bytes = "bytes")]
    pub(crate) sequence_number: Bytes,
    #[prost(bytes = "bytes")]
    pub(crate) partition_key: Bytes,
    #[prost(uint64)]
    pub(crate) arrived_ms: u64,
    #[prost(bytes = "bytes")]
    pub(crate) data: Bytes,
    #[prost(uint64)]
    pub(crate) subsequence_number: u64,
}

impl SqlRecord {
    /// The value of a column. It is built in `text` if the record does not hold it.
    pub(crate) fn column<'a>(
        &'a self,
        column: usize,
        paths: &[JsonPath],
        text: &'a mut String,
    ) -> ValueRef<'a> {
        match column {
            SHARD => ValueRef::Text(&self.shard),
            SEQUENCE_NUMBER => ValueRef::Text(&self.sequence_number),
            PARTITION_KEY => ValueRef::Text(&self.partition_key),
            ARRIVED => {
                *text = format_time(self.arrived_ms);
                text.as_str().into()
            }
            DATA => str::from_utf8(&self.data).map_or(ValueRef::Blob(&self.data), ValueRef::from),
            SUBSEQUENCE_NUMBER => ValueRef::Integer(self.subsequence_number as i64),
            _ => json::to_sql(paths[column - FIRST_PATH].find(&self.data), text),
        }
    }

    /// The parts, if this is a KPL aggregate.
    pub(crate) fn unpack(&self) -> Option<Vec<SqlRecord>> {
        // No aggregate starts with ASCII. The check saves an allocation for most records.
        self.data.first().filter(|byte| !byte.is_ascii())?;
        let parts = aggregates::split_kpl(&records::DeliveryRecord {
            data: self.data.clone(),
            kinesis: Some(Arc::default()),
            ..Default::default()
        })?;
        let part = |part: records::DeliveryRecord| SqlRecord {
            partition_key: Bytes::from_owner(SharedKey(part.kinesis.unwrap_or_default())),
            data: part.data,
            subsequence_number: part.subsequence,
            ..self.clone()
        };
        Some(parts.into_iter().map(part).collect())
    }
}

/// Copies of a long key for all parts could be far larger than their aggregate.
struct SharedKey(Arc<records::KinesisOrigin>);

impl AsRef<[u8]> for SharedKey {
    fn as_ref(&self) -> &[u8] {
        self.0.partition_key.as_bytes()
    }
}

pub(crate) fn format_time(ms: u64) -> String {
    api_wire::timestamp::utc(ms).format(TIME_FORMAT).to_string()
}

/// The earliest time whose text starts with `prefix`.
pub(crate) fn parse_time(prefix: &str) -> Option<u64> {
    let mut whole = prefix.to_owned();
    // The first month or day that starts with 1 is 10, not 11.
    if let [.., b'-', b'1'..=b'9'] = prefix.as_bytes() {
        whole.push('0');
    }
    whole.push_str("0000-01-01 00:00:00.000".get(whole.len()..)?);
    let time = chrono::NaiveDateTime::parse_from_str(&whole, TIME_FORMAT).ok()?;
    Some(time.and_utc().timestamp_millis().max(0) as u64)
}
