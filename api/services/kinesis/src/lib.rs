//! Kinesis Data Streams: its requests, responses and errors.
//!
//! The wire types and their validation are generated from `operations.toml`. A request is checked
//! in AWS's order: against the model, then by the rules that need no stream. The rules that do need
//! one are methods, which the handlers call.
//!
//! Most handlers get the generated request together with its target, as [`OnStream`],
//! [`OnConsumer`] or [`OnResource`]. An operation that parses more, such as a shard id or a token,
//! has an input of its own with the operation's name.

use api_wire::protocol::{Codec, ServiceSpec};

mod consumer_id;
mod consumer_ref;
mod consumers;
pub mod errors;
#[cfg(test)]
mod example;
#[rustfmt::skip]
mod generated;
mod hash_key;
mod hash_range;
mod java_date;
mod page;
mod patterns;
mod policy;
mod put;
mod reading;
mod records_json;
mod resharding;
mod resource;
pub mod scaling;
mod sequence_number;
mod settings;
mod shard_filter;
mod shard_id;
mod shard_iterator;
mod shards;
mod starting_position;
mod stream_checks;
mod stream_name;
mod stream_ref;
mod stream_settings;
mod streams;
pub mod tags;
mod target;

pub use consumer_id::{ConsumerId, NamedConsumer};
pub use consumer_ref::ConsumerRef;
pub use consumers::ListStreamConsumers;
pub use generated::*;
pub use hash_key::HashKey;
pub use hash_range::HashRange;
pub use page::KinesisPage;
pub use put::{PutRecord, PutRecordOutcome, PutRecords, RecordToPut};
pub use reading::{GetRecords, GetShardIterator, RecordData, RecordKey, SubscribeToShard};
pub use records_json::RecordsJson;
pub use resharding::{MergeShards, SplitShard};
pub use resource::KinesisResource;
pub use sequence_number::SequenceNumber;
pub use shard_filter::{OpenPeriod, ShardFilter};
pub use shard_id::ShardId;
pub use shard_iterator::ShardIterator;
pub use shards::ListShards;
pub use starting_position::StartingPosition;
pub use stream_name::StreamName;
pub use stream_ref::StreamRef;
pub use stream_settings::{StreamAttributes, StreamSettings};
pub use streams::{CreateStream, DescribeStream, ListStreams, ON_DEMAND_SHARDS, StreamState};
pub use target::{OnConsumer, OnResource, OnStream};

/// The service description for the protocol layer.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon Kinesis",
    signing_name: "kinesis",
    target_prefix: "Kinesis_20131202",
    protocols: &[Codec::AwsJson11, Codec::Cbor],
    omits_empty_output: true,
    invalid: &errors::INVALID_ARGUMENT,
    clock_skew_minutes: 5,
    ..ServiceSpec::UNKNOWN
};
