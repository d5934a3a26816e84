//! The transport between nodes. [`Peers`] knows each node's address, and keeps links to it.
//!
//! All groups share these links, so the number of connections does not grow with the groups. Each
//! link is a direct stream (`direct`) that carries batched calls one way, and their replies back. A
//! node has up to three links to each peer, so that large calls do not delay small ones:
//! - The *bulk* link carries entries and commands. It also carries cancels, which must not overtake
//!   their commands.
//! - The *control* link carries heartbeats, votes and queries.
//! - The *services* link carries calls between services.
//!
//! Snapshots use gRPC. Every call on a link has a deadline. The transport does not interpret
//! commands, and never retries. [`server`] is the receiving side.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use parking_lot::{Mutex, RwLock};

use crate::env::Env;
use crate::feature_level::FeatureLevel;
use crate::types::NodeId;

mod address_book;
mod channel;
mod direct;
mod feature_level;
mod link;
pub mod server;
pub mod snapshot;
mod throttle;

/// The generated messages of `peer.proto`.
#[allow(clippy::all, unreachable_pub)]
pub mod pb {
    tonic::include_proto!("millrace.peer.v1");
}

use address_book::PeerAddresses;
pub use channel::connect;
use link::LinkEnds;
pub use link::{PeerCallError, PeerLink, UnansweredCalls};
pub use throttle::ByteThrottle;

/// The size limit on a message between peers. It leaves a wide margin for a batch of commands or a
/// snapshot chunk.
pub(crate) const MESSAGE_BYTES_MAX: usize = 64 << 20;

/// How long a connection attempt may take.
pub(crate) const CONNECT_TIMEOUT: Duration = Duration::from_millis(1000);

/// The other nodes of the cluster: where they are, and a link to each.
pub struct Peers {
    env: Env,
    node_id: NodeId,
    /// The feature level that peers must support: the cluster's, as far as this node knows.
    required: Arc<AtomicU32>,
    state: RwLock<PeersState>,
}

#[derive(Default)]
struct PeersState {
    cluster: String,
    own_address: String,
    /// The links share these entries, so they see a new address when they reconnect.
    addresses: BTreeMap<NodeId, Arc<Mutex<PeerAddresses>>>,
    links: BTreeMap<(NodeId, Lane), Arc<PeerLink>>,
}

/// The kind of traffic on a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Lane {
    /// Entries and commands.
    Bulk,
    /// Small calls that must not wait behind large ones.
    Control,
    /// Calls between services.
    Services,
}

impl pb::frame::Body {
    /// Whether the call may wait for long, and so must be cancelled when its caller leaves.
    fn is_cancellable(&self) -> bool {
        matches!(self, Self::Command(pb::Command { receive: true, .. }) | Self::ServiceCall(_))
    }
}

impl Peers {
    /// Starts without any peers.
    pub fn new(env: Env, node_id: NodeId) -> Arc<Peers> {
        Arc::new(Peers {
            env,
            node_id,
            required: Arc::new(AtomicU32::new(FeatureLevel::FIRST.0)),
            state: RwLock::default(),
        })
    }

    /// This node's id.
    pub fn node_id(&self) -> NodeId {
        self.node_id
    }

    /// The cluster's id; empty before this node belongs to one.
    pub fn cluster(&self) -> String {
        self.state.read().cluster.clone()
    }

    /// Sets this node's cluster id. Streams of other clusters are rejected.
    pub fn set_cluster(&self, cluster: &str) {
        self.state.write().cluster = cluster.to_owned();
    }

    /// The level that peers must know.
    fn required_level(&self) -> FeatureLevel {
        FeatureLevel(self.required.load(Ordering::Relaxed))
    }

    /// Sets the cluster's level. No new streams are opened with nodes below it.
    pub fn require_level(&self, level: FeatureLevel) {
        self.required.fetch_max(level.0, Ordering::Relaxed);
    }

    /// Sets the address that this node announces to its peers.
    pub fn set_own_address(&self, address: &str) {
        self.state.write().own_address = address.to_owned();
    }

    /// Sets a node's address from the catalog. A changed address takes effect at the next
    /// connection.
    pub fn set_address(&self, node: NodeId, address: &str) {
        self.addresses(node).lock().record(address);
    }

    /// Sets the address that a node has just announced. It takes precedence.
    pub fn set_announced_address(&self, node: NodeId, address: &str) {
        self.addresses(node).lock().announce(address);
    }

    fn addresses(&self, node: NodeId) -> Arc<Mutex<PeerAddresses>> {
        self.state.write().addresses.entry(node).or_default().clone()
    }

    /// A node's address, if known.
    pub fn address(&self, node: NodeId) -> Option<String> {
        let known = self.state.read().addresses.get(&node).cloned()?;
        known.lock().current().map(str::to_owned)
    }

    /// A node's address in the catalog, if known, ignoring what it announced.
    pub(crate) fn recorded_address(&self, node: NodeId) -> Option<String> {
        let state = self.state.read();
        if node == self.node_id {
            return Some(state.own_address.clone()).filter(|address| !address.is_empty());
        }
        state.addresses.get(&node)?.lock().recorded()
    }

    /// The nodes whose addresses are known, without this one.
    pub fn known(&self) -> Vec<NodeId> {
        let state = self.state.read();
        state.addresses.keys().copied().filter(|n| *n != self.node_id).collect()
    }

    /// Returns the link to a node for entries and commands, or `None` if its address is unknown.
    /// The link connects in the background.
    pub fn link(&self, node: NodeId) -> Option<Arc<PeerLink>> {
        self.lane(node, Lane::Bulk)
    }

    /// The link to a node for small calls that must not wait behind large ones. Calls of one link
    /// may overtake those of the other.
    pub fn control(&self, node: NodeId) -> Option<Arc<PeerLink>> {
        self.lane(node, Lane::Control)
    }

    /// The link to a node for calls between services.
    pub fn services(&self, node: NodeId) -> Option<Arc<PeerLink>> {
        self.lane(node, Lane::Services)
    }

    fn lane(&self, node: NodeId, lane: Lane) -> Option<Arc<PeerLink>> {
        if let Some(link) = self.state.read().links.get(&(node, lane)) {
            return Some(link.clone());
        }
        let mut state = self.state.write();
        let PeersState { cluster, own_address, addresses, links } = &mut *state;
        let address = addresses.get(&node)?;
        let required = self.required.clone();
        let start = || {
            let ends = LinkEnds {
                node_id: self.node_id,
                cluster: cluster.clone(),
                address: own_address.clone(),
                node,
                required,
            };
            PeerLink::start(self.env.clone(), ends, address.clone())
        };
        Some(links.entry((node, lane)).or_insert_with(start).clone())
    }

    /// A number that rises with each entry or command that is sent to a node.
    pub(crate) fn bulk_calls(&self, node: NodeId) -> u64 {
        self.state.read().links.get(&(node, Lane::Bulk)).map_or(0, |link| link.calls())
    }

    /// Whether the bulk or the control link to a node is up. This node itself always counts as
    /// connected.
    pub fn is_connected(&self, node: NodeId) -> bool {
        let state = self.state.read();
        let mut links = state.links.range((node, Lane::Bulk)..=(node, Lane::Control));
        node == self.node_id || links.any(|(_, link)| link.is_connected())
    }

    /// Returns for each node that has a link whether all its links are up, and how many calls got
    /// no reply.
    pub fn links(&self) -> BTreeMap<NodeId, (bool, UnansweredCalls)> {
        let mut nodes = BTreeMap::new();
        for ((node, _), link) in &self.state.read().links {
            let (is_connected, unanswered) =
                nodes.entry(*node).or_insert((true, UnansweredCalls::default()));
            *is_connected &= link.is_connected();
            unanswered.add(link.unanswered());
        }
        nodes
    }

    /// The environment, whose network also serves the gRPC connections for snapshots and
    /// handshakes.
    pub fn env(&self) -> &Env {
        &self.env
    }
}
