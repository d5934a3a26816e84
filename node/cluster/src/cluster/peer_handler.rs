//! Handles requests from other nodes.

use std::sync::Arc;

use futures::future::{BoxFuture, FutureExt, ready};
use node_core::admission::{AccountLimiter, Admission};
use node_core::clock::AgreedClock;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::local::LocalExecutor;
use parking_lot::{Mutex, RwLock};
use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::env::{Clock, ConnectionCaller};
use raft::group::NodeShortage;
use raft::groups::Groups;
use raft::peers::pb;
use raft::peers::server::{PeerService, ReplicaService};
use raft::types::GroupId;
use tonic::Status;

use super::handshake_server;
use super::identity::NodeIdentity;
use crate::placement::stalls::StallTracker;
use crate::placement::survey;

/// Serves this node's peers.
pub(crate) struct PeerHandler {
    /// This node's record.
    pub this_node: NodeRecord,
    /// Its identity file.
    pub identity: Arc<Mutex<NodeIdentity>>,
    /// Its replicas.
    pub groups: Arc<Groups>,
    /// Executes commands on local replicas.
    pub local: Arc<LocalExecutor>,
    /// Its clock.
    pub clock: Arc<AgreedClock>,
    /// Tracks whether this node is full.
    pub admission: Arc<Admission>,
    /// What the accounts take of this node.
    pub accounts: Arc<AccountLimiter>,
    /// The progress of the moves that this node carries out.
    pub stalls: Arc<StallTracker>,
    /// The catalog client, used for joining nodes and operators. `None` until this node belongs to
    /// a cluster.
    pub internal: RwLock<Option<InternalClient>>,
}

impl PeerService for PeerHandler {
    fn group(&self, group: GroupId) -> Arc<dyn ReplicaService> {
        self.groups.service(group)
    }

    fn command(
        &self,
        group: GroupId,
        command: pb::Command,
    ) -> BoxFuture<'static, pb::CommandReply> {
        self.local.execute_forwarded(group, command)
    }

    fn service_call(
        &self,
        group: GroupId,
        call: pb::ServiceCall,
    ) -> BoxFuture<'static, pb::ServiceReply> {
        self.local.service_call(group, call)
    }

    fn counts(&self, group: GroupId) -> pb::CountsReply {
        self.local.counts(group)
    }

    fn park(&self, group: GroupId, asked: pb::Park) -> BoxFuture<'static, pb::ParkReply> {
        let groups = self.groups.clone();
        async move { groups.answer_park(group, asked).await }.boxed()
    }

    fn node_heartbeat(&self, heartbeat: pb::NodeHeartbeat) -> pb::NodeHeartbeatReply {
        self.groups.answer_heartbeat(heartbeat)
    }

    fn sizes(&self, asked: pb::Sizes) -> pb::SizesReply {
        survey::local_report(&self.groups, &self.stalls, &asked)
    }

    fn node_state(&self) -> pb::NodeStateReply {
        let free = self.groups.shortages().free(self.groups.node_id());
        let mut state = pb::NodeStateReply {
            room_bytes: Some(free.bytes),
            bulk_room_bytes: Some(free.bulk_bytes),
            clock_ms: self.clock.own().0,
            accounts: Some(self.accounts.report()),
            time_ms: self.clock.stamp().map(|time| time.0),
            ..pb::NodeStateReply::default()
        };
        match self.groups.shortages().of(self.groups.node_id()) {
            None => return state,
            Some(NodeShortage::Full { free_bytes, .. }) => state.free_bytes = Some(free_bytes),
            Some(NodeShortage::Largest(groups)) => {
                state.only_largest = true;
                state.largest = groups.iter().map(|id| id.0).collect();
            }
        }
        let full = self.admission.full_parts();
        (state.disk_full, state.memory_full) = (full.disk, full.memory);
        state
    }

    fn hello(
        &self,
        hello: pb::HelloRequest,
        caller: &ConnectionCaller,
    ) -> BoxFuture<'static, Result<pb::HelloReply, Status>> {
        let Ok(requester) = NodeRecord::decode(hello.node.clone()) else {
            return ready(Err(Status::invalid_argument("the request does not identify a node")))
                .boxed();
        };
        let known = self.record_with_same_directory(&requester);
        match handshake_server::check(caller, &requester, known.as_ref()) {
            Ok(()) => self.handle_hello(hello, requester).map(Ok).boxed(),
            Err(rejection) => ready(Err(rejection)).boxed(),
        }
    }
}
