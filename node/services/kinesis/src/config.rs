//! The configuration of Kinesis.

use std::time::Duration;

/// Shard throughput limits and automatic scaling.
#[derive(Clone, Copy, Debug)]
pub struct KinesisConfig {
    /// Whether shards of provisioned streams have AWS's throughput limits.
    pub limits_shards: bool,
    /// The timing of automatic splits and merges in on-demand streams.
    pub shard_scaling: ShardScaling,
}

impl Default for KinesisConfig {
    fn default() -> KinesisConfig {
        KinesisConfig { limits_shards: true, shard_scaling: ShardScaling::default() }
    }
}

/// The timing of automatic splits and merges in on-demand streams.
#[derive(Clone, Copy, Debug)]
pub struct ShardScaling {
    /// A shard is split if its load over this period exceeds half of a provisioned shard's
    /// capacity.
    pub split_after: Duration,
    /// Two adjacent shards are merged if their combined load over this period is below a quarter of
    /// that capacity.
    pub merge_after: Duration,
}

impl Default for ShardScaling {
    fn default() -> ShardScaling {
        ShardScaling {
            split_after: Duration::from_secs(60),
            merge_after: Duration::from_secs(15 * 60),
        }
    }
}
