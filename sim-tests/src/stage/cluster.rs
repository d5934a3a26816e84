//! The simulated cluster and its node configuration. The limits are small enough for a short run to
//! reach them.

use std::sync::Arc;
use std::time::Duration;

use node::ServicesConfig;
use node_core::access::{AccessConfig, AccessMode};
use node_core::admission::WatermarkConfig;
use node_core::config::{
    ClientLimits, HttpOptions, NodeConfig, PartitionConfig, PeerSecurity, REPLACE_AFTER,
    SaturationThresholds,
};
use node_object_store::{ObjectStore, PrefixConfig, StoreConfig, TierConfig};
use node_s3::S3Config;
use node_sns::config::{SignatureConfig, SnsConfig};
use raft::group::RaftTiming;
use raft::groups::ScrubOptions;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::BlobOptions;
use raft::types::NodeId;
use raft::wal::WalOptions;

use crate::world::MemoryBucket;
use crate::world::names::{self, ADMIN_PORT, API_PORT, PEER_PORT};

/// What does not change while a run lasts.
#[derive(Clone, Debug)]
pub struct SimCluster {
    /// What nodes draw from.
    pub seed: u64,
    /// Nodes.
    pub nodes: u64,
    /// The one node whose data faults may destroy.
    pub victim: u64,
    /// How long a message between two hosts takes at most, if no fault delays it.
    pub latency_max: Duration,
    /// Checkpoints are written after so much log.
    pub checkpoint_bytes: u64,
    /// Bytes of a segment of the log.
    pub segment_bytes: u64,
    /// Partitions of standard queues.
    pub partitions: u32,
    /// How many they may grow to.
    pub partitions_max: u32,
    /// Partitions of FIFO queues of high throughput.
    pub fifo_partitions: u32,
    /// After how long groups are parked that nobody uses.
    pub park_after: Duration,
    /// Whether services publish metrics to CloudWatch.
    pub service_metrics: bool,
    /// Whether nodes have a master key.
    pub encryption: bool,
    /// The object store.
    pub store: Arc<dyn ObjectStore>,
    /// The bucket of tiered storage, if the run has one.
    pub bucket: Option<Arc<MemoryBucket>>,
}

/// Segments of the log that may be in use.
pub(crate) const LIVE_SEGMENTS: usize = 8;
/// Where a node has its data.
pub(super) const DATA: &str = "/data";
/// So small that even a short backlog leaves memory, and its files come and go.
const BLOBS: BlobOptions =
    BlobOptions { bytes_min: 1_024, chunk_span: 8, file_bytes: 4_096, front: 2 };

/// Clients find some damage first, and the scrubber the rest.
const SCRUB: ScrubOptions =
    ScrubOptions { bytes_per_second: 1 << 20, pause: Duration::from_secs(10) };

/// So small and slow that a state takes many chunks, which nodes and links fail between.
const SNAPSHOTS: SnapshotOptions =
    SnapshotOptions { bytes_per_second: 64 << 10, chunk_bytes: 2 << 10, part_bytes: 6 << 10 };

/// Whatever a partition has to do is too much: queues grow as far as the scenario lets them.
const SATURATION: SaturationThresholds = SaturationThresholds {
    percent: 0,
    span: Duration::from_secs(2),
    cooldown: Duration::from_secs(4),
};

impl SimCluster {
    /// The configuration of a node's services.
    pub(super) fn services(&self) -> ServicesConfig {
        let sns = SnsConfig {
            private_endpoints: true,
            signatures: SignatureConfig {
                unsigned_for_queues: false,
                cryptography: Some(Arc::new(crate::world::ChecksumSigner::default())),
            },
            ..SnsConfig::default()
        };
        ServicesConfig {
            sns,
            s3: S3Config {
                store: StoreConfig::Custom(self.store.clone()),
                tier: self.bucket.clone().map(tier),
                ..S3Config::default()
            },
            scaling: ServicesConfig::default().scaling.or_processes(),
            ..ServicesConfig::default()
        }
    }

    /// The configuration of a node.
    pub(super) fn config(&self, id: u64) -> NodeConfig {
        NodeConfig {
            access: AccessConfig { mode: AccessMode::Off, ..AccessConfig::default() },
            node_id: NodeId(id),
            renumber: false,
            data_dir: DATA.into(),
            master_keys: None,
            listen: format!("0.0.0.0:{API_PORT}"),
            peer_listen: format!("0.0.0.0:{PEER_PORT}"),
            admin_listen: format!("0.0.0.0:{ADMIN_PORT}"),
            advertise: names::node(id),
            seeds: (1..=self.nodes).map(|n| format!("{}:{PEER_PORT}", names::node(n))).collect(),
            bootstrap_expect: Some(usize::try_from(self.nodes).unwrap_or(usize::MAX)),
            zone: String::new(),
            zone_from_kubernetes_node: None,
            partitions: PartitionConfig {
                replicas: 3,
                standard: self.partitions,
                max: Some(self.partitions_max),
                fifo: Some(self.fifo_partitions),
                saturation: SATURATION,
            },
            replace_after: REPLACE_AFTER,
            await_restore: false,
            keeps_journal: false,
            park_after: self.park_after,
            timing: RaftTiming::default(),
            wal: WalOptions {
                segment_bytes: self.segment_bytes,
                live_segments_budget: LIVE_SEGMENTS,
                group_cache_bytes: 64 << 10,
                node_cache_bytes: 256 << 10,
                ..WalOptions::default()
            },
            blobs: BLOBS,
            snapshots: SNAPSHOTS,
            scrub: SCRUB,
            checkpoint_bytes: self.checkpoint_bytes,
            marks: WatermarkConfig::default(),
            limits: ClientLimits {
                service_metrics: self.service_metrics,
                ..ClientLimits::default()
            },
            http: HttpOptions::default(),
            peer_security: PeerSecurity::default(),
        }
    }
}

/// An object has about three tiny blocks, and the cache holds two objects.
fn tier(bucket: Arc<MemoryBucket>) -> TierConfig {
    TierConfig {
        prefix: PrefixConfig {
            store: StoreConfig::Custom(bucket),
            bucket: "tier".to_owned(),
            prefix: String::new(),
        },
        local_retention: Duration::from_secs(24 * 60 * 60),
        object_bytes: 6 << 10,
        cache_bytes: 2 << 20,
        delete_after: Duration::from_secs(2),
    }
}
