//! How queues and streams are replicated, divided and parked.

use std::time::Duration;

use clap::Args;
use node_core::config::errors::ConfigErrors;
use node_core::config::{PARK_AFTER, PartitionConfig, REPLACE_AFTER, SaturationThresholds};
use node_kinesis::config::{KinesisConfig, ShardScaling};

/// More partitions than a queue needs on any current cluster.
const PARTITIONS_MAX: u32 = 64;
const DAY: u64 = 86_400;
const YEAR: u64 = 365 * DAY;

#[derive(Args, Debug)]
#[group(skip)]
#[command(next_help_heading = "Replicas and partitions")]
pub(super) struct PartitionSettings {
    /// Number of replicas for each partition.
    #[arg(long, env = "MILLRACE_REPLICAS", value_name = "COUNT")]
    #[arg(default_value_t = PartitionConfig::default().replicas)]
    replicas: u32,
    /// How long a node may be unreachable before its replicas are replaced on other nodes.
    #[arg(long, env = "MILLRACE_REPLACE_AFTER_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = REPLACE_AFTER.as_secs())]
    replace_after_seconds: u64,
    /// Seconds before an idle queue is parked to free its memory. Long polls continue, and the next
    /// message takes a few milliseconds longer.
    #[arg(long, env = "MILLRACE_PARK_AFTER_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = PARK_AFTER.as_secs())]
    park_after_seconds: u64,
    /// Initial partitions of a standard queue, 1 to 64.
    #[arg(long, env = "MILLRACE_PARTITIONS", value_name = "COUNT")]
    #[arg(default_value_t = PartitionConfig::default().standard)]
    partitions: u32,
    /// Maximum partitions of a busy standard queue, up to 64 [default: twice the number of nodes].
    #[arg(long, env = "MILLRACE_PARTITIONS_MAX", value_name = "COUNT")]
    partitions_max: Option<u32>,
    /// Seconds that a partition must be saturated before its queue gets more partitions.
    #[arg(long, env = "MILLRACE_GROW_AFTER_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = SaturationThresholds::default().span.as_secs())]
    grow_after_seconds: u64,
    /// Percentage of full batches at which a partition counts as saturated.
    #[arg(long, env = "MILLRACE_GROW_AT_PERCENT", value_name = "PERCENT")]
    #[arg(default_value_t = SaturationThresholds::default().percent)]
    grow_at_percent: u32,
    /// Partitions of a new high-throughput FIFO queue, up to 64 [default: the number of nodes].
    #[arg(long, env = "MILLRACE_FIFO_PARTITIONS", value_name = "COUNT")]
    fifo_partitions: Option<u32>,
}

impl PartitionSettings {
    pub(super) fn partitions(&self, errors: &mut ConfigErrors) -> PartitionConfig {
        let replicas = errors.within("--replicas", self.replicas, 1..=9);
        let mut within = |flag, partitions| errors.within(flag, partitions, 1..=PARTITIONS_MAX);
        PartitionConfig {
            replicas,
            standard: within("--partitions", self.partitions),
            max: self.partitions_max.map(|max| within("--partitions-max", max)),
            fifo: self.fifo_partitions.map(|fifo| within("--fifo-partitions", fifo)),
            saturation: SaturationThresholds {
                span: seconds(errors, "--grow-after-seconds", self.grow_after_seconds, DAY),
                percent: errors.within("--grow-at-percent", self.grow_at_percent, 1..=100),
                ..SaturationThresholds::default()
            },
        }
    }

    pub(super) fn replace_after(&self, errors: &mut ConfigErrors) -> Duration {
        seconds(errors, "--replace-after-seconds", self.replace_after_seconds, YEAR)
    }

    pub(super) fn park_after(&self, errors: &mut ConfigErrors) -> Duration {
        seconds(errors, "--park-after-seconds", self.park_after_seconds, YEAR)
    }
}

#[derive(Args, Debug)]
#[group(skip)]
#[command(next_help_heading = "Streams")]
pub(super) struct StreamFlags {
    /// Do not enforce AWS's per-shard throughput limits on provisioned streams. The limits per
    /// second are 1 MiB or 1,000 records in, and 2 MiB and 5 calls out. Use the same value on all
    /// nodes.
    #[arg(long, env = "MILLRACE_UNLIMITED_SHARDS")]
    unlimited_shards: bool,
    /// Split a shard of an on-demand stream after it has used more than half of a provisioned
    /// shard's write capacity for this many seconds.
    #[arg(long, env = "MILLRACE_SPLIT_AFTER_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = ShardScaling::default().split_after.as_secs())]
    split_after_seconds: u64,
    /// Merge two adjacent shards of an on-demand stream after they have together used less than a
    /// quarter of a provisioned shard's write capacity for this many seconds. At least four shards
    /// remain.
    #[arg(long, env = "MILLRACE_MERGE_AFTER_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = ShardScaling::default().merge_after.as_secs())]
    merge_after_seconds: u64,
}

impl StreamFlags {
    pub(super) fn checked(&self, errors: &mut ConfigErrors) -> KinesisConfig {
        let shard_scaling = ShardScaling {
            split_after: seconds(errors, "--split-after-seconds", self.split_after_seconds, DAY),
            merge_after: seconds(errors, "--merge-after-seconds", self.merge_after_seconds, DAY),
        };
        KinesisConfig { limits_shards: !self.unlimited_shards, shard_scaling }
    }
}

fn seconds(errors: &mut ConfigErrors, flag: &str, seconds: u64, max: u64) -> Duration {
    Duration::from_secs(errors.within(flag, seconds, 1..=max))
}
