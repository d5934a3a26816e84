//! The parts of a node that exist before it joins a cluster.

use std::path::Path;
use std::sync::Arc;

use anyhow::Context;
use node_core::admission::{AccountLimiter, Admission, LatestMeasurements};
use node_core::clock::AgreedClock;
use node_core::config::{NodeConfig, fit_disk};
use node_core::edge::http::HttpPort;
use node_core::journal::Journal;
use node_core::routing::local::LocalExecutor;
use node_core::routing::long_polls::LongPolls;
use node_core::routing::router::Router;
use node_core::service::ServiceRegistry;
use parking_lot::{Mutex, RwLock};
use raft::command::catalog::NodeRecord;
use raft::env::{Acceptor, Env, Listener, PortBudget};
use raft::feature_level::FeatureLevel;
use raft::groups::{Groups, GroupsOptions};
use raft::peers::Peers;
use raft::store::{CheckpointError, CheckpointStore, FileStore, FileStoreOptions};

use crate::admin::scrape::LiveMetrics;
use crate::cluster::feature_levels;
use crate::cluster::identity::NodeIdentity;
use crate::cluster::peer_handler::PeerHandler;
use crate::cluster::readiness::Readiness;
use crate::placement::hold::RestoreHold;
use crate::placement::planner::PlannerStatus;
use crate::placement::stalls::StallTracker;

/// The parts of a node. Clones share them.
#[derive(Clone)]
pub(super) struct NodeParts {
    pub(super) config: NodeConfig,
    pub(super) registry: Arc<dyn ServiceRegistry>,
    pub(super) env: Env,
    /// This node, as others know it.
    pub(super) this_node: NodeRecord,
    pub(super) identity: Arc<Mutex<NodeIdentity>>,
    pub(super) clock: Arc<AgreedClock>,
    pub(super) hold: RestoreHold,
    pub(super) peers: Arc<Peers>,
    pub(super) groups: Arc<Groups>,
    pub(super) polls: Arc<LongPolls>,
    pub(super) admission: Arc<Admission>,
    pub(super) watched: LatestMeasurements,
    pub(super) router: Arc<Router>,
    pub(super) stalls: Arc<StallTracker>,
    pub(super) planner_status: Arc<PlannerStatus>,
    pub(super) peer_handler: Arc<PeerHandler>,
    pub(super) readiness: Readiness,
    pub(super) live: Arc<LiveMetrics>,
}

/// The node's open ports.
pub(super) struct NodePorts {
    pub(super) api: HttpPort,
    pub(super) peers: Box<dyn Listener>,
    pub(super) admin: Box<dyn Listener>,
}

impl NodeParts {
    /// Opens the data directory.
    ///
    /// # Errors
    /// If another process uses the directory, or what is in it cannot be read.
    pub(super) fn open(
        mut config: NodeConfig,
        registry: Arc<dyn ServiceRegistry>,
        mut env: Env,
        journal: &Journal,
    ) -> anyhow::Result<NodeParts> {
        let mut identity = NodeIdentity::open(&env, &config.data_dir, config.node_id)?;
        config.node_id = identity.node();
        let clock = AgreedClock::new(env.clock.clone(), config.node_id);
        env.clock = clock.clone();
        let log = config.data_dir.join("wal");
        identity.claim_log(&log)?;
        let this_node = record(&config, &identity, env.level);
        fit_disk(&mut config, &env);
        let identity = Arc::new(Mutex::new(identity));
        let peers = Peers::new(env.clone(), config.node_id);
        peers.require_level(identity.lock().level());
        peers.set_own_address(&this_node.peer_address);
        let groups = open_groups(&config, &env, &peers)?;
        identity.lock().repair_copies(&log)?;
        if let Some(keys) = &config.master_keys {
            identity.lock().rotate_master_key(keys)?;
        }
        let polls = LongPolls::new(config.limits.polls);
        let admission = Admission::new();
        let accounts = account_limiter(&config, &env, &groups);
        let local = LocalExecutor::new(
            groups.clone(),
            peers.clone(),
            polls.clone(),
            admission.clone(),
            accounts.clone(),
            registry.kind_handlers(),
        );
        let router = Router::new(groups.clone(), peers.clone(), local.clone(), &config.limits);
        let stalls = Arc::new(StallTracker::default());
        let peer_handler = Arc::new(PeerHandler {
            this_node: this_node.clone(),
            identity: identity.clone(),
            groups: groups.clone(),
            local,
            clock: clock.clone(),
            admission: admission.clone(),
            accounts,
            stalls: stalls.clone(),
            internal: RwLock::new(None),
        });
        Ok(NodeParts {
            hold: RestoreHold::new(config.await_restore, clock.clone()),
            config,
            registry,
            env,
            this_node,
            identity,
            clock,
            peers,
            groups,
            polls,
            admission,
            watched: LatestMeasurements::default(),
            router,
            stalls,
            planner_status: Arc::default(),
            peer_handler,
            readiness: Readiness::default(),
            live: Arc::new(LiveMetrics::new(journal.clone())),
        })
    }

    /// Opens the node's ports.
    ///
    /// # Errors
    /// If one of them is in use, or may not be opened.
    pub(super) async fn bind(&self) -> anyhow::Result<NodePorts> {
        let config = &self.config;
        let bind = async |address: &str| {
            let listener = self.env.net.bind(address).await;
            listener.with_context(|| format!("cannot listen on {address}"))
        };
        let budget =
            PortBudget::new(config.limits.connections, config.marks.memory_limit(&self.env));
        let api = Acceptor::new(bind(&config.listen).await?, budget);
        let ports = NodePorts {
            api: HttpPort::new(api, config.http.tls.server.clone()),
            peers: bind(&config.peer_listen).await?,
            admin: bind(&config.admin_listen).await?,
        };
        tracing::info!(node = %config.node_id, api = config.listen, peers = config.peer_listen,
            admin = config.admin_listen, data = %config.data_dir.display(), "listening");
        Ok(ports)
    }
}

fn account_limiter(config: &NodeConfig, env: &Env, groups: &Arc<Groups>) -> Arc<AccountLimiter> {
    let (limits, memory) = (&config.limits, config.marks.memory_limit(env));
    AccountLimiter::new(groups.clone(), limits.accounts, limits.requests, limits.polls, memory)
}

fn open_groups(config: &NodeConfig, env: &Env, peers: &Arc<Peers>) -> anyhow::Result<Arc<Groups>> {
    let options = GroupsOptions {
        timing: config.timing,
        checkpoint_bytes: config.checkpoint_bytes,
        wal: config.wal.clone(),
        blobs: config.blobs,
        snapshots: config.snapshots,
    };
    let store = || open_store(&config.data_dir, env);
    Ok(Groups::start(env.clone(), &config.data_dir, store, peers.clone(), options)?)
}

/// Opens the checkpoints in a data directory.
pub fn open_store(data_dir: &Path, env: &Env) -> Result<Arc<dyn CheckpointStore>, CheckpointError> {
    let directory = data_dir.join("checkpoints");
    let options = FileStoreOptions::default();
    let store = FileStore::open(env.disk.clone(), env.random.clone(), &directory, options)?;
    Ok(Arc::new(store.with_cipher(env.cipher.clone())))
}

fn record(config: &NodeConfig, identity: &NodeIdentity, level: FeatureLevel) -> NodeRecord {
    let at = |address: &str| {
        let port = address.rsplit(':').next().unwrap_or_default();
        format!("{}:{port}", config.advertise)
    };
    NodeRecord {
        node_id: config.node_id.0,
        incarnation: identity.incarnation().to_owned().into_bytes().into(),
        peer_address: at(&config.peer_listen),
        api_address: at(&config.listen),
        admin_address: at(&config.admin_listen),
        zone: config.zone.clone(),
        version: feature_levels::own_version(level),
    }
}
