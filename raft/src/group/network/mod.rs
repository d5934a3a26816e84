//! Implements openraft's network traits: sends one group's appends, votes and snapshot offers.
//!
//! The calls travel on the links that all groups of a node share (`peers`), and `rpc.rs` answers
//! them on the other node. Each reply also updates the leader's lease. To save work, the submodules
//! skip redundant heartbeats (`follower_leases.rs`), delay commit indexes (`commit_notify.rs`), and
//! combine appends to followers that a commit does not need (`thrifty_replication.rs`).

use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{
    NetworkError, RPCError, ReplicationClosed, StreamingError, Timeout, Unreachable,
};
use openraft::network::{Backoff, RPCOption, RaftNetworkFactory, RaftNetworkV2};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, StreamAppendError,
    StreamAppendResult, TransferLeaderRequest, VoteRequest, VoteResponse,
};
use openraft::{AnyError, EmptyNode, OptionalSend, RPCTypes};
use tokio::sync::watch;

use super::backpressure::Backpressure;
use super::dirty::DirtyFlag;
use super::leader_lease::{FollowerGrant, LeaderLease};
use super::log_reversion::ReversionHandler;
use super::types::{LeaderId, TypeConfig, Vote};
use super::{epoch, wire};
use crate::env::Uptime;
use crate::group::snapshot;
use crate::group::state_machine::SnapshotRows;
use crate::peers::pb::frame::Body;
use crate::peers::{PeerCallError, Peers, pb};
use crate::types::{GroupId, LogIndex, NodeId};
use crate::wal::GroupLog;

mod commit_notify;
mod follower_leases;
mod thrifty_replication;

pub(super) use commit_notify::UnsentCommit;
use follower_leases::AppendUrgency;
pub(super) use follower_leases::FollowerLeases;
pub(super) use thrifty_replication::ThriftyReplication;

/// The timeout for an append. It is far longer than an fdatasync on a busy disk. The link detects a
/// broken connection by itself.
const APPEND_TIMEOUT: Duration = Duration::from_secs(3);
/// The timeout grows with an append's size, at this speed. Otherwise a large entry would time out
/// on a slow link again and again.
const APPEND_BYTES_PER_MS: u64 = 1 << 10;
/// The limit on unanswered appends to one follower of one group.
const APPENDS_IN_FLIGHT_MAX: usize = 16;
/// The pauses after consecutive failures. The last one repeats.
const BACKOFF: [Duration; 4] = [
    Duration::from_millis(20),
    Duration::from_millis(50),
    Duration::from_millis(100),
    Duration::from_millis(200),
];

type RpcError = RPCError<TypeConfig>;

/// Creates one group's connections to its other replicas.
#[derive(Clone)]
pub(super) struct GroupNetwork {
    pub(super) group: GroupId,
    pub(super) peers: Arc<Peers>,
    pub(super) acks: Arc<LeaderLease>,
    pub(super) leases: Arc<FollowerLeases>,
    pub(super) reversion_handler: Arc<ReversionHandler>,
    pub(super) backpressure: Arc<Backpressure>,
    pub(super) uptime: Arc<dyn Uptime>,
    pub(super) dirty_flag: Arc<DirtyFlag>,
    pub(super) log: GroupLog,
    pub(super) thrifty: ThriftyReplication,
    /// See [`super::Group::superseded`].
    pub(super) superseded: watch::Sender<u64>,
}

impl RaftNetworkFactory<TypeConfig> for GroupNetwork {
    type Network = ReplicaConnection;

    async fn new_client(&mut self, target: NodeId, _: &EmptyNode) -> ReplicaConnection {
        ReplicaConnection {
            group: self.group,
            target,
            peers: self.peers.clone(),
            acks: self.acks.clone(),
            leases: self.leases.clone(),
            reversion_handler: self.reversion_handler.clone(),
            backpressure: self.backpressure.clone(),
            uptime: self.uptime.clone(),
            dirty_flag: self.dirty_flag.clone(),
            log: self.log.clone(),
            // Clients wait for all nodes to apply the catalog's changes.
            thrifty: (self.group != GroupId::CATALOG).then(|| self.thrifty.clone()),
            is_spare: watch::Sender::new(false),
            is_for_heartbeats: false,
            superseded: self.superseded.clone(),
        }
    }

    async fn new_heartbeat_client(
        &mut self,
        target: NodeId,
        node: &EmptyNode,
    ) -> ReplicaConnection {
        ReplicaConnection { is_for_heartbeats: true, ..self.new_client(target, node).await }
    }
}

/// One group's connection to one other replica.
pub(super) struct ReplicaConnection {
    group: GroupId,
    target: NodeId,
    peers: Arc<Peers>,
    acks: Arc<LeaderLease>,
    leases: Arc<FollowerLeases>,
    reversion_handler: Arc<ReversionHandler>,
    backpressure: Arc<Backpressure>,
    uptime: Arc<dyn Uptime>,
    dirty_flag: Arc<DirtyFlag>,
    log: GroupLog,
    thrifty: Option<ThriftyReplication>,
    /// Whether a majority had the follower's last entries before it did, so that commits do not
    /// need it.
    is_spare: watch::Sender<bool>,
    /// Heartbeats use the control link. They may overtake entries, because they name only an entry
    /// that the follower has acknowledged.
    is_for_heartbeats: bool,
    superseded: watch::Sender<u64>,
}

impl ReplicaConnection {
    fn call(
        &self,
        kind: RPCTypes,
        body: Body,
        deadline: Duration,
    ) -> impl Future<Output = Result<Body, RpcError>> + Send + use<> {
        let link = match kind {
            RPCTypes::AppendEntries if !self.is_for_heartbeats => self.peers.link(self.target),
            _ => self.peers.control(self.target),
        };
        let call = link.map(|link| link.call(self.group, body, deadline));
        let (node_id, target) = (self.peers.node_id(), self.target);
        let superseded = self.superseded.clone();
        async move {
            let Some(call) = call else {
                return Err(unreachable(&PeerCallError::Unreachable(target)));
            };
            call.await.map_err(|error| match error {
                PeerCallError::Timeout(_) => {
                    Timeout { action: kind, id: node_id, target, timeout: deadline }.into()
                }
                PeerCallError::Superseded(_, epoch) => {
                    epoch::note_superseded(&superseded, epoch);
                    unreachable(&error)
                }
                PeerCallError::Unreachable(_)
                | PeerCallError::Overloaded(_)
                | PeerCallError::Failed(..) => unreachable(&error),
            })
        }
    }

    fn append(
        &self,
        request: &AppendEntriesRequest<TypeConfig>,
        deadline: Duration,
        deferrable: bool,
    ) -> impl Future<Output = Result<StreamAppendResult<TypeConfig>, RpcError>> + Send + use<> {
        let (acks, target, term) = (self.acks.clone(), self.target, request.vote.leader_id.term);
        // A follower can use the commit index only up to the entries that it already has.
        let known = request.prev_log_id.min(request.leader_commit);
        let committed = known.map_or(0, |last| last.index + 1);
        let sent = self.uptime.uptime();
        let append = wire::append_to_pb(request, deferrable);
        let bytes: usize = append.entries.iter().map(|entry| entry.len()).sum();
        let deadline = deadline + Duration::from_millis(bytes as u64 / APPEND_BYTES_PER_MS);
        let backpressure = self.backpressure.clone();
        let first = request.entries.first().map(|entry| LogIndex(entry.log_id.index));
        let is_sent = first.is_none_or(|first| !backpressure.withholds_entries(target, first));
        let call =
            is_sent.then(|| self.call(RPCTypes::AppendEntries, Body::Append(append), deadline));
        async move {
            let Body::AppendReply(reply) = call.ok_or_else(withheld_error)?.await? else {
                return Err(unexpected_reply());
            };
            backpressure.note_reply(target, &reply);
            let epoch = reply.epoch;
            let reply = wire::append_reply_from_pb(reply).map_err(|e| network(&e))?;
            if let Err(StreamAppendError::HigherVote(vote)) = &reply {
                check_same_epoch(vote, term)?;
            }
            // A follower that lacks the previous entry still accepts the leader.
            if !matches!(reply, Err(StreamAppendError::HigherVote(_))) {
                acks.record(term, target, sent);
            }
            if epoch != 0 {
                acks.record_grant(term, target, FollowerGrant { epoch, committed });
            }
            Ok(reply)
        }
    }

    /// Sends an append within a stream, whose replies come in request order. A redundant heartbeat
    /// is answered locally.
    fn append_in_order<'s>(
        &'s self,
        request: &AppendEntriesRequest<TypeConfig>,
        urgency: AppendUrgency,
    ) -> impl Future<Output = Result<StreamAppendResult<TypeConfig>, RpcError>> + Send + use<'s>
    {
        let (leader, previous) = (request.vote.leader_id, request.prev_log_id);
        let reply = (urgency != AppendUrgency::Redundant)
            .then(|| self.append(request, APPEND_TIMEOUT, urgency == AppendUrgency::Deferrable));
        async move {
            let Some(reply) = reply else {
                return Ok(Ok(previous));
            };
            self.dirty_flag.mark();
            let reply = reply.await?;
            match &reply {
                Ok(Some(last)) => {
                    // This comes before the match is recorded. Otherwise two followers could each
                    // count the other as faster, and both become spares.
                    if Some(*last) != previous {
                        self.note_appended(leader, last.index);
                    }
                    self.acks.record_match(leader.term, self.target, last.index);
                }
                Err(StreamAppendError::Conflict(at)) => {
                    if let Some(lost) = self.acks.record_missing(leader.term, self.target, at.index)
                    {
                        // This rare case is boxed, so that it does not enlarge each append's
                        // future.
                        Box::pin(self.reversion_handler.handle_loss(
                            self.group,
                            self.target,
                            lost,
                            at.index,
                        ))
                        .await;
                    }
                }
                Ok(None) | Err(StreamAppendError::HigherVote(_)) => {}
            }
            Ok(reply)
        }
    }

    /// Records whether the follower is a spare: whether a majority had entry `index` before it did.
    fn note_appended(&self, leader: LeaderId, index: u64) {
        let Some(thrifty) = &self.thrifty else { return };
        let is_spare = thrifty.is_spare(self.target, |node| {
            if node == leader.voted_for {
                self.log.is_durable(LogIndex(index))
            } else {
                self.acks.has_acknowledged(leader.term, node, index)
            }
        });
        self.is_spare.send_if_modified(|was| std::mem::replace(was, is_spare) != is_spare);
    }

    async fn ballot(
        &self,
        body: Body,
        asked: &Vote,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        let Body::BallotReply(reply) = self.call(RPCTypes::Vote, body, option.hard_ttl()).await?
        else {
            return Err(unexpected_reply());
        };
        let reply = wire::ballot_reply_from_pb(reply).map_err(|e| network(&e))?;
        check_same_epoch(&reply.vote, asked.leader_id.term)?;
        Ok(reply)
    }
}

/// Rejects a reply from another epoch, so that openraft does not adopt its term. A replica that had
/// no data when it was asked may send such a reply.
fn check_same_epoch(answered: &Vote, term: u64) -> Result<(), RpcError> {
    // A replica that has never voted answers in epoch 0, and its term does not count.
    let theirs = answered.leader_id.term;
    if theirs == 0 || epoch::of_term(theirs) == epoch::of_term(term) {
        Ok(())
    } else {
        Err(unexpected_reply())
    }
}

fn unreachable(error: &PeerCallError) -> RpcError {
    Unreachable::new(error).into()
}

/// The error for an append that backpressure withholds. openraft retries after a pause, as it does
/// for a node that is down.
fn withheld_error() -> Unreachable<TypeConfig> {
    Unreachable::new(&AnyError::error("the follower's node is full"))
}

fn network(error: &(impl std::error::Error + 'static)) -> RpcError {
    NetworkError::new(error).into()
}

fn unexpected_reply() -> RpcError {
    network(&AnyError::error("the peer's reply does not match the call"))
}

impl RaftNetworkV2<TypeConfig> for ReplicaConnection {
    type SnapshotData = SnapshotRows;

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<AppendEntriesResponse<TypeConfig>, RpcError> {
        let deadline = if request.entries.is_empty() { option.hard_ttl() } else { APPEND_TIMEOUT };
        Ok(match self.append(&request, deadline, false).await? {
            Ok(_) => AppendEntriesResponse::Success,
            Err(StreamAppendError::Conflict(_)) => AppendEntriesResponse::Conflict,
            Err(StreamAppendError::HigherVote(vote)) => AppendEntriesResponse::HigherVote(vote),
        })
    }

    fn stream_append<'s, S>(
        &'s mut self,
        input: S,
        _: RPCOption,
    ) -> BoxFuture<
        's,
        Result<BoxStream<'s, Result<StreamAppendResult<TypeConfig>, RpcError>>, RpcError>,
    >
    where
        S: futures::Stream<Item = AppendEntriesRequest<TypeConfig>>
            + OptionalSend
            + Unpin
            + 'static,
    {
        Box::pin(async move {
            let this: &'s ReplicaConnection = self;
            // A new stream may follow an error or a snapshot: earlier answers say nothing about it.
            this.is_spare.send_replace(false);
            let input = thrifty_replication::paced(input, this.is_spare.subscribe());
            // `append_in_order` sends at once, so requests leave in order; replies are awaited in
            // order too.
            let replies = this
                .leases
                .with_urgency(this.target, input)
                .map(move |(request, urgency)| this.append_in_order(&request, urgency))
                .buffered(APPENDS_IN_FLIGHT_MAX)
                .scan(false, |ended, reply| {
                    let over = std::mem::replace(ended, !matches!(reply, Ok(Ok(_))));
                    futures::future::ready((!over).then_some(reply))
                });
            let replies: BoxStream<'s, _> = Box::pin(replies);
            Ok(replies)
        })
    }

    async fn vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        self.ballot(Body::Vote(wire::ballot_to_pb(&request)), &request.vote, option).await
    }

    async fn pre_vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        self.ballot(Body::PreVote(wire::ballot_to_pb(&request)), &request.vote, option).await
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: openraft::alias::SnapshotOf<TypeConfig, SnapshotRows>,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let SnapshotRows::Live(replica) = &snapshot.snapshot else {
            let reason = AnyError::error("a received snapshot cannot be forwarded");
            return Err(StreamingError::Network(NetworkError::new(&reason)));
        };
        if self.backpressure.withholds_snapshot(self.target) {
            return Err(StreamingError::Unreachable(withheld_error()));
        }
        tokio::select! {
            // A cancelled transfer must stop even while the follower still asks.
            biased;
            closed = cancel => Err(StreamingError::Closed(closed)),
            taken = snapshot::offer(&self.peers, self.group, replica, self.target, &vote, snapshot.meta.last_log_id) => taken,
        }
    }

    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<openraft::raft::TransferLeaderResponse<TypeConfig>, RpcError> {
        let body = Body::Transfer(wire::transfer_to_pb(&request));
        match self.call(RPCTypes::TransferLeader, body, option.hard_ttl()).await? {
            Body::TransferReply(pb::TransferReply { accepted: true }) => Ok(Ok(())),
            Body::TransferReply(_) => {
                Err(network(&AnyError::error("the leadership transfer was rejected")))
            }
            _ => Err(unexpected_reply()),
        }
    }

    fn backoff(&self) -> Option<Backoff> {
        let last = BACKOFF[BACKOFF.len() - 1];
        Some(Backoff::new(BACKOFF.into_iter().chain(std::iter::repeat(last))))
    }
}
