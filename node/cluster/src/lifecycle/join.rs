//! Joins a starting node to its cluster and opens its catalog.

use std::sync::Arc;
use std::time::Duration;

use node_core::access::Access;
use node_core::keys::KmsHandle;
use node_core::meters::Meters;
use node_core::routing::catalog::{self, CatalogView};
use node_core::routing::internal_client::InternalClient;
use node_core::sealing::Sealer;
use node_core::service::{Addresses, Backend, Services};
use raft::group::OpenError;
use raft::groups::{InitialMembers, Origin};
use raft::machine::MachineKind;
use raft::types::{GroupId, NodeId};

use super::core::Core;
use crate::cluster::{bootstrap, readiness};

/// Pause between attempts to fetch lost state from other nodes.
const STATE_PAUSE: Duration = Duration::from_millis(250);

/// A node that belongs to a cluster.
pub(super) struct Member {
    pub(super) core: Core,
    pub(super) catalog: Arc<CatalogView>,
    pub(super) internal: InternalClient,
    pub(super) services: Arc<Services>,
}

impl Core {
    /// Bootstraps a cluster, joins one, or resumes the node's existing membership.
    ///
    /// # Errors
    /// If the cluster rejects the node, or the catalog's files cannot be read.
    pub(super) async fn join(&self) -> anyhow::Result<Member> {
        let waits = self.readiness.waits();
        bootstrap::belong(&self.env, &self.config, &self.identity, &self.me, &self.peers, waits)
            .await?;
        let catalog = self.open_catalog().await?;
        catalog.read(|c| self.hold.update(c));
        self.router.set_catalog(catalog.clone());
        let internal = InternalClient { catalog: catalog.clone(), router: self.router.clone() };
        *self.peer_handler.internal.write() = Some(internal.clone());
        let kms = KmsHandle::default();
        let backend = Backend {
            destinations: Default::default(),
            journal: self.live.journal.clone(),
            env: self.env.clone(),
            access: Arc::new(Access::new(
                &self.config.access,
                &self.env,
                self.live.journal.clone(),
            )),
            catalog: catalog.clone(),
            router: self.router.clone(),
            groups: self.groups.clone(),
            polls: self.polls.clone(),
            sealer: Arc::new(Sealer::new(kms.clone(), catalog.clone())),
            kms,
            meters: match self.config.limits.service_metrics {
                true => Meters::enabled(),
                false => Meters::default(),
            },
            limits: self.config.limits,
            addresses: Addresses::new(&self.config),
            partitions: self.config.partitions,
        };
        Ok(Member {
            core: self.clone(),
            catalog,
            internal,
            services: Services::start(self.registry.clone(), backend),
        })
    }

    /// Opens the catalog. A node that lost its state fetches it from any reachable peer. It finds
    /// peers through its seeds, because their addresses were in the lost catalog.
    async fn open_catalog(&self) -> anyhow::Result<Arc<CatalogView>> {
        let (groups, peers) = (&self.groups, &self.peers);
        let (founders, noted) = self.note_addresses();
        let begun = self.leave_older_epoch(noted).await?;
        let mut retries = groups.retries();
        loop {
            retries.mark_unchanged();
            let origin = match founders.first() {
                _ if noted > 0 => Origin::Joins,
                Some(first) => Origin::Bootstrap(InitialMembers {
                    members: founders.iter().copied().collect(),
                    first: *first == peers.me(),
                }),
                // A node id belongs to one data directory forever, so this id never had a replica.
                None => Origin::Learns,
            };
            let enters = catalog::enters(begun);
            // Every node of the cluster has a replica of the catalog.
            let known = peers.known();
            let opened =
                groups.open(GroupId::CATALOG, MachineKind::Catalog, &known, enters, origin);
            match opened.await {
                Ok(group) => return Ok(CatalogView::new(group, peers.clone())),
                Err(error @ OpenError::NoState(_)) => {
                    let waits = self.readiness.waits();
                    let damage = groups.quarantine_of(GroupId::CATALOG);
                    let why = damage.map_or_else(|| error.to_string(), |it| it.broken.reason);
                    waits.wait(format!("waiting for a snapshot of the catalog: {why}"));
                    let seeds = &self.config.seeds;
                    readiness::find_members(&self.env, seeds, &self.me, peers, None).await?;
                    tokio::time::sleep(STATE_PAUSE).await;
                }
                Err(error @ OpenError::Quarantined(_)) => {
                    tracing::error!(%error, "this node cannot serve clients until its replica of the catalog is retried");
                    let waits = self.readiness.waits();
                    waits.wait(format!("{error}; see `millrace cluster retry catalog`"));
                    retries.changed().await?;
                }
                Err(error) => return Err(error.into()),
            }
        }
    }

    /// Loads the addresses of bootstrap members and saved peers. Returns the bootstrap members and
    /// the recorded catalog epoch.
    fn note_addresses(&self) -> (Vec<NodeId>, u64) {
        let identity = self.identity.lock();
        let founders = identity.founders();
        let addresses = founders.iter().map(|node| (node.node_id, &node.peer_address));
        let known = identity.acquaintances();
        let known = known.iter().map(|node| (node.node_id, &node.peer_address));
        for (node, address) in addresses.chain(known) {
            if NodeId(node) != self.peers.me() {
                self.peers.set_address(NodeId(node), address);
            }
        }
        let founders = founders.iter().map(|node| NodeId(node.node_id)).collect();
        (founders, identity.catalog_epoch())
    }

    /// Discards a replica from an epoch before `noted`. Returns the epoch to start in.
    async fn leave_older_epoch(&self, noted: u64) -> anyhow::Result<u64> {
        let had = self.groups.log_on_disk(GroupId::CATALOG).await?;
        if had.is_some_and(|had| had.epoch() < noted) {
            tracing::warn!(
                epoch = noted,
                "removing this node's replica of an earlier catalog epoch"
            );
            self.groups.leave(GroupId::CATALOG).await?;
        }
        // A recovery may have been interrupted after it wrote the log.
        Ok(had.map_or(noted, |had| had.epoch().max(noted)))
    }
}
