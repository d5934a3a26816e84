//! The tags of shards and streams.

use super::{SET_LEVEL, Tags, tags};
use crate::feature_level::Level;

/// The operations of a shard.
pub(super) const SHARD_OPS: Tags = tags(
    "command::shard::ShardOp",
    &[2..=7, SET_LEVEL..=SET_LEVEL],
    &[
        (8, Level::TEN),
        (9, Level::ELEVEN),
        (10, Level::ELEVEN),
        (11, Level::ELEVEN),
        (12, Level::ELEVEN),
        (13, Level::FIFTEEN),
        (41, Level::SEVENTEEN),
    ],
);

/// The messages and rows of streams.
pub(super) const SHARDS: &[Tags] = &[
    tags("command::catalog::StreamRecord", &[1..=5], &[]),
    tags("command::catalog::ShardRecord", &[1..=10], &[]),
    tags("command::catalog::ShardPhase", &[0..=3], &[]),
    tags("command::catalog::ConsumerRecord", &[1..=4], &[]),
    tags(
        "command::catalog::SetStream",
        &[1..=6],
        &[(7, Level::NINE), (8, Level::SEVENTEEN), (9, Level::SEVENTEEN)],
    ),
    // Only an operation and a table of level 17 contain these two.
    tags("command::catalog::EndShard", &[1..=4], &[]),
    tags("machine::catalog::resources::shards::ShardRow", &[1..=2], &[]),
    tags("command::shard::ShardCommand", &[1..=1], &[]),
    tags("command::shard::Configure", &[1..=5], &[(6, Level::THIRTEEN)]),
    tags("command::shard::PutRecords", &[1..=1], &[]),
    tags("command::shard::RecordEntry", &[1..=3], &[]),
    tags("command::shard::Record", &[1..=4], &[(5, Level::TEN)]),
    tags("command::shard::ReadRecords", &[1..=6], &[]),
    tags("command::shard::Subscription", &[1..=4], &[]),
    tags("command::shard::Records", &[1..=5], &[(6, Level::ELEVEN)]),
    tags("command::shard::Load", &[1..=2], &[]),
    tags("command::shard::Span", &[1..=5], &[]),
    tags("command::shard::ShardAnswer", &[1..=5], &[(6, Level::FIFTEEN)]),
    tags("command::shard::Placed", &[1..=3], &[]),
    tags(
        "command::shard::ShardRejection",
        &[0..=3],
        &[
            (4, Level::ELEVEN),
            (5, Level::FIFTEEN),
            (6, Level::FIFTEEN),
            (7, Level::FIFTEEN),
            (8, Level::FIFTEEN),
        ],
    ),
    // Only operations, answers and rows of level 15 contain the messages of producers.
    tags("command::producer::Produce", &[1..=6], &[]),
    tags("command::producer::Produced", &[1..=4], &[]),
    tags("command::producer::Attempt", &[1..=3], &[]),
    // Only operations and fields of level 11 contain the messages of buffers.
    tags("command::buffer::Stage", &[0..=3], &[]),
    tags("command::buffer::Entries", &[1..=2], &[]),
    tags("command::buffer::Import", &[1..=4], &[]),
    tags("command::buffer::Advance", &[1..=5], &[]),
    tags("command::buffer::Portion", &[1..=4], &[]),
    tags("command::buffer::Cursor", &[1..=6], &[]),
    tags("command::buffer::Failure", &[1..=2], &[]),
    tags("command::buffer::Buffer", &[1..=2], &[]),
    tags("machine::shard::rows::MetaRecord", &[1..=11], &[(12, Level::ELEVEN)]),
    tags("machine::shard::records::Summary", &[1..=5], &[]),
    tags("machine::shard::throughput::Throughput", &[1..=3], &[]),
];
