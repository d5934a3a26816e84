//! What a node is told: flags, environment variables and a TOML file, in that order of precedence.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::Endpoint;
use raft::env::tls::ServerTls;
use raft::group::Timing;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::BlobOptions;
use raft::types::{Millis, NodeId};
use raft::wal::WalOptions;

use crate::admission::Marks;

pub mod errors;
mod fit_disk;
mod quotas;

pub use fit_disk::fit_disk;
pub use quotas::Quotas;

/// The configuration of one node, without that of its services.
#[derive(Clone, Debug)]
pub struct Config {
    /// Its number, unique in the cluster and never given to another machine.
    pub node_id: NodeId,
    /// If a living cluster knows this number as another node's, or has taken this node out, it
    /// joins as a new node with a number that the cluster gives.
    pub renumber: bool,
    /// Where everything that must survive lives.
    pub data_dir: PathBuf,
    /// Whether the node keeps a journal of events. The simulation does not, because a journal
    /// needs a thread and a real disk.
    pub keeps_journal: bool,
    /// `host:port` of the AWS API.
    pub listen: String,
    /// `host:port` of peers and administration (gRPC).
    pub peer_listen: String,
    /// `host:port` of health, metrics and status (HTTP).
    pub admin_listen: String,
    /// The host by which other nodes and tools reach this one.
    pub advertise: String,
    /// `host:port` of peer listeners where a cluster may be found.
    pub seeds: Vec<String>,
    /// How many nodes with empty directories found a cluster together, this one among them. Without
    /// it the node founds none: it joins the one that its seeds belong to.
    pub bootstrap_expect: Option<usize>,
    /// The failure zone, or empty.
    pub zone: String,
    /// The Kubernetes node whose zone the binary puts into `zone` before the node runs.
    pub zone_from_kubernetes_node: Option<String>,
    /// How queues are divided.
    pub partitions: Partitions,
    /// What a node has is placed elsewhere once it was not heard of for so long.
    pub replace_after: Duration,
    /// The replicas of a group without messages are closed after so long. Receives that find
    /// nothing do not count as use.
    pub park_after: Duration,
    /// Raft's times.
    pub timing: Timing,
    /// The log's sizes.
    pub wal: WalOptions,
    /// How payloads of a long backlog go into files.
    pub blobs: BlobOptions,
    /// A group's log may grow by this much before its state is written to a checkpoint.
    pub checkpoint_bytes: u64,
    /// How whole states of groups travel to other nodes.
    pub snapshots: SnapshotOptions,
    /// How full it may become.
    pub marks: Marks,
    /// Bounds on what clients may occupy.
    pub limits: Limits,
    /// What stands between clients and the AWS API.
    pub http: HttpOptions,
    /// How nodes and operators prove who they are.
    pub peer_security: PeerSecurity,
}

/// How nodes and operators prove who they are. The binary makes the node's network of this.
#[derive(Clone, Debug, Default)]
pub struct PeerSecurity {
    /// The directory of the node's certificates, if it has any.
    pub tls_dir: Option<PathBuf>,
    /// Whether the node also talks to those without certificates.
    pub insecure: bool,
    /// Whether metrics are shown to those without certificates.
    pub open_metrics: bool,
}

/// How clients reach the AWS API, and from where.
#[derive(Clone, Debug, Default)]
pub struct HttpOptions {
    /// What addresses in answers begin with; if not given, each client gets what it used itself.
    pub public_url: Option<Endpoint>,
    /// Whether a proxy stands before the node, whose word on what the client used is to be
    /// believed.
    pub trusts_forwarded: bool,
    /// Whose pages may read answers.
    pub origins: Origins,
    /// How clients connect over TLS.
    pub tls: ApiTls,
}

/// TLS for clients of the AWS API. They show no certificates.
#[derive(Clone, Debug, Default)]
pub struct ApiTls {
    /// The directory of the node's certificate for clients, if it was given one.
    pub dir: Option<PathBuf>,
    /// Whether plain HTTP is rejected.
    pub required: bool,
    /// What the binary made of the directory, or else by itself. Nodes without it, as in
    /// simulations, speak plain HTTP only.
    pub server: Option<Arc<ServerTls>>,
}

impl ApiTls {
    /// When the certificate in the directory expires. Nobody relies on one that the node has made.
    pub fn given_expiry(&self) -> Option<Millis> {
        self.dir.as_ref().and(self.server.as_ref())?.expiry()
    }
}

/// Origins of pages in browsers, such as `https://app.example.com`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origins {
    /// Every page, as on AWS.
    #[default]
    All,
    /// The pages of these.
    These(Vec<String>),
}

impl From<Vec<String>> for Origins {
    /// `*` stands for all.
    fn from(origins: Vec<String>) -> Origins {
        if origins.iter().any(|origin| origin == "*") {
            return Origins::All;
        }
        // An empty text is how a variable says that there are none.
        Origins::These(origins.into_iter().filter(|origin| !origin.is_empty()).collect())
    }
}

/// How queues are divided into partitions.
#[derive(Clone, Copy, Debug)]
pub struct Partitions {
    /// Replicas of each.
    pub replicas: u32,
    /// How many a new standard queue begins with.
    pub standard: u32,
    /// How many a standard queue may have in the end; if not given, twice as many as there are
    /// nodes.
    pub max: Option<u32>,
    /// How many a new FIFO queue of high throughput has, for good; if not given, as many as there
    /// are nodes.
    pub fifo: Option<u32>,
    /// When a standard queue is to grow.
    pub saturation: Saturation,
}

impl Default for Partitions {
    fn default() -> Partitions {
        Partitions {
            replicas: 3,
            standard: 1,
            max: None,
            fifo: None,
            saturation: Saturation::default(),
        }
    }
}

/// When a partition has too much to do.
#[derive(Clone, Copy, Debug)]
pub struct Saturation {
    /// So many of a hundred batches could not hold all the commands that waited,
    pub percent: u32,
    /// each second for so long.
    pub span: Duration,
    /// A queue that has grown does not grow again before this time.
    pub rest: Duration,
}

impl Default for Saturation {
    fn default() -> Saturation {
        Saturation {
            percent: 80,
            span: Duration::from_secs(10),
            rest: Duration::from_secs(60),
        }
    }
}

/// What [`Config::replace_after`] is unless something else is asked for: longer than a machine
/// takes to start again.
pub const REPLACE_AFTER: Duration = Duration::from_secs(600);
/// What [`Config::park_after`] is unless something else is asked for: longer than what one client
/// does with a queue pauses, short enough that thousands of queues that were used once cost little.
pub const PARK_AFTER: Duration = Duration::from_secs(30);
/// What [`Config::checkpoint_bytes`] is unless something else is asked for.
pub const CHECKPOINT_BYTES: u64 = 256 << 20;

/// Bounds on what clients may occupy. Beyond them a request gets the service's throttling error.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Open client connections; the next one waits in the listener's backlog.
    pub connections: usize,
    /// Requests being worked on, waiting polls not counted.
    pub requests: usize,
    /// Receives that wait for a message.
    pub polls: usize,
    /// Bytes of a request body. The largest batch is 1 MiB of content, which escapes may triple.
    pub body_bytes: usize,
    /// Bytes of a body that puts records to a stream: 10 MiB in Base64, with room for escapes.
    pub records_body_bytes: usize,
    /// Bytes of all request bodies that are being read or worked on, and of all replies that are
    /// not written yet. A node with little memory allows less.
    pub bodies_bytes: usize,
    /// How long a request may look for a leader before it is answered with an error. Less if others
    /// looked for it in vain before.
    pub timeout: Duration,
    /// Queues that have metrics of their own.
    pub queues_in_metrics: usize,
    /// What each account may have. Beyond these, a call gets the service's error for the limit.
    pub quotas: Quotas,
}

/// File descriptors that clients' connections leave to the node itself: log, checkpoints, peers.
const DESCRIPTORS_RESERVED: usize = 512;

impl Limits {
    /// Takes back connections for which the operating system would give no descriptor.
    pub fn fit_descriptors(&mut self, descriptors: usize) {
        let left = descriptors
            .saturating_sub(DESCRIPTORS_RESERVED)
            .max(descriptors / 2);
        if left < self.connections {
            tracing::info!(
                connections = left,
                descriptors,
                "the open file limit allows fewer connections than --max-connections; raise it \
                 with ulimit -Hn or systemd's LimitNOFILE"
            );
            self.connections = left;
        }
    }
}

impl Default for Limits {
    fn default() -> Limits {
        Limits {
            connections: 20_000,
            requests: 8_192,
            polls: 50_000,
            body_bytes: 6 << 20,
            records_body_bytes: 16 << 20,
            bodies_bytes: 512 << 20,
            timeout: Duration::from_secs(10),
            queues_in_metrics: 1_000,
            quotas: Quotas::default(),
        }
    }
}
