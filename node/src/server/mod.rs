//! The flags of `millrace server`. `config.rs` turns them into a configuration.

use std::path::PathBuf;

use clap::Args;
use serde::Deserialize;

use crate::settings::access::AccessFlags;
use crate::settings::cloudwatch::CloudWatchFlags;
use crate::settings::firehose::FirehoseFlags;
use crate::settings::gateways::GatewayFlags;
use crate::settings::lambda::LambdaFlags;
use crate::settings::oidc::OidcFlags;
use crate::settings::quotas::QuotaFlags;
use crate::settings::s3::S3Flags;
use crate::settings::scaling::ScalingFlags;

mod addresses;
mod config;
mod file;
mod security;
mod tier;

pub use security::secure;

pub use crate::settings::api_tls::secure_clients;

/// Flags of `server`; each is also an environment variable and a key of the configuration file.
#[derive(Args, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Server {
    /// TOML configuration file. Its keys are the flags' names, written with underscores.
    #[arg(long, env = "MILLRACE_CONFIG")]
    #[serde(skip)]
    #[arg(help_heading = "Node")]
    pub config: Option<PathBuf>,
    /// This node's id, starting at 1. It must be unique in the cluster and never changes.
    #[arg(long, env = "MILLRACE_NODE_ID")]
    #[arg(help_heading = "Node")]
    pub node_id: Option<u64>,
    /// Join with a new id from the cluster if this id is taken or was removed. A removed node then
    /// deletes its data [default: false].
    #[arg(long, env = "MILLRACE_RENUMBER", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Node")]
    pub renumber: Option<bool>,
    /// Keep a new cluster empty, and reject clients, until `millrace restore` has filled it. Has no
    /// effect on a cluster with data [default: false].
    #[arg(long, env = "MILLRACE_AWAIT_RESTORE", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Node")]
    pub await_restore: Option<bool>,
    /// Data directory.
    #[arg(long, env = "MILLRACE_DATA_DIR")]
    #[arg(help_heading = "Node")]
    pub data_dir: Option<PathBuf>,
    /// This node's availability zone. Replicas are spread across zones.
    #[arg(long, env = "MILLRACE_ZONE")]
    #[arg(help_heading = "Node")]
    pub zone: Option<String>,
    /// Read the zone from the topology.kubernetes.io/zone label of this Kubernetes node. --zone
    /// is the fallback.
    #[arg(long, env = "MILLRACE_ZONE_FROM_KUBERNETES_NODE")]
    #[arg(help_heading = "Node")]
    pub zone_from_kubernetes_node: Option<String>,
    /// Listen address for the AWS API, as `host:port` [default: 0.0.0.0:4566].
    #[arg(long, env = "MILLRACE_LISTEN")]
    #[arg(help_heading = "Network")]
    pub listen: Option<String>,
    /// Listen address for other nodes and operator commands, as `host:port` [default:
    /// 0.0.0.0:4567].
    #[arg(long, env = "MILLRACE_PEER_LISTEN")]
    #[arg(help_heading = "Network")]
    pub peer_listen: Option<String>,
    /// Listen address for health checks, metrics and status, as `host:port` [default:
    /// 0.0.0.0:4568].
    #[arg(long, env = "MILLRACE_ADMIN_LISTEN")]
    #[arg(help_heading = "Network")]
    pub admin_listen: Option<String>,
    /// Host name or IP address that other nodes use to reach this one [default: the host of
    /// --peer-listen].
    #[arg(long, env = "MILLRACE_ADVERTISE")]
    #[arg(help_heading = "Network")]
    pub advertise: Option<String>,
    /// Comma-separated peer addresses (`host:port`) of some of the cluster's nodes.
    #[arg(long, env = "MILLRACE_SEEDS", value_delimiter = ',')]
    #[arg(help_heading = "Cluster")]
    pub seeds: Option<Vec<String>>,
    /// Number of nodes that bootstrap a new cluster together. Use the same value on each. Ignored
    /// once the node belongs to a cluster [default: 1 without --seeds; with --seeds, the node only
    /// joins].
    #[arg(long, env = "MILLRACE_BOOTSTRAP_EXPECT")]
    #[arg(help_heading = "Cluster")]
    pub bootstrap_expect: Option<usize>,
    /// Only join the cluster at --seeds; never bootstrap one [default: false].
    #[arg(long, env = "MILLRACE_JOIN", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Cluster")]
    pub join: Option<bool>,
    /// Number of replicas for each partition [default: 3].
    #[arg(long, env = "MILLRACE_REPLICAS")]
    #[arg(help_heading = "Cluster")]
    pub replicas: Option<u32>,
    /// Seconds that a node may be unreachable before its replicas are replaced on other nodes
    /// [default: 600].
    #[arg(long, env = "MILLRACE_REPLACE_AFTER_SECONDS")]
    #[arg(help_heading = "Cluster")]
    pub replace_after_seconds: Option<u64>,
    /// Support only feature levels up to this one, to test upgrades and rollbacks.
    #[arg(long, env = "MILLRACE_LEVEL_MAX", hide = true)]
    #[serde(skip)]
    #[arg(help_heading = "Cluster")]
    pub level_max: Option<u32>,
    /// Directory with this node's certificate for mutual TLS (ca.crt, tls.crt and tls.key), as
    /// created by `millrace certs`. Changed files are reloaded automatically.
    #[arg(long, env = "MILLRACE_PEER_TLS_DIR")]
    #[arg(help_heading = "Security")]
    pub peer_tls_dir: Option<PathBuf>,
    /// Accept nodes and operators without certificates. Anyone who can connect to --peer-listen can
    /// then read and change everything. With --peer-tls-dir, TLS is still used with peers that
    /// support it [default: false].
    #[arg(long, env = "MILLRACE_INSECURE_PEERS", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Security")]
    pub insecure_peers: Option<bool>,
    /// File with the master key that encrypts the data directory: 32 bytes in base64. To rotate
    /// it, add a new key as the first line and restart [default: no encryption].
    #[arg(long, env = "MILLRACE_MASTER_KEY_FILE")]
    #[arg(help_heading = "Security")]
    pub master_key_file: Option<PathBuf>,
    /// Directory with the HTTPS certificate for --listen (tls.crt and tls.key). Changed files are
    /// reloaded automatically [default: a self-signed certificate].
    #[arg(long, env = "MILLRACE_API_TLS_DIR")]
    #[arg(help_heading = "Security")]
    pub api_tls_dir: Option<PathBuf>,
    /// Reject plain HTTP requests to the AWS API [default: false].
    #[arg(long, env = "MILLRACE_API_TLS_REQUIRED", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Security")]
    pub api_tls_required: Option<bool>,
    /// Prefix of queue URLs, such as `https://queues.example.com` [default: the address that the
    /// client used].
    #[arg(long, env = "MILLRACE_PUBLIC_URL")]
    #[arg(help_heading = "HTTP")]
    pub public_url: Option<String>,
    /// Build queue URLs from the Forwarded header, or from X-Forwarded-Proto, -Host, -Port and
    /// -Prefix. Use only behind a proxy that sets or removes these headers [default: false].
    #[arg(long, env = "MILLRACE_TRUST_FORWARDED", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "HTTP")]
    pub trust_forwarded: Option<bool>,
    /// Comma-separated origins that may read responses in a browser, such as
    /// `https://app.example.com` [default: *].
    #[arg(long, env = "MILLRACE_CORS_ORIGINS", value_delimiter = ',')]
    #[arg(help_heading = "HTTP")]
    pub cors_origins: Option<Vec<String>>,
    /// Serve metrics to clients without a certificate [default: false].
    #[arg(long, env = "MILLRACE_OPEN_METRICS", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Metrics")]
    pub open_metrics: Option<bool>,
    /// Number of queues with their own metrics on this node, about ten series each. The busiest and
    /// deepest are chosen; 0 means all [default: 1000].
    #[arg(long, env = "MILLRACE_QUEUES_IN_METRICS")]
    #[arg(help_heading = "Metrics")]
    pub queues_in_metrics: Option<usize>,
    /// Publish the metrics of queues, topics, streams and Auto Scaling groups to the cluster's
    /// CloudWatch. Use the same value on all nodes [default: true].
    #[arg(long, env = "MILLRACE_SERVICE_METRICS")]
    #[arg(help_heading = "Metrics")]
    pub service_metrics: Option<bool>,
    /// Seconds before an idle queue is parked to free its memory. Long polls continue, and the next
    /// message takes a few milliseconds longer [default: 30].
    #[arg(long, env = "MILLRACE_PARK_AFTER_SECONDS")]
    #[arg(help_heading = "Queues")]
    pub park_after_seconds: Option<u64>,
    /// Initial partitions of a standard queue, 1 to 64 [default: 1].
    #[arg(long, env = "MILLRACE_PARTITIONS")]
    #[arg(help_heading = "Queues")]
    pub partitions: Option<u32>,
    /// Maximum partitions of a busy standard queue, up to 64 [default: twice the number of nodes].
    #[arg(long, env = "MILLRACE_PARTITIONS_MAX")]
    #[arg(help_heading = "Queues")]
    pub partitions_max: Option<u32>,
    /// Seconds that a partition must be saturated before its queue gets more partitions [default:
    /// 10].
    #[arg(long, env = "MILLRACE_GROW_AFTER_SECONDS")]
    #[arg(help_heading = "Queues")]
    pub grow_after_seconds: Option<u64>,
    /// Percentage of full batches at which a partition counts as saturated [default: 80].
    #[arg(long, env = "MILLRACE_GROW_AT_PERCENT")]
    #[arg(help_heading = "Queues")]
    pub grow_at_percent: Option<u32>,
    /// Partitions of a new high-throughput FIFO queue, up to 64 [default: the number of nodes].
    #[arg(long, env = "MILLRACE_FIFO_PARTITIONS")]
    #[arg(help_heading = "Queues")]
    pub fifo_partitions: Option<u32>,
    /// Allow subscribers and identity providers at private, loopback and link-local addresses. Any
    /// subscriber can then make nodes send requests into your network [default: false].
    #[arg(long, env = "MILLRACE_PRIVATE_ENDPOINTS", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Topics")]
    pub private_endpoints: Option<bool>,
    /// Do not sign notifications to queues unless the topic sets SignatureVersion. Saves
    /// milliseconds of CPU time per message, but some parsers require the signature. Use the same
    /// value on all nodes [default: false].
    #[arg(long, env = "MILLRACE_UNSIGNED_QUEUE_NOTIFICATIONS", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Topics")]
    pub unsigned_queue_notifications: Option<bool>,
    /// Do not enforce AWS's per-shard throughput limits on provisioned streams. The limits per
    /// second are 1 MiB or 1,000 records in, and 2 MiB and 5 calls out. Use the same value on all
    /// nodes [default: false].
    #[arg(long, env = "MILLRACE_UNLIMITED_SHARDS", num_args = 0..=1, default_missing_value = "true")]
    #[arg(help_heading = "Streams")]
    pub unlimited_shards: Option<bool>,
    /// Split a shard of an on-demand stream after it has used more than half of a provisioned
    /// shard's write capacity for this many seconds [default: 60].
    #[arg(long, env = "MILLRACE_SPLIT_AFTER_SECONDS")]
    #[arg(help_heading = "Streams")]
    pub split_after_seconds: Option<u64>,
    /// Merge two adjacent shards of an on-demand stream after they have together used less than a
    /// quarter of a provisioned shard's write capacity for this many seconds. At least four shards
    /// remain [default: 900].
    #[arg(long, env = "MILLRACE_MERGE_AFTER_SECONDS")]
    #[arg(help_heading = "Streams")]
    pub merge_after_seconds: Option<u64>,
    /// Throttle the largest resources when disk usage exceeds this percentage (10 to 98) and less
    /// than 8 GiB is free. All resources are throttled once half of the remainder is used [default:
    /// 90].
    #[arg(long, env = "MILLRACE_DISK_HIGH_PERCENT")]
    #[arg(help_heading = "Limits")]
    pub disk_high_percent: Option<u64>,
    /// Stop throttling when disk usage falls below this percentage [default: --disk-high-percent
    /// minus 5].
    #[arg(long, env = "MILLRACE_DISK_LOW_PERCENT")]
    #[arg(help_heading = "Limits")]
    pub disk_low_percent: Option<u64>,
    /// Bytes that video streams may store on this node. Beyond that, only cameras are throttled
    /// [default: half of the disk].
    #[arg(long, env = "MILLRACE_VIDEO_DISK_BYTES")]
    #[arg(help_heading = "Limits")]
    pub video_disk_bytes: Option<u64>,
    /// Memory limit in bytes. The largest resources are throttled when stored data reaches 60% of
    /// it, and all resources at 70% [default: the cgroup limit, or the machine's memory].
    #[arg(long, env = "MILLRACE_MEMORY_LIMIT_BYTES")]
    #[arg(help_heading = "Limits")]
    pub memory_limit_bytes: Option<u64>,
    /// Maximum number of client connections [default: 20000].
    #[arg(long, env = "MILLRACE_MAX_CONNECTIONS")]
    #[arg(help_heading = "Limits")]
    pub max_connections: Option<usize>,
    /// Maximum number of concurrent requests. Further requests are throttled [default: 8192].
    #[arg(long, env = "MILLRACE_MAX_REQUESTS")]
    #[arg(help_heading = "Limits")]
    pub max_requests: Option<usize>,
    /// Maximum number of waiting long polls. Further receives are throttled [default: 50000].
    #[arg(long, env = "MILLRACE_MAX_POLLS")]
    #[arg(help_heading = "Limits")]
    pub max_polls: Option<usize>,
    /// Interval between a leader's heartbeats, in milliseconds [default: 150].
    #[arg(long, env = "MILLRACE_HEARTBEAT_MS")]
    #[arg(help_heading = "Raft and storage")]
    pub heartbeat_ms: Option<u64>,
    /// Minimum election timeout, counted from the end of the leader's lease, in milliseconds
    /// [default: 300].
    #[arg(long, env = "MILLRACE_ELECTION_MIN_MS")]
    #[arg(help_heading = "Raft and storage")]
    pub election_min_ms: Option<u64>,
    /// Maximum election timeout, and the length of a leader's lease, in milliseconds [default:
    /// 600].
    #[arg(long, env = "MILLRACE_ELECTION_MAX_MS")]
    #[arg(help_heading = "Raft and storage")]
    pub election_max_ms: Option<u64>,
    /// Bytes of log that a group writes between checkpoints. Shards use at most 32 MiB [default:
    /// 268435456].
    #[arg(long, env = "MILLRACE_CHECKPOINT_BYTES")]
    #[arg(help_heading = "Raft and storage")]
    pub checkpoint_bytes: Option<u64>,
    /// Size of a log segment in bytes, at least 4194304. A node uses up to 16 segments and reserves
    /// space for two [default: 67108864].
    #[arg(long, env = "MILLRACE_SEGMENT_BYTES")]
    #[arg(help_heading = "Raft and storage")]
    pub segment_bytes: Option<u64>,
    /// Rate at which stored payloads are checked for damage, in bytes per second; 0 turns the
    /// scrubber off [default: 8388608].
    #[arg(long, env = "MILLRACE_SCRUB_BYTES_PER_SECOND")]
    #[arg(help_heading = "Raft and storage")]
    pub scrub_bytes_per_second: Option<u64>,
    /// Pause between two passes of the scrubber, in seconds [default: 86400].
    #[arg(long, env = "MILLRACE_SCRUB_PAUSE_SECONDS")]
    #[arg(help_heading = "Raft and storage")]
    pub scrub_pause_seconds: Option<u64>,
    /// Bandwidth limit for sending snapshots, in bytes per second; 0 means unlimited [default:
    /// 33554432].
    #[arg(long, env = "MILLRACE_SNAPSHOT_BYTES_PER_SECOND")]
    #[arg(help_heading = "Raft and storage")]
    pub snapshot_bytes_per_second: Option<u64>,
    /// Access control.
    #[command(flatten)]
    #[serde(default)]
    pub access: AccessFlags,
    /// The ffmpeg (5.1 or later) that decodes video for GetImages: a path, or a name on the PATH.
    /// Without it, GetImages is rejected.
    #[arg(long, env = "MILLRACE_FFMPEG", value_name = "PATH", help_heading = "Video")]
    pub ffmpeg: Option<PathBuf>,
    /// CloudWatch.
    #[command(flatten)]
    #[serde(default)]
    pub cloudwatch: CloudWatchFlags,
    /// Firehose.
    #[command(flatten)]
    #[serde(default)]
    pub firehose: FirehoseFlags,
    /// Lambda.
    #[command(flatten)]
    #[serde(default)]
    pub lambda: LambdaFlags,
    /// Auto Scaling.
    #[command(flatten)]
    #[serde(default)]
    pub scaling: ScalingFlags,
    /// A private identity provider.
    #[command(flatten)]
    #[serde(default)]
    pub oidc: OidcFlags,
    /// The object store.
    #[command(flatten)]
    #[serde(default)]
    pub s3: S3Flags,
    /// Tiered storage.
    #[command(flatten)]
    #[serde(default)]
    pub tier: tier::TierFlags,
    /// External gateways: email, SMS, push and Lambda.
    #[command(flatten)]
    #[serde(default)]
    pub gateways: GatewayFlags,
    /// Quotas for each account. Use the same values on all nodes.
    #[command(flatten)]
    #[serde(default)]
    pub quotas: QuotaFlags,
}
