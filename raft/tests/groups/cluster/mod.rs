//! A fixture of three nodes that share one queue group, and the tests of catching up that use it.
//!
//! Each node has the real WAL, transport and Raft, but no catalog or services. The network and the
//! clock are simulated, so tests must start with time paused (`simulated.rs`). A test typically
//! calls `start`, `connect_all` and `open_led`, and then stops or disturbs a node.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use raft::env::{BoxFuture, ConnectionCaller, Env};
use raft::group::{Group, OpenError, RaftTiming};
use raft::groups::{Groups, GroupsOptions, InitialMembers, ReplicaOrigin};
use raft::machine::MachineKind;
use raft::peers::server::{PeerService, ReplicaService, serve};
use raft::peers::{Peers, pb};
use raft::store::CheckpointStore;
use raft::types::{GroupId, NodeId};
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::groups::node::{TIMEOUT, messages, options, send};
use crate::groups::quiet::make_lead;
use crate::groups::simulated;

mod catch_up;
mod followers;
mod parking;
mod replies;
mod slow_link;

pub(crate) const GROUP: GroupId = GroupId(5);
pub(crate) const NODES: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

/// Long election timeouts, so that the first leader stays leader while its followers restart.
const LONG_TIMEOUTS: RaftTiming = RaftTiming { heartbeat_ms: 100, election_timeout_ms: 4_000 };

pub(crate) struct TestNode {
    pub(crate) groups: Arc<Groups>,
    pub(crate) peers: Arc<Peers>,
    pub(crate) address: String,
    _serving: DropGuard,
}

/// The node's side of the transport. It serves Raft, parking and heartbeats, and stubs the rest.
struct Replicas(Arc<Groups>);

impl PeerService for Replicas {
    fn group(&self, group: GroupId) -> Arc<dyn ReplicaService> {
        self.0.service(group)
    }

    fn command(&self, _: GroupId, _: pb::Command) -> BoxFuture<'static, pb::CommandReply> {
        Box::pin(std::future::ready(pb::CommandReply::default()))
    }

    fn counts(&self, _: GroupId) -> pb::CountsReply {
        pb::CountsReply::default()
    }

    fn park(&self, group: GroupId, request: pb::Park) -> BoxFuture<'static, pb::ParkReply> {
        let groups = self.0.clone();
        Box::pin(async move { groups.answer_park(group, request).await })
    }

    fn node_heartbeat(&self, heartbeat: pb::NodeHeartbeat) -> pb::NodeHeartbeatReply {
        self.0.answer_heartbeat(heartbeat)
    }

    fn sizes(&self, _: pb::Sizes) -> pb::SizesReply {
        pb::SizesReply::default()
    }

    fn node_state(&self) -> pb::NodeStateReply {
        pb::NodeStateReply::default()
    }

    fn hello(
        &self,
        _: pb::HelloRequest,
        _: &ConnectionCaller,
    ) -> BoxFuture<'static, Result<pb::HelloReply, tonic::Status>> {
        Box::pin(std::future::ready(Ok(pb::HelloReply::default())))
    }
}

pub(crate) async fn start(id: NodeId, dir: &Path, store: Arc<dyn CheckpointStore>) -> TestNode {
    start_with(id, dir, store, options()).await
}

pub(crate) async fn start_with(
    id: NodeId,
    dir: &Path,
    store: Arc<dyn CheckpointStore>,
    options: GroupsOptions,
) -> TestNode {
    start_in(simulated::env(), id, dir, store, options).await
}

pub(crate) async fn start_in(
    env: Env,
    id: NodeId,
    dir: &Path,
    store: Arc<dyn CheckpointStore>,
    options: GroupsOptions,
) -> TestNode {
    let listener = env.net.bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_address().unwrap();
    let peers = Peers::new(env.clone(), id);
    peers.set_cluster("test");
    let options = GroupsOptions { timing: LONG_TIMEOUTS, ..options };
    let groups = Groups::start(env, dir, || Ok(store), peers.clone(), options).unwrap();
    let stop = CancellationToken::new();
    let inbound = Arc::new(Replicas(groups.clone()));
    let routes = tonic::service::Routes::default();
    tokio::spawn(serve(peers.clone(), inbound, listener, routes, stop.clone()));
    TestNode { groups, peers, address, _serving: stop.drop_guard() }
}

/// Gives each node the addresses of all others.
pub(crate) fn connect_all(nodes: &[&TestNode]) {
    for node in nodes {
        for other in nodes {
            node.peers.set_address(other.peers.node_id(), &other.address);
        }
    }
}

/// Opens the group. The first node leads it, if it is new and the others can be reached.
pub(crate) async fn open(node: &TestNode) -> Result<Arc<Group>, OpenError> {
    let initial =
        InitialMembers { members: BTreeSet::from(NODES), first: node.peers.node_id() == NODES[0] };
    node.groups
        .open(GROUP, MachineKind::Queue, &NODES, None, ReplicaOrigin::Bootstrap(initial))
        .await
}

/// Opens the group on three nodes, and returns when the first one leads it.
pub(crate) async fn open_led(nodes: [&TestNode; 3]) -> [Arc<Group>; 3] {
    let (first, second, third) = tokio::join!(open(nodes[0]), open(nodes[1]), open(nodes[2]));
    let groups = [first, second, third].map(Result::unwrap);
    make_lead(&groups[0], &groups[1..]).await;
    groups
}

/// Stops a node without a checkpoint, and closes its WAL so that the directory can be opened again.
pub(crate) async fn stop(node: TestNode) {
    node.groups.shutdown().await;
    node.groups.wal().close().await.unwrap();
}

/// Sends messages and compacts the logs until `purged` is true. Returns the number of messages.
pub(crate) async fn fill(leader: &Group, nodes: &[&TestNode], purged: impl Fn() -> bool) -> u64 {
    let mut sent = 0;
    while !purged() {
        send(leader, 1_000).await;
        sent += 1;
        for node in nodes {
            node.groups.limit_log().await;
        }
        assert!(sent < 2_000, "nothing is purged");
    }
    sent
}

/// Waits until `group` has applied as much as `leader`, and asserts that it has `sent` messages.
pub(crate) async fn caught_up(group: &Group, leader: &Group, sent: u64) {
    let caught_up = group.wait_applied(leader.progress().applied);
    tokio::time::timeout(TIMEOUT, caught_up).await.unwrap().unwrap();
    assert_eq!(messages(group), sent);
}
