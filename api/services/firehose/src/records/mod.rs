//! Records on their way to a destination: how they are split, what functions, HTTP endpoints
//! and OpenSearch receive and answer, and the lines of error objects.

use std::sync::Arc;

use base64_simd::STANDARD as BASE64;
use bytes::Bytes;
use serde_json::{Value, json};

use crate::formats::ConversionFailure;

pub mod aggregates;
pub mod bulk;
pub mod endpoint;
pub mod function;

/// A record, or a part of an aggregate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DeliveryRecord {
    /// The payload.
    pub data: Bytes,
    /// The arrival time, in milliseconds since the epoch.
    pub arrival_ms: u64,
    /// Unique in its stream, and the same in each attempt. Parts have their aggregate's id.
    pub id: String,
    /// Set for a record from a Kinesis stream.
    pub kinesis: Option<Arc<KinesisOrigin>>,
    /// The position in its aggregate.
    pub subsequence: u64,
}

/// A record's place in a Kinesis stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KinesisOrigin {
    /// Such as `shardId-000000000000`.
    pub shard_id: String,
    /// The producer's partition key.
    pub partition_key: String,
    /// The sequence number, in decimal.
    pub sequence_number: String,
}

/// Why a record was given up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordFailure {
    /// `errorCode`.
    pub code: &'static str,
    /// `errorMessage`.
    pub message: String,
}

impl RecordFailure {
    /// Shortens `message`, which may quote a record or a foreign server.
    pub fn new(code: &'static str, message: &str) -> RecordFailure {
        let message = api_wire::foreign::excerpt(message);
        RecordFailure { code, message }
    }
}

/// The attempts that preceded an error line.
#[derive(Clone, Copy, Debug)]
pub struct DeliveryAttempts {
    /// Their number.
    pub made: u32,
    /// The end of the last one, in milliseconds since the epoch.
    pub ended_ms: u64,
}

/// A line of `processing-failed` or `metadata-extraction-failed`.
pub fn error_line(
    record: &DeliveryRecord,
    failure: &RecordFailure,
    function_arn: Option<&str>,
    attempts: DeliveryAttempts,
) -> Bytes {
    let mut members = json!({"errorCode": failure.code, "errorMessage": failure.message});
    if let Some(arn) = function_arn {
        members["lambdaArn"] = arn.into();
    }
    line(record, attempts, members)
}

/// A line of `http-endpoint-failed`.
pub fn http_error_line(
    record: &DeliveryRecord,
    failure: &RecordFailure,
    attempts: DeliveryAttempts,
) -> Bytes {
    let members = json!({
        "errorCode": failure.code,
        "errorMessage": failure.message,
        "subsequenceNumber": record.subsequence,
        "dataId": record.id,
    });
    line(record, attempts, members)
}

/// A line of `format-conversion-failed`.
pub fn conversion_error_line(
    record: &DeliveryRecord,
    failure: &ConversionFailure,
    table: &api_glue::TableRef,
    ended_ms: u64,
) -> Bytes {
    let origin = record.kinesis.as_ref();
    let members = json!({
        "lastErrorCode": failure.code,
        "lastErrorMessage": api_wire::foreign::excerpt(&failure.message),
        "sequenceNumber": origin.map_or(&record.id, |origin| &origin.sequence_number),
        "subSequenceNumber": record.subsequence,
        "dataCatalogTable": {
            "catalogId": table.account,
            "databaseName": table.database,
            "tableName": table.table,
            "region": table.region,
            "versionId": table.version.map_or("LATEST".to_owned(), |id| id.to_string()),
        },
    });
    line(record, DeliveryAttempts { made: 1, ended_ms }, members)
}

fn line(record: &DeliveryRecord, attempts: DeliveryAttempts, mut members: Value) -> Bytes {
    members["attemptsMade"] = attempts.made.into();
    members["arrivalTimestamp"] = record.arrival_ms.into();
    members["attemptEndingTimestamp"] = attempts.ended_ms.into();
    members["rawData"] = BASE64.encode_to_string(&record.data).into();
    format!("{members}\n").into()
}

#[cfg(test)]
mod tests;
