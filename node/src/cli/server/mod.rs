//! The flags of `millrace server`. `settings.rs` makes a configuration of them.

use std::path::PathBuf;

use clap::Args;
use serde::Deserialize;

use super::gateways::GatewayFlags;
use super::quotas::QuotaFlags;

mod addresses;
mod file;
mod security;
mod settings;

pub use security::secure;

/// Flags of `server`; each is also an environment variable and a key of the configuration file.
#[derive(Args, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Server {
    /// A TOML file with any of the other settings.
    #[arg(long, env = "MILLRACE_CONFIG")]
    #[serde(skip)]
    pub config: Option<PathBuf>,
    /// The number of this node, from 1. Each node of a cluster has its own, and keeps it for ever.
    #[arg(long, env = "MILLRACE_NODE_ID")]
    pub node_id: Option<u64>,
    /// Join as a new node, with a number from the cluster, if this number belongs to another node
    /// or was removed. A removed node then deletes its data [default: false].
    #[arg(long, env = "MILLRACE_RENUMBER", num_args = 0..=1, default_missing_value = "true")]
    pub renumber: Option<bool>,
    /// The folder for all data of this node.
    #[arg(long, env = "MILLRACE_DATA_DIR")]
    pub data_dir: Option<PathBuf>,
    /// Address of the AWS API, as `host:port` [default: 0.0.0.0:4566].
    #[arg(long, env = "MILLRACE_LISTEN")]
    pub listen: Option<String>,
    /// Address for other nodes and for `millrace cluster`, as `host:port` [default: 0.0.0.0:4567].
    #[arg(long, env = "MILLRACE_PEER_LISTEN")]
    pub peer_listen: Option<String>,
    /// Address for health checks, metrics and status, as `host:port` [default: 0.0.0.0:4568].
    #[arg(long, env = "MILLRACE_ADMIN_LISTEN")]
    pub admin_listen: Option<String>,
    /// The host name or IP address at which other nodes reach this one [default: the host of
    /// --peer-listen].
    #[arg(long, env = "MILLRACE_ADVERTISE")]
    pub advertise: Option<String>,
    /// The folder of this node's certificates for TLS between nodes: ca.crt, tls.crt and tls.key.
    /// `millrace certs` makes them. New files take effect without a restart.
    #[arg(long, env = "MILLRACE_PEER_TLS_DIR")]
    pub peer_tls_dir: Option<PathBuf>,
    /// Accept nodes and operators without certificates. Anyone who can connect to --peer-listen can
    /// then read and change everything. With --peer-tls-dir, TLS is used where the other side
    /// supports it [default: false].
    #[arg(long, env = "MILLRACE_INSECURE_PEERS", num_args = 0..=1, default_missing_value = "true")]
    pub insecure_peers: Option<bool>,
    /// Show metrics also to clients without a certificate [default: false].
    #[arg(long, env = "MILLRACE_OPEN_METRICS", num_args = 0..=1, default_missing_value = "true")]
    pub open_metrics: Option<bool>,
    /// How many queues have metrics of their own on this node: the busiest and the deepest. Each
    /// has about ten series. 0 shows all queues [default: 1000].
    #[arg(long, env = "MILLRACE_QUEUES_IN_METRICS")]
    pub queues_in_metrics: Option<usize>,
    /// Peer addresses of some nodes of the cluster, as `host:port`, separated by commas.
    #[arg(long, env = "MILLRACE_SEEDS", value_delimiter = ',')]
    pub seeds: Option<Vec<String>>,
    /// How many new nodes found the cluster together. Give the same number to each of them. It has
    /// no effect on nodes that belong to a cluster [default: 1 without --seeds; with --seeds the
    /// node only joins].
    #[arg(long, env = "MILLRACE_BOOTSTRAP_EXPECT")]
    pub bootstrap_expect: Option<usize>,
    /// Never found a cluster, only join that of --seeds [default: false].
    #[arg(long, env = "MILLRACE_JOIN", num_args = 0..=1, default_missing_value = "true")]
    pub join: Option<bool>,
    /// The failure zone of this node. Replicas are spread over zones.
    #[arg(long, env = "MILLRACE_ZONE")]
    pub zone: Option<String>,
    /// Read the zone from this Kubernetes node, from its label topology.kubernetes.io/zone
    /// [default: --zone].
    #[arg(long, env = "MILLRACE_ZONE_FROM_KUBERNETES_NODE")]
    pub zone_from_kubernetes_node: Option<String>,
    /// Replicas of each queue partition [default: 3].
    #[arg(long, env = "MILLRACE_REPLICAS")]
    pub replicas: Option<u32>,
    /// Seconds of silence after which a node counts as lost, and its replicas are replaced on other
    /// nodes [default: 600].
    #[arg(long, env = "MILLRACE_REPLACE_AFTER_SECONDS")]
    pub replace_after_seconds: Option<u64>,
    /// Seconds after which an empty queue that nobody sends to gives its memory back. Consumers may
    /// go on waiting. The next message takes a few milliseconds longer [default: 30].
    #[arg(long, env = "MILLRACE_PARK_AFTER_SECONDS")]
    pub park_after_seconds: Option<u64>,
    /// Partitions of a new standard queue, 1 to 64 [default: 1].
    #[arg(long, env = "MILLRACE_PARTITIONS")]
    pub partitions: Option<u32>,
    /// Partitions that a busy standard queue may get, up to 64 [default: twice the number of
    /// nodes].
    #[arg(long, env = "MILLRACE_PARTITIONS_MAX")]
    pub partitions_max: Option<u32>,
    /// Seconds for which a partition must be saturated before its queue gets more partitions
    /// [default: 10].
    #[arg(long, env = "MILLRACE_GROW_AFTER_SECONDS")]
    pub grow_after_seconds: Option<u64>,
    /// A partition is saturated when this percentage of its batches is full [default: 80].
    #[arg(long, env = "MILLRACE_GROW_AT_PERCENT")]
    pub grow_at_percent: Option<u32>,
    /// Partitions of a new high-throughput FIFO queue, up to 64 [default: the number of nodes].
    #[arg(long, env = "MILLRACE_FIFO_PARTITIONS")]
    pub fifo_partitions: Option<u32>,
    /// Milliseconds between the heartbeats of a leader [default: 150].
    #[arg(long, env = "MILLRACE_HEARTBEAT_MS")]
    pub heartbeat_ms: Option<u64>,
    /// Shortest time that a follower waits after the lease of a silent leader has ended, in
    /// milliseconds [default: 300].
    #[arg(long, env = "MILLRACE_ELECTION_MIN_MS")]
    pub election_min_ms: Option<u64>,
    /// Longest such time, and the length of a lease, in milliseconds [default: 600].
    #[arg(long, env = "MILLRACE_ELECTION_MAX_MS")]
    pub election_max_ms: Option<u64>,
    /// Bytes of log after which a group writes a checkpoint. A shard writes one after 32 MiB at the
    /// latest [default: 268435456].
    #[arg(long, env = "MILLRACE_CHECKPOINT_BYTES")]
    pub checkpoint_bytes: Option<u64>,
    /// Size of a log file in bytes, at least 4194304. A node uses up to 16 files, and reserves
    /// space for two [default: 67108864].
    #[arg(long, env = "MILLRACE_SEGMENT_BYTES")]
    pub segment_bytes: Option<u64>,
    /// Bandwidth limit for snapshots to other nodes, in bytes per second; 0 for none [default:
    /// 33554432].
    #[arg(long, env = "MILLRACE_SNAPSHOT_BYTES_PER_SECOND")]
    pub snapshot_bytes_per_second: Option<u64>,
    /// Throttle the largest resources when the disk is fuller than this percentage, 10 to 98, and
    /// has less than 8 GiB free. All are throttled when half of the rest is used [default: 90].
    #[arg(long, env = "MILLRACE_DISK_HIGH_PERCENT")]
    pub disk_high_percent: Option<u64>,
    /// Stop throttling below this percentage [default: --disk-high-percent less 5].
    #[arg(long, env = "MILLRACE_DISK_LOW_PERCENT")]
    pub disk_low_percent: Option<u64>,
    /// Memory for this node, in bytes. The largest resources are throttled when stored data takes
    /// 60 % of it, and all at 70 % [default: the limit of the control group, or the memory of the
    /// machine].
    #[arg(long, env = "MILLRACE_MEMORY_LIMIT_BYTES")]
    pub memory_limit_bytes: Option<u64>,
    /// Limit of open client connections [default: 20000].
    #[arg(long, env = "MILLRACE_MAX_CONNECTIONS")]
    pub max_connections: Option<usize>,
    /// Limit of concurrent requests. More are answered with a throttling error [default: 8192].
    #[arg(long, env = "MILLRACE_MAX_REQUESTS")]
    pub max_requests: Option<usize>,
    /// Act as a version that knows levels up to this one only, to try upgrades and roll-backs.
    #[arg(long, env = "MILLRACE_LEVEL_MAX", hide = true)]
    #[serde(skip)]
    pub level_max: Option<u32>,
    /// Limit of waiting receives. More are answered with a throttling error [default: 50000].
    #[arg(long, env = "MILLRACE_MAX_POLLS")]
    pub max_polls: Option<usize>,
    /// The folder of the certificate for HTTPS, which --listen takes beside plain HTTP: tls.crt and
    /// tls.key. New files take effect without a restart [default: a certificate that the node
    /// makes, for clients that do not check it].
    #[arg(long, env = "MILLRACE_API_TLS_DIR")]
    pub api_tls_dir: Option<PathBuf>,
    /// Refuse requests to the AWS API over plain HTTP [default: false].
    #[arg(long, env = "MILLRACE_API_TLS_REQUIRED", num_args = 0..=1, default_missing_value = "true")]
    pub api_tls_required: Option<bool>,
    /// The address that queue URLs begin with, such as `https://queues.example.com` [default: the
    /// address that the client used].
    #[arg(long, env = "MILLRACE_PUBLIC_URL")]
    pub public_url: Option<String>,
    /// Clients come through a proxy. Queue URLs then follow its headers Forwarded, or
    /// X-Forwarded-Proto, -Host, -Port and -Prefix. The proxy must set or remove them [default:
    /// false].
    #[arg(long, env = "MILLRACE_TRUST_FORWARDED", num_args = 0..=1, default_missing_value = "true")]
    pub trust_forwarded: Option<bool>,
    /// Origins whose web pages may read answers, separated by commas, such as
    /// `https://app.example.com` [default: *].
    #[arg(long, env = "MILLRACE_CORS_ORIGINS", value_delimiter = ',')]
    pub cors_origins: Option<Vec<String>>,
    /// Let topics also deliver to HTTP endpoints with private, loopback or link-local addresses.
    /// Anyone who may subscribe can then have nodes send requests into their own network [default:
    /// false].
    #[arg(long, env = "MILLRACE_PRIVATE_ENDPOINTS", num_args = 0..=1, default_missing_value = "true")]
    pub private_endpoints: Option<bool>,
    /// Leave out the signature of notifications to queues, unless the topic sets SignatureVersion.
    /// AWS always signs them, and some parsers require it, but a signature takes milliseconds of
    /// CPU time. To be set on all nodes alike [default: false].
    #[arg(long, env = "MILLRACE_UNSIGNED_QUEUE_NOTIFICATIONS", num_args = 0..=1, default_missing_value = "true")]
    pub unsigned_queue_notifications: Option<bool>,
    /// Let a shard of a provisioned stream take and give as much as it can. Without this, it has
    /// the throughput of AWS's: 1 MiB or 1,000 records a second in, 2 MiB a second and 5 calls a
    /// second out. To be set on all nodes alike [default: false].
    #[arg(long, env = "MILLRACE_UNLIMITED_SHARDS", num_args = 0..=1, default_missing_value = "true")]
    pub unlimited_shards: Option<bool>,
    /// Seconds for which a shard of an on-demand stream must take more than half of what one of a
    /// provisioned stream may, until it is split [default: 60].
    #[arg(long, env = "MILLRACE_SPLIT_AFTER_SECONDS")]
    pub split_after_seconds: Option<u64>,
    /// Seconds for which two neighbours of an on-demand stream must take less than a quarter of
    /// that together, until they are merged. Four shards stay [default: 900].
    #[arg(long, env = "MILLRACE_MERGE_AFTER_SECONDS")]
    pub merge_after_seconds: Option<u64>,
    /// Services through which topics reach people, apps and functions.
    #[command(flatten)]
    #[serde(default)]
    pub gateways: GatewayFlags,
    /// What each account may have. To be set on all nodes alike.
    #[command(flatten)]
    #[serde(default)]
    pub quotas: QuotaFlags,
}
