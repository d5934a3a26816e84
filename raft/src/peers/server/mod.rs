//! The server side of the transport: serves the peer port, and checks who calls.
//!
//! The transport knows neither Raft nor the node, so it passes calls on through two traits.
//! [`PeerService`] is the node, and [`ReplicaService`] is one of its replicas. Streams and the
//! calls for snapshots and repairs must come from this cluster, be meant for this node, and match
//! the caller's certificate (`callers.rs`). This file has the gRPC methods, and `incoming.rs`
//! serves the direct streams.

use std::sync::Arc;

use tokio_util::sync::CancellationToken;
use tonic::service::interceptor::InterceptedService;
use tonic::{Request, Response, Status};

use super::channel::{HTTP_FRAME_BYTES_MAX, WINDOW_BYTES};
use super::pb::frame::Body;
use super::pb::peers_server::PeersServer;
use super::{MESSAGE_BYTES_MAX, Peers, feature_level, pb};
use crate::env::tls::CertificateRole;
use crate::env::{BoxFuture, ConnectionCaller, Listener};
use crate::feature_level::FeatureLevel;
use crate::types::{GroupId, NodeId};

mod callers;
mod frames;
mod incoming;

pub use callers::{RequiredRole, caller_of};
use callers::{check_address, check_node_id};
use incoming::incoming;

/// The limit on concurrent gRPC calls on one connection. Nodes and operators need only a few.
const STREAMS_MAX: u32 = 64;
/// The limit on replies that wait for the network on one stream.
const REPLIES_MAX: usize = 8192;

/// The calls that the server makes on one replica.
pub trait ReplicaService: Send + Sync {
    /// Answers a message of the group. Messages take effect in the order in which their futures are
    /// first polled.
    fn answer(self: Arc<Self>, message: Body) -> BoxFuture<'static, Body>;
    /// Reads payloads for a replica whose own copies are damaged.
    fn serve_payload_request(
        self: Arc<Self>,
        request: pb::PayloadRequest,
    ) -> BoxFuture<'static, Result<pb::PayloadReply, Status>>;

    /// Reports the end of the log, and reads entries for a replica whose own are damaged.
    fn serve_log_request(
        self: Arc<Self>,
        request: pb::LogRequest,
    ) -> BoxFuture<'static, Result<pb::LogReply, Status>>;
    /// Fetches the snapshot that a leader offers, unless the replica has applied as much.
    fn handle_snapshot_offer(
        self: Arc<Self>,
        offer: pb::SnapshotOffer,
    ) -> BoxFuture<'static, Result<pb::SnapshotTaken, Status>>;
    /// Returns the next chunk of a snapshot.
    fn read_snapshot(
        self: Arc<Self>,
        request: pb::SnapshotRequest,
    ) -> BoxFuture<'static, Result<pb::SnapshotChunk, Status>>;
}

/// The calls that the server makes on the node.
pub trait PeerService: Send + Sync + 'static {
    /// Returns the handler for a group's replica. A closed replica is either opened, or answers
    /// that it is not open.
    fn group(&self, group: GroupId) -> Arc<dyn ReplicaService>;
    /// Handles a command that another node has forwarded, believing this node to be the leader. The
    /// command is queued before this returns, so commands keep their order.
    fn command(&self, group: GroupId, command: pb::Command)
    -> BoxFuture<'static, pb::CommandReply>;
    /// Handles a call to one of the node's services. The future is dropped if the caller leaves.
    fn service_call(&self, _: GroupId, _: pb::ServiceCall) -> BoxFuture<'static, pb::ServiceReply> {
        Box::pin(std::future::ready(pb::ServiceReply::default()))
    }
    /// The message counts of a queue partition.
    fn counts(&self, group: GroupId) -> pb::CountsReply;
    /// Answers a leader that wants to park its group.
    fn park(&self, group: GroupId, request: pb::Park) -> BoxFuture<'static, pb::ParkReply>;
    /// Answers another node's heartbeat.
    fn node_heartbeat(&self, heartbeat: pb::NodeHeartbeat) -> pb::NodeHeartbeatReply;
    /// The sizes of the groups that this node leads.
    fn sizes(&self, request: pb::Sizes) -> pb::SizesReply;
    /// This node's clock, and whether it is full.
    fn node_state(&self) -> pb::NodeStateReply;
    /// Answers a node's handshake. Its claims are not verified yet.
    fn hello(
        &self,
        hello: pb::HelloRequest,
        caller: &ConnectionCaller,
    ) -> BoxFuture<'static, Result<pb::HelloReply, Status>>;
}

/// Serves peers on `listener` until `stop`. `more` has the node's other gRPC services for this
/// port.
///
/// `stop` also ends the peers' streams. A stream that outlived it would keep this node's WAL in
/// use. Its peer would also keep calling here after the node had restarted at another address.
///
/// # Errors
/// If serving ends for another reason than `stop`.
pub async fn serve(
    peers: Arc<Peers>,
    inbound: Arc<dyn PeerService>,
    listener: Box<dyn Listener>,
    more: tonic::service::Routes,
    stop: CancellationToken,
) -> Result<(), tonic::transport::Error> {
    let service = PeerServer { peers, inbound, stop: stop.clone() };
    let incoming = incoming(listener, service.clone());
    let service = PeersServer::new(service)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    tonic::transport::Server::builder()
        .initial_stream_window_size(WINDOW_BYTES)
        .initial_connection_window_size(WINDOW_BYTES)
        .max_frame_size(HTTP_FRAME_BYTES_MAX)
        .max_concurrent_streams(STREAMS_MAX)
        .tcp_nodelay(true)
        .add_routes(more)
        .add_service(InterceptedService::new(service, RequiredRole(CertificateRole::Node)))
        .serve_with_incoming_shutdown(incoming, stop.cancelled_owned())
        .await
}

#[derive(Clone)]
struct PeerServer {
    peers: Arc<Peers>,
    inbound: Arc<dyn PeerService>,
    stop: CancellationToken,
}

impl PeerServer {
    /// Authorises a new stream, and returns the caller's node id.
    fn admit(&self, certified: &ConnectionCaller, open: &pb::Open) -> Result<NodeId, Status> {
        RequiredRole(CertificateRole::Node).check(certified)?;
        self.check_cluster(&open.cluster)?;
        self.check_recipient(open.to)?;
        let caller = NodeId(open.node);
        feature_level::check(caller, FeatureLevel(open.level), self.peers.required_level())?;
        check_address(certified, &open.address)?;
        check_node_id(&self.peers, certified, caller)?;
        // A node that joins knows only the addresses of its seeds. If the leader is not a seed, the
        // node could not fetch the leader's state.
        if caller.0 != 0 && caller != self.peers.node_id() && !open.address.is_empty() {
            self.peers.set_announced_address(caller, &open.address);
        }
        Ok(caller)
    }

    fn check_call(
        &self,
        caller: &ConnectionCaller,
        from: u64,
        cluster: &str,
        to: u64,
    ) -> Result<(), Status> {
        check_node_id(&self.peers, caller, NodeId(from))?;
        self.check_cluster(cluster)?;
        self.check_recipient(to)
    }

    fn check_cluster(&self, theirs: &str) -> Result<(), Status> {
        let ours = self.peers.cluster();
        if ours.is_empty() || theirs != ours {
            return Err(Status::permission_denied(format!(
                "this node's cluster is '{ours}', not '{theirs}'"
            )));
        }
        Ok(())
    }

    /// Rejects a call that is meant for another node. This node may have taken over that node's
    /// address, and its replies must not count as that node's.
    fn check_recipient(&self, node: u64) -> Result<(), Status> {
        let node_id = self.peers.node_id();
        if node != node_id.0 {
            return Err(Status::permission_denied(format!(
                "this is node {node_id}, not node {node}"
            )));
        }
        Ok(())
    }
}

#[tonic::async_trait]
impl pb::peers_server::Peers for PeerServer {
    async fn hello(
        &self,
        request: Request<pb::HelloRequest>,
    ) -> Result<Response<pb::HelloReply>, Status> {
        let caller = caller_of(&request);
        let answered = self.inbound.hello(request.into_inner(), &caller).await;
        answered.map(Response::new)
    }

    async fn read_payloads(
        &self,
        request: Request<pb::PayloadRequest>,
    ) -> Result<Response<pb::PayloadReply>, Status> {
        let caller = caller_of(&request);
        let request = request.into_inner();
        self.check_call(&caller, request.from, &request.cluster, request.to)?;
        let group = self.inbound.group(GroupId(request.group));
        group.serve_payload_request(request).await.map(Response::new)
    }

    async fn read_log(
        &self,
        request: Request<pb::LogRequest>,
    ) -> Result<Response<pb::LogReply>, Status> {
        let caller = caller_of(&request);
        let request = request.into_inner();
        self.check_call(&caller, request.from, &request.cluster, request.to)?;
        let group = self.inbound.group(GroupId(request.group));
        group.serve_log_request(request).await.map(Response::new)
    }

    async fn offer_snapshot(
        &self,
        request: Request<pb::SnapshotOffer>,
    ) -> Result<Response<pb::SnapshotTaken>, Status> {
        let caller = caller_of(&request);
        let offer = request.into_inner();
        let leader = offer.vote.as_ref().map_or(0, |vote| vote.node);
        self.check_call(&caller, leader, &offer.cluster, offer.to)?;
        let group = self.inbound.group(GroupId(offer.group));
        group.handle_snapshot_offer(offer).await.map(Response::new)
    }

    async fn read_snapshot(
        &self,
        request: Request<pb::SnapshotRequest>,
    ) -> Result<Response<pb::SnapshotChunk>, Status> {
        let caller = caller_of(&request);
        let request = request.into_inner();
        self.check_call(&caller, request.from, &request.cluster, request.to)?;
        let group = self.inbound.group(GroupId(request.group));
        group.read_snapshot(request).await.map(Response::new)
    }
}
