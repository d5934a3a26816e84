//! How much of a node's disk, memory and connections clients may use.

use clap::Args;
use node_core::admission::WatermarkConfig;
use node_core::config::ClientLimits;
use node_core::config::errors::ConfigErrors;

/// With less, a node could store almost nothing.
const MEMORY_BYTES_MIN: u64 = 64 << 20;
/// More connections, requests or polls than any machine has room for.
const CLIENTS_MAX: usize = 10_000_000;

#[derive(Args, Debug)]
#[group(skip)]
#[command(next_help_heading = "Limits")]
pub(super) struct LimitFlags {
    /// Disk usage at which throttling begins, from 10 to 98.
    ///
    /// The largest accounts or resources are throttled above it, if less than 8 GiB is free. All
    /// are throttled once half of the remainder is used.
    #[arg(long, env = "MILLRACE_DISK_HIGH_PERCENT", value_name = "PERCENT")]
    #[arg(default_value_t = WatermarkConfig::default().disk_high_percent)]
    disk_high_percent: u64,
    /// Stop throttling when disk usage falls below this percentage [default: --disk-high-percent
    /// minus 5].
    #[arg(long, env = "MILLRACE_DISK_LOW_PERCENT", value_name = "PERCENT")]
    disk_low_percent: Option<u64>,
    /// Bytes that video streams may store on this node. Beyond that, only cameras are throttled
    /// [default: half of the disk].
    #[arg(long, env = "MILLRACE_VIDEO_DISK_BYTES", value_name = "BYTES")]
    video_disk_bytes: Option<u64>,
    /// Memory limit [default: the cgroup limit, or the machine's memory].
    ///
    /// The largest accounts or resources are throttled when stored data reaches 60% of it, and all
    /// at 70%. The first 80 MiB are for the process, and do not count.
    #[arg(long, env = "MILLRACE_MEMORY_LIMIT_BYTES", value_name = "BYTES")]
    memory_limit_bytes: Option<u64>,
    /// Maximum number of client connections.
    ///
    /// Each takes at least 32 KiB of the quarter of the memory that clients may use.
    #[arg(long, env = "MILLRACE_MAX_CONNECTIONS", value_name = "COUNT")]
    #[arg(default_value_t = ClientLimits::default().connections)]
    max_connections: usize,
    /// Maximum number of concurrent requests. Further requests are throttled.
    #[arg(long, env = "MILLRACE_MAX_REQUESTS", value_name = "COUNT")]
    #[arg(default_value_t = ClientLimits::default().requests)]
    max_requests: usize,
    /// Maximum number of waiting long polls. Further receives are throttled.
    ///
    /// A poll counts at each partition that this node leads. Polls that share the wait of another
    /// count only towards --max-requests.
    #[arg(long, env = "MILLRACE_MAX_POLLS", value_name = "COUNT")]
    #[arg(default_value_t = ClientLimits::default().polls)]
    max_polls: usize,
    /// Number of queues with their own metrics on this node, about ten series each. The busiest and
    /// deepest are chosen; 0 means all.
    #[arg(long, env = "MILLRACE_QUEUES_IN_METRICS", value_name = "COUNT")]
    #[arg(default_value_t = ClientLimits::default().queues_in_metrics)]
    queues_in_metrics: usize,
}

impl LimitFlags {
    pub(super) fn marks(&self, errors: &mut ConfigErrors) -> WatermarkConfig {
        let high = errors.within("--disk-high-percent", self.disk_high_percent, 10..=98);
        let low = self.disk_low_percent.unwrap_or(high.saturating_sub(5));
        errors.ensure(low < high, || {
            "--disk-low-percent must be less than --disk-high-percent".to_owned()
        });
        let memory = |bytes| errors.at_least("--memory-limit-bytes", bytes, MEMORY_BYTES_MIN);
        WatermarkConfig {
            disk_high_percent: high,
            disk_low_percent: low,
            bulk_disk_bytes: self.video_disk_bytes,
            memory_limit_bytes: self.memory_limit_bytes.map(memory),
        }
    }

    /// Adds these flags to the `shared` limits.
    pub(super) fn limits(&self, shared: ClientLimits, errors: &mut ConfigErrors) -> ClientLimits {
        ClientLimits {
            connections: errors.within("--max-connections", self.max_connections, 1..=CLIENTS_MAX),
            requests: errors.within("--max-requests", self.max_requests, 1..=CLIENTS_MAX),
            polls: errors.within("--max-polls", self.max_polls, 1..=CLIENTS_MAX),
            queues_in_metrics: match self.queues_in_metrics {
                0 => usize::MAX,
                count => count,
            },
            ..shared
        }
    }
}
