//! A node's configuration, as plain structs with their defaults.
//!
//! The binary fills them from flags, environment variables and a TOML file, in that order of
//! precedence. It validates the values with `errors.rs`.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::EndpointUrl;
use raft::env::encryption::MasterKeys;
use raft::env::tls::ServerTls;
use raft::group::RaftTiming;
use raft::groups::ScrubOptions;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::BlobOptions;
use raft::types::{Millis, NodeId};
use raft::wal::WalOptions;

use crate::access::AccessConfig;
use crate::admission::{DefaultLimits, WatermarkConfig};

pub mod errors;
mod fit_disk;

pub use fit_disk::fit_disk;
pub use raft::command::catalog::Quotas;

/// The configuration of one node, without that of its services.
#[derive(Clone, Debug)]
pub struct NodeConfig {
    /// The node id, unique in the cluster and never reused for another machine.
    pub node_id: NodeId,
    /// Whether to join under a new, cluster-assigned id if a running cluster has removed this node
    /// or knows its id as another node's.
    pub renumber: bool,
    /// The directory for all durable state.
    pub data_dir: PathBuf,
    /// The keys for encryption at rest. Without them, the directory is not encrypted.
    pub master_keys: Option<MasterKeys>,
    /// Whether the node keeps a journal of events. The simulation does not, because a journal
    /// needs a thread and a real disk.
    pub keeps_journal: bool,
    /// Whether a new cluster stays empty until a backup is restored.
    pub await_restore: bool,
    /// `host:port` of the AWS API.
    pub listen: String,
    /// `host:port` of peers and administration (gRPC).
    pub peer_listen: String,
    /// `host:port` of health, metrics and status (HTTP).
    pub admin_listen: String,
    /// The host by which other nodes and tools reach this one.
    pub advertise: String,
    /// The `host:port` addresses of peer listeners through which the node discovers a cluster.
    pub seeds: Vec<String>,
    /// How many nodes with empty directories bootstrap a cluster together, including this one. If
    /// unset, the node only joins the cluster of its seeds.
    pub bootstrap_expect: Option<usize>,
    /// The failure zone, or empty.
    pub zone: String,
    /// The Kubernetes node whose zone the binary copies into `zone` at startup.
    pub zone_from_kubernetes_node: Option<String>,
    /// How queues are partitioned.
    pub partitions: PartitionConfig,
    /// A node's replicas are placed elsewhere after it has been silent for this long.
    pub replace_after: Duration,
    /// The replicas of a group without messages are parked after this idle time. Empty receives do
    /// not count as use.
    pub park_after: Duration,
    /// Raft's timeouts and intervals.
    pub timing: RaftTiming,
    /// The sizes of the write-ahead log's segments and cache.
    pub wal: WalOptions,
    /// How the payloads of a long backlog are moved to files.
    pub blobs: BlobOptions,
    /// A group's log may grow by this much before its state is written to a checkpoint.
    pub checkpoint_bytes: u64,
    /// How snapshots are sent to other nodes.
    pub snapshots: SnapshotOptions,
    /// How fast payload files are checked for damage.
    pub scrub: ScrubOptions,
    /// Disk and memory watermarks.
    pub marks: WatermarkConfig,
    /// Limits on the resources that clients may use.
    pub limits: ClientLimits,
    /// HTTP settings of the AWS API.
    pub http: HttpOptions,
    /// How clients are authenticated and authorized.
    pub access: AccessConfig,
    /// How nodes and operators authenticate.
    pub peer_security: PeerSecurity,
}

/// How nodes and operators authenticate. The binary builds the node's network from this.
#[derive(Clone, Debug, Default)]
pub struct PeerSecurity {
    /// The directory of the node's certificates, if it has any.
    pub tls_dir: Option<PathBuf>,
    /// Whether the node also talks to peers without certificates.
    pub insecure: bool,
    /// Whether metrics are served to clients without certificates.
    pub open_metrics: bool,
}

/// How clients reach the AWS API, and from where.
#[derive(Clone, Debug, Default)]
pub struct HttpOptions {
    /// The base of URLs in responses. If unset, each client gets the endpoint that it used.
    pub public_url: Option<EndpointUrl>,
    /// Whether to trust a proxy's headers about the endpoint that the client used.
    pub trusts_forwarded: bool,
    /// The origins whose pages may read responses. Without `enforce`, other pages cannot call.
    pub origins: AllowedOrigins,
    /// How clients connect over TLS.
    pub tls: ApiTls,
}

/// TLS for clients of the AWS API. Client certificates are not used.
#[derive(Clone, Debug, Default)]
pub struct ApiTls {
    /// The directory of the node's certificate for clients, if it was given one.
    pub dir: Option<PathBuf>,
    /// Whether plain HTTP is rejected.
    pub required: bool,
    /// The TLS state that the binary loaded from the directory or generated. Nodes without it, as
    /// in simulations, serve only plain HTTP.
    pub server: Option<Arc<ServerTls>>,
}

impl ApiTls {
    /// When the certificate in the directory expires. `None` for a generated certificate.
    pub fn given_expiry(&self) -> Option<Millis> {
        self.dir.as_ref().and(self.server.as_ref())?.expiry()
    }
}

/// The web origins that CORS allows, such as `https://app.example.com`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum AllowedOrigins {
    /// Every origin with `enforce`, as on AWS. Otherwise only localhost.
    #[default]
    Auto,
    /// Every origin.
    All,
    /// The listed origins. Without `enforce`, also localhost.
    These(Vec<String>),
}

impl From<Vec<String>> for AllowedOrigins {
    /// Parses the flag's values. `*` allows every origin.
    fn from(origins: Vec<String>) -> AllowedOrigins {
        if origins == ["auto"] {
            return AllowedOrigins::Auto;
        }
        if origins.iter().any(|origin| origin == "*") {
            return AllowedOrigins::All;
        }
        // An empty string in an environment variable means no origins.
        AllowedOrigins::These(origins.into_iter().filter(|origin| !origin.is_empty()).collect())
    }
}

/// How queues are divided into partitions.
#[derive(Clone, Copy, Debug)]
pub struct PartitionConfig {
    /// Replicas per partition.
    pub replicas: u32,
    /// The initial partition count of a standard queue.
    pub standard: u32,
    /// The maximum partition count of a standard queue. Defaults to twice the number of nodes.
    pub max: Option<u32>,
    /// The fixed partition count of a new high-throughput FIFO queue. Defaults to the number of
    /// nodes.
    pub fifo: Option<u32>,
    /// The load at which a standard queue grows.
    pub saturation: SaturationThresholds,
}

impl Default for PartitionConfig {
    fn default() -> PartitionConfig {
        PartitionConfig {
            replicas: 3,
            standard: 1,
            max: None,
            fifo: None,
            saturation: SaturationThresholds::default(),
        }
    }
}

/// The thresholds at which a partition counts as saturated.
#[derive(Clone, Copy, Debug)]
pub struct SaturationThresholds {
    /// The percentage of batches that were too full for all waiting commands.
    pub percent: u32,
    /// How long that percentage must be reached in every second.
    pub span: Duration,
    /// The minimum time before a queue that has grown grows again.
    pub cooldown: Duration,
}

impl Default for SaturationThresholds {
    fn default() -> SaturationThresholds {
        SaturationThresholds {
            percent: 80,
            span: Duration::from_secs(10),
            cooldown: Duration::from_secs(60),
        }
    }
}

/// The default of [`NodeConfig::replace_after`]. It is longer than a machine takes to reboot.
pub const REPLACE_AFTER: Duration = Duration::from_secs(600);
/// The default of [`NodeConfig::park_after`]. It outlasts a client's pauses, yet is short enough
/// that thousands of queues used only once cost little.
pub const PARK_AFTER: Duration = Duration::from_secs(30);
/// The default of [`NodeConfig::checkpoint_bytes`].
pub const CHECKPOINT_BYTES: u64 = 256 << 20;

/// Limits on the resources that clients may use. Beyond them, a request gets the service's
/// throttling error.
#[derive(Clone, Copy, Debug)]
pub struct ClientLimits {
    /// The most open client connections. Further ones wait in the listener's backlog.
    pub connections: usize,
    /// The most requests in progress, excluding waiting long polls.
    pub requests: usize,
    /// The most long polls that may wait for a message.
    pub polls: usize,
    /// The largest request body. The largest batch is 1 MiB of content, which escapes may triple.
    pub body_bytes: usize,
    /// The largest body that puts records to a stream: 10 MiB in Base64, with room for escapes.
    pub records_body_bytes: usize,
    /// How long a request may wait for a leader before it fails. The timeout is shorter if earlier
    /// requests found no leader.
    pub timeout: Duration,
    /// The most queues that have metrics of their own.
    pub queues_in_metrics: usize,
    /// Whether services publish metrics to CloudWatch.
    pub service_metrics: bool,
    /// Per-account quotas. Beyond these, a call gets the service's error for the limit.
    pub quotas: Quotas,
    /// The limits of accounts that have none of their own.
    pub accounts: DefaultLimits,
}

/// File descriptors reserved for the node itself: log, checkpoints and peers.
const DESCRIPTORS_RESERVED: usize = 512;

impl ClientLimits {
    /// Lowers the connection limit to fit the available file descriptors. Returns whether it did.
    pub fn fit_descriptors(&mut self, descriptors: usize) -> bool {
        let left = descriptors.saturating_sub(DESCRIPTORS_RESERVED).max(descriptors / 2);
        let is_lower = left < self.connections;
        self.connections = self.connections.min(left);
        is_lower
    }
}

impl Default for ClientLimits {
    fn default() -> ClientLimits {
        ClientLimits {
            connections: 20_000,
            requests: 8_192,
            polls: 50_000,
            body_bytes: 6 << 20,
            records_body_bytes: 16 << 20,
            timeout: Duration::from_secs(10),
            queues_in_metrics: 1_000,
            service_metrics: false,
            quotas: Quotas::default(),
            accounts: DefaultLimits::default(),
        }
    }
}
