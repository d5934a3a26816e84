//! The configuration of Kinesis.

use std::time::Duration;

/// How much shards take, and when streams get more of them.
#[derive(Clone, Copy, Debug)]
pub struct KinesisConfig {
    /// Whether shards of provisioned streams have AWS's throughput limits.
    pub limits_shards: bool,
    /// When on-demand streams get more shards, or fewer.
    pub shard_scaling: ShardScaling,
}

impl Default for KinesisConfig {
    fn default() -> KinesisConfig {
        KinesisConfig {
            limits_shards: true,
            shard_scaling: ShardScaling::default(),
        }
    }
}

/// When on-demand streams get more shards, or fewer.
#[derive(Clone, Copy, Debug)]
pub struct ShardScaling {
    /// A shard is split that took more than half of what a provisioned one may, for so long.
    pub split_after: Duration,
    /// Two neighbours are merged that took less than a quarter of that together, for so long.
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
