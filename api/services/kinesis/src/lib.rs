//! Kinesis Data Streams: its table of operations, and what its operations share.
//!
//! One file for each operation, with its `Input` and its `Output`. Inputs are checked in AWS's
//! order: against the service's model ([`violations`]), then by rules that need no stream. Methods
//! of inputs hold the rules that do.
//!
//! Absent are the operations on queues and channels: they are unknown here.

use api_wire::protocol::{Codec, Service, operations};

mod account_settings;
mod choices;
mod consumer_id;
mod consumer_ref;
mod encryption;
mod entry;
pub mod errors;
#[cfg(test)]
mod example;
mod hash_key;
mod hash_range;
mod java_date;
mod monitoring;
mod page;
mod resource;
mod retention;
mod rules;
pub mod scaling;
mod sequence_number;
pub mod shape;
mod shard_filter;
mod shard_id;
mod shard_iterator;
mod starting_position;
mod stream_name;
mod stream_ref;
mod stream_settings;
pub mod tags;
mod violations;
mod wire;

pub use account_settings::{AccountSettings, Commitment, CommitmentStatus};
pub use consumer_id::{ConsumerId, NamedConsumer};
pub use consumer_ref::ConsumerRef;
pub use entry::Entry;
pub use hash_key::HashKey;
pub use hash_range::HashRange;
pub use page::Page;
pub use resource::Resource;
pub use sequence_number::SequenceNumber;
pub use shard_filter::{Opening, ShardFilter};
pub use shard_id::ShardId;
pub use shard_iterator::ShardIterator;
pub use starting_position::StartingPosition;
pub use stream_name::StreamName;
pub use stream_ref::StreamRef;
pub use stream_settings::{
    Attributes, EncryptionType, RecordDistributionStrategy, ShardLevelMetric, StreamMode,
    StreamSettings,
};
pub use wire::Done;

pub mod add_tags_to_stream;
pub mod create_stream;
pub mod decrease_stream_retention_period;
pub mod delete_resource_policy;
pub mod delete_stream;
pub mod deregister_stream_consumer;
pub mod describe_account_settings;
pub mod describe_limits;
pub mod describe_stream;
pub mod describe_stream_consumer;
pub mod describe_stream_summary;
pub mod disable_enhanced_monitoring;
pub mod enable_enhanced_monitoring;
pub mod get_records;
pub mod get_resource_policy;
pub mod get_shard_iterator;
pub mod increase_stream_retention_period;
pub mod list_shards;
pub mod list_stream_consumers;
pub mod list_streams;
pub mod list_tags_for_resource;
pub mod list_tags_for_stream;
pub mod merge_shards;
pub mod put_record;
pub mod put_records;
pub mod put_resource_policy;
pub mod register_stream_consumer;
pub mod remove_tags_from_stream;
pub mod split_shard;
pub mod start_stream_encryption;
pub mod stop_stream_encryption;
pub mod subscribe_to_shard;
pub mod tag_resource;
pub mod untag_resource;
pub mod update_account_settings;
pub mod update_max_record_size;
pub mod update_shard_count;
pub mod update_stream_mode;
pub mod update_stream_record_distribution_strategy;
pub mod update_stream_warm_throughput;

/// How the protocols serve this service.
pub const SERVICE: Service = Service {
    title: "Amazon Kinesis",
    signing_name: "kinesis",
    target_prefix: "Kinesis_20131202",
    protocols: &[Codec::AwsJson11, Codec::Cbor],
    omits_empty_output: true,
    invalid: &errors::INVALID_ARGUMENT,
    ..Service::UNKNOWN
};

operations! {
    AddTagsToStream { on_resource: false, has_result: false, members: &[] }
    CreateStream { on_resource: false, has_result: false, members: &[] }
    DecreaseStreamRetentionPeriod { on_resource: false, has_result: false, members: &[] }
    DeleteResourcePolicy { on_resource: false, has_result: false, members: &[] }
    DeleteStream { on_resource: false, has_result: false, members: &[] }
    DeregisterStreamConsumer { on_resource: false, has_result: false, members: &[] }
    DescribeAccountSettings { on_resource: false, has_result: true, members: &[] }
    DescribeLimits { on_resource: false, has_result: true, members: &[] }
    DescribeStream { on_resource: false, has_result: true, members: &[] }
    DescribeStreamConsumer { on_resource: false, has_result: true, members: &[] }
    DescribeStreamSummary { on_resource: false, has_result: true, members: &[] }
    DisableEnhancedMonitoring { on_resource: false, has_result: true, members: &[] }
    EnableEnhancedMonitoring { on_resource: false, has_result: true, members: &[] }
    GetRecords { on_resource: false, has_result: true, members: &[] }
    GetResourcePolicy { on_resource: false, has_result: true, members: &[] }
    GetShardIterator { on_resource: false, has_result: true, members: &[] }
    IncreaseStreamRetentionPeriod { on_resource: false, has_result: false, members: &[] }
    ListShards { on_resource: false, has_result: true, members: &[] }
    ListStreamConsumers { on_resource: false, has_result: true, members: &[] }
    ListStreams { on_resource: false, has_result: true, members: &[] }
    ListTagsForResource { on_resource: false, has_result: true, members: &[] }
    ListTagsForStream { on_resource: false, has_result: true, members: &[] }
    MergeShards { on_resource: false, has_result: false, members: &[] }
    PutRecord { on_resource: false, has_result: true, members: &[] }
    PutRecords { on_resource: false, has_result: true, members: &[] }
    PutResourcePolicy { on_resource: false, has_result: false, members: &[] }
    RegisterStreamConsumer { on_resource: false, has_result: true, members: &[] }
    RemoveTagsFromStream { on_resource: false, has_result: false, members: &[] }
    SplitShard { on_resource: false, has_result: false, members: &[] }
    StartStreamEncryption { on_resource: false, has_result: false, members: &[] }
    StopStreamEncryption { on_resource: false, has_result: false, members: &[] }
    SubscribeToShard { on_resource: false, has_result: true, members: &[] }
    TagResource { on_resource: false, has_result: false, members: &[] }
    UntagResource { on_resource: false, has_result: false, members: &[] }
    UpdateAccountSettings { on_resource: false, has_result: true, members: &[] }
    UpdateMaxRecordSize { on_resource: false, has_result: false, members: &[] }
    UpdateShardCount { on_resource: false, has_result: true, members: &[] }
    UpdateStreamMode { on_resource: false, has_result: false, members: &[] }
    UpdateStreamRecordDistributionStrategy { on_resource: false, has_result: false, members: &[] }
    UpdateStreamWarmThroughput { on_resource: false, has_result: true, members: &[] }
}
