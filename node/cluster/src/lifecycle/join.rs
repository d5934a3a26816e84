//! Joins a starting node to its cluster and opens its catalog.

use std::sync::Arc;
use std::time::Duration;

use node_core::access::AccessControl;
use node_core::keys::KeyServiceHandle;
use node_core::meters::Meters;
use node_core::routing::catalog::{self, CatalogView};
use node_core::routing::internal_client::InternalClient;
use node_core::sealing::Sealer;
use node_core::service::{Backend, PublicAddresses, RunningServices};
use raft::group::OpenError;
use raft::groups::{InitialMembers, ReplicaOrigin};
use raft::machine::MachineKind;
use raft::types::{GroupId, NodeId};

use super::core::NodeParts;
use crate::cluster::{bootstrap, readiness};

/// Pause between attempts to fetch lost state from other nodes.
const STATE_PAUSE: Duration = Duration::from_millis(250);

/// A node that belongs to a cluster.
pub(super) struct JoinedNode {
    pub(super) core: NodeParts,
    pub(super) catalog: Arc<CatalogView>,
    pub(super) internal: InternalClient,
    pub(super) services: Arc<RunningServices>,
}

impl NodeParts {
    /// Bootstraps a cluster, joins one, or resumes the node's existing membership.
    ///
    /// # Errors
    /// If the cluster rejects the node, or the catalog's files cannot be read.
    pub(super) async fn join(&self) -> anyhow::Result<JoinedNode> {
        let waits = self.readiness.blockers();
        bootstrap::join_or_bootstrap(
            &self.env,
            &self.config,
            &self.identity,
            &self.this_node,
            &self.peers,
            waits,
        )
        .await?;
        let catalog = self.open_catalog().await?;
        catalog.read(|c| self.hold.update(c));
        self.router.set_catalog(catalog.clone());
        let internal = InternalClient { catalog: catalog.clone(), router: self.router.clone() };
        *self.peer_handler.internal.write() = Some(internal.clone());
        let key_service = KeyServiceHandle::default();
        let backend = Backend {
            destinations: Default::default(),
            journal: self.live.journal.clone(),
            env: self.env.clone(),
            access: Arc::new(AccessControl::new(
                &self.config.access,
                &self.env,
                self.live.journal.clone(),
            )),
            catalog: catalog.clone(),
            router: self.router.clone(),
            groups: self.groups.clone(),
            polls: self.polls.clone(),
            sealer: Arc::new(Sealer::new(key_service.clone(), catalog.clone())),
            key_service,
            meters: if self.config.limits.service_metrics {
                Meters::enabled()
            } else {
                Meters::default()
            },
            limits: self.config.limits,
            addresses: PublicAddresses::new(&self.config),
            partitions: self.config.partitions,
        };
        Ok(JoinedNode {
            core: self.clone(),
            catalog,
            internal,
            services: RunningServices::start(self.registry.clone(), backend),
        })
    }

    /// Opens the catalog. A node that lost its state fetches it from any reachable peer. It finds
    /// peers through its seeds, because their addresses were in the lost catalog.
    async fn open_catalog(&self) -> anyhow::Result<Arc<CatalogView>> {
        let (groups, peers) = (&self.groups, &self.peers);
        let (bootstrap_members, saved_epoch) = self.record_addresses();
        let start_epoch = self.leave_older_epoch(saved_epoch).await?;
        let mut retries = groups.retries();
        loop {
            retries.mark_unchanged();
            let origin = match bootstrap_members.first() {
                _ if saved_epoch > 0 => ReplicaOrigin::Joins,
                Some(first) => ReplicaOrigin::Bootstrap(InitialMembers {
                    members: bootstrap_members.iter().copied().collect(),
                    first: *first == peers.node_id(),
                }),
                // A node id belongs to one data directory forever, so this id never had a replica.
                None => ReplicaOrigin::Learns,
            };
            let enters = catalog::epoch_prelude(start_epoch);
            // Every node of the cluster has a replica of the catalog.
            let known = peers.known();
            let opened =
                groups.open(GroupId::CATALOG, MachineKind::Catalog, &known, enters, origin);
            match opened.await {
                Ok(group) => return Ok(CatalogView::new(group, peers.clone())),
                Err(error @ OpenError::NoState(_)) => {
                    let waits = self.readiness.blockers();
                    let damage = groups.quarantine_of(GroupId::CATALOG);
                    let reason = damage.map_or_else(|| error.to_string(), |it| it.broken.reason);
                    waits.wait(format!("waiting for a snapshot of the catalog: {reason}"));
                    let seeds = &self.config.seeds;
                    readiness::find_members(&self.env, seeds, &self.this_node, peers, None).await?;
                    tokio::time::sleep(STATE_PAUSE).await;
                }
                Err(error @ OpenError::Quarantined(_)) => {
                    tracing::error!(%error, "this node cannot serve clients until its replica of the catalog is retried");
                    let waits = self.readiness.blockers();
                    waits.wait(format!("{error}; see `millrace cluster retry catalog`"));
                    retries.changed().await?;
                }
                Err(error) => return Err(error.into()),
            }
        }
    }

    /// Loads the addresses of bootstrap members and saved peers. Returns the bootstrap members and
    /// the recorded catalog epoch.
    fn record_addresses(&self) -> (Vec<NodeId>, u64) {
        let identity = self.identity.lock();
        let bootstrap_members = identity.bootstrap_members();
        let addresses = bootstrap_members.iter().map(|node| (node.node_id, &node.peer_address));
        let known = identity.known_peers();
        let known = known.iter().map(|node| (node.node_id, &node.peer_address));
        for (node, address) in addresses.chain(known) {
            if NodeId(node) != self.peers.node_id() {
                self.peers.set_address(NodeId(node), address);
            }
        }
        let bootstrap_members = bootstrap_members.iter().map(|node| NodeId(node.node_id)).collect();
        (bootstrap_members, identity.catalog_epoch())
    }

    /// Discards a replica from an epoch before `saved_epoch`. Returns the epoch to start in.
    async fn leave_older_epoch(&self, saved_epoch: u64) -> anyhow::Result<u64> {
        let had = self.groups.log_on_disk(GroupId::CATALOG).await?;
        if had.is_some_and(|had| had.epoch() < saved_epoch) {
            tracing::warn!(
                epoch = saved_epoch,
                "removing this node's replica of an earlier catalog epoch"
            );
            self.groups.leave(GroupId::CATALOG).await?;
        }
        // A recovery may have been interrupted after it wrote the log.
        Ok(had.map_or(saved_epoch, |had| had.epoch().max(saved_epoch)))
    }
}
