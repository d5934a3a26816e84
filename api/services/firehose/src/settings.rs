//! The checked configuration of a delivery stream, with all defaults filled in.
//!
//! The catalog stores it as JSON, so a new field needs a default.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::formats::{JsonReader, ObjectCompression, TableFormat};

/// What the workers need to know about a delivery stream.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeliverySettings {
    /// The stream's ARN.
    pub arn: String,
    /// The stream's name.
    pub name: String,
    /// `VersionId`: 1 at first, and one more after each `UpdateDestination`.
    pub version: u64,
    /// The Kinesis stream that it reads. With one, puts are rejected.
    pub source: Option<KinesisSource>,
    /// The KMS key that encrypts buffered records.
    pub key: Option<String>,
    /// When a buffer is flushed.
    pub buffering: BufferLimits,
    /// What happens to each record before it is delivered.
    pub processing: ProcessingSteps,
    /// The bucket for error objects. It also gets the records, unless there is an `endpoint`.
    pub bucket: BucketDestination,
    /// The HTTP endpoint or OpenSearch cluster that gets the records.
    pub endpoint: Option<EndpointDestination>,
    /// How records are converted for `bucket`.
    pub conversion: Option<FormatConversion>,
    /// The bucket that gets all records as they arrived.
    pub backup: Option<BucketDestination>,
    /// The log for errors of the source, the processors and the destination.
    pub log: Option<ErrorLog>,
}

/// Enabled `CloudWatchLoggingOptions`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ErrorLog {
    /// A log group in the account and region of the delivery stream.
    pub group: String,
    /// A log stream in that group.
    pub stream: String,
    /// The role that writes the events.
    pub role_arn: String,
    /// What the events call the destination: a bucket's ARN, or a URL without its secrets.
    pub destination: String,
}

/// A `KinesisStreamSourceConfiguration`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KinesisSource {
    /// The Kinesis stream.
    pub stream_arn: String,
    /// The role that reads it.
    pub role_arn: String,
    /// Records that arrived before this time, in milliseconds since the epoch, are skipped.
    pub start_ms: u64,
}

/// `BufferingHints`. The limit that is reached first starts a flush.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BufferLimits {
    /// The size of the buffered records.
    pub bytes: u64,
    /// The age of the oldest record.
    pub interval_seconds: u64,
}

/// Where and how objects are written. [`DeliverySettings::object_key`] names them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BucketDestination {
    /// The bucket's name.
    pub name: String,
    /// The role that writes to it.
    pub role_arn: String,
    /// `Prefix`, with its expressions.
    pub prefix: String,
    /// `ErrorOutputPrefix`, with its expressions.
    pub error_prefix: String,
    /// When the records for this bucket are flushed.
    pub buffering: BufferLimits,
    /// `CompressionFormat`.
    pub compression: ObjectCompression,
    /// `FileExtension`, with its dot.
    pub extension: Option<String>,
    /// `CustomTimeZone`. The default is UTC.
    pub time_zone: Option<String>,
    /// The log for errors of this bucket.
    pub log: Option<ErrorLog>,
}

/// An HTTP endpoint or an OpenSearch cluster. Its `Debug` output has no secrets.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EndpointDestination {
    /// `Url`, or `ClusterEndpoint` without its credentials. The path may contain a secret.
    pub url: String,
    /// The value of `X-Amz-Firehose-Access-Key`, or of `Authorization` for OpenSearch.
    pub access_key: Option<String>,
    /// Whether requests are compressed.
    pub gzip: bool,
    /// `CommonAttributes`.
    pub attributes: BTreeMap<String, String>,
    /// How long a request is retried before its records go to the error prefix.
    pub retry_seconds: u64,
    /// Set for OpenSearch.
    pub index: Option<SearchIndex>,
}

/// How the indexes and documents in OpenSearch are named.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchIndex {
    /// `IndexName`.
    pub name: String,
    /// The time pattern that `IndexRotationPeriod` appends to the name. It may be empty.
    pub rotation: String,
    /// False for `NO_DOCUMENT_ID`, which lets OpenSearch choose the ids.
    pub has_ids: bool,
}

impl fmt::Debug for EndpointDestination {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Endpoint").finish_non_exhaustive()
    }
}

/// The enabled processors, in the order in which they run. The default does nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProcessingSteps {
    /// `RecordDeAggregation`.
    pub deaggregation: Option<Deaggregation>,
    /// `Lambda`.
    pub function: Option<TransformFunction>,
    /// The JQ expression of `MetadataExtraction`.
    pub query: Option<String>,
    /// What `AppendDelimiterToRecord` appends.
    pub delimiter: Option<Vec<u8>>,
    /// Whether dynamic partitioning is on. Then [`BucketDestination::partition`] labels each
    /// record.
    pub partitioned: bool,
    /// How long a dynamic partition with a rejected key is retried.
    #[serde(default)]
    pub partition_retry_seconds: u64,
}

/// How a record is split into several.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Deaggregation {
    /// Into consecutive JSON objects.
    Json,
    /// At these bytes. There is at least one.
    Delimited(Vec<u8>),
}

/// A function that transforms records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransformFunction {
    /// The function's ARN.
    pub arn: String,
    /// The role that invokes it.
    pub role_arn: String,
    /// How often a failed call is repeated.
    pub retries: u32,
    /// The most bytes in one call, and the longest wait for them.
    pub buffering: BufferLimits,
}

/// A `DataFormatConversionConfiguration`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormatConversion {
    /// The Glue table that has the columns.
    pub table: api_glue::TableRef,
    /// The role that reads the table.
    pub role_arn: String,
    /// How JSON is read.
    pub reader: JsonReader,
    /// How rows are written.
    pub format: TableFormat,
}
