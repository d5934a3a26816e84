//! The handles through which a service reaches the rest of its node.
//!
//! The node builds one [`Backend`] at startup, and gives it to every service. Handlers get it with
//! their request, and workers keep a clone.

use std::any::Any;
use std::sync::Arc;

use node_journal::Journal;
use raft::env::Env;
use raft::groups::Groups;

use super::PublicAddresses;
use super::destinations::Destinations;
use crate::access::AccessControl;
use crate::config::{ClientLimits, PartitionConfig};
use crate::keys::KeyServiceHandle;
use crate::meters::{Gauges, Meters};
use crate::routing::catalog::CatalogView;
use crate::routing::internal_client::InternalClient;
use crate::routing::long_polls::LongPolls;
use crate::routing::router::Router;
use crate::sealing::Sealer;

/// Access to the cluster for handlers and workers.
#[derive(Clone)]
pub struct Backend {
    /// The clock, network, disk and randomness. The simulation replaces them.
    pub env: Env,
    /// This node's history of events.
    pub journal: Journal,
    /// Checks permissions.
    pub access: Arc<AccessControl>,
    /// Encrypts and decrypts bodies under KMS keys.
    pub sealer: Arc<Sealer>,
    /// This node's view of the catalog, which records the resources that exist.
    pub catalog: Arc<CatalogView>,
    /// Data keys from KMS.
    pub key_service: KeyServiceHandle,
    /// Hands messages to the resources of other services.
    pub destinations: Destinations,
    /// Sums the events behind per-resource metrics.
    pub meters: Meters,
    /// Routes commands to leaders.
    pub router: Arc<Router>,
    /// This node's replicas.
    pub groups: Arc<Groups>,
    /// The long polls that wait on this node.
    pub polls: Arc<LongPolls>,
    /// Bounds on what clients may use.
    pub limits: ClientLimits,
    /// How clients reach this node.
    pub addresses: PublicAddresses,
    /// How new resources are divided and replicated.
    pub partitions: PartitionConfig,
}

impl Backend {
    /// Calls [`Service::sample`](super::Service::sample) of all services.
    pub async fn sample(&self, gauges: &mut Gauges) {
        let Some(services) = self.destinations.services() else {
            return;
        };
        for service in &services.all {
            service.sample(self, gauges).await;
        }
    }

    /// Reads the state of another service on this node. `None` while the node starts or stops.
    pub fn with_service<S: Any, T>(&self, read: impl FnOnce(&S) -> T) -> Option<T> {
        let services = self.destinations.services()?;
        let mut all = services.all.iter();
        all.find_map(|service| (&**service as &dyn Any).downcast_ref()).map(read)
    }

    /// A client for commands that are not part of a request.
    pub fn internal(&self) -> InternalClient {
        InternalClient { catalog: self.catalog.clone(), router: self.router.clone() }
    }
}
