//! The messages that openraft sends to one replica.

use std::time::Duration;

use futures::StreamExt;
use openraft::base::{BoxFuture, BoxStream};
use openraft::errors::{NetworkError, ReplicationClosed, StreamingError};
use openraft::network::{Backoff, RPCOption, RaftNetworkV2};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, StreamAppendError,
    StreamAppendResult, TransferLeaderRequest, VoteRequest, VoteResponse,
};
use openraft::{AnyError, OptionalSend, RPCTypes};

use super::{APPEND_DEADLINE, Connection, RpcError, held_back, network, thrift, unexpected_reply};
use crate::group::state_machine::Rows;
use crate::group::types::{TypeConfig, Vote};
use crate::group::{snapshot, wire};
use crate::peers::pb;
use crate::peers::pb::frame::Body;

/// Appends that may be under way to one follower of one group.
const APPENDS_IN_FLIGHT_MAX: usize = 16;
/// Pauses after a failure, up to the last.
const BACKOFF: [Duration; 4] = [
    Duration::from_millis(20),
    Duration::from_millis(50),
    Duration::from_millis(100),
    Duration::from_millis(200),
];

impl RaftNetworkV2<TypeConfig> for Connection {
    type SnapshotData = Rows;

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<AppendEntriesResponse<TypeConfig>, RpcError> {
        let deadline = if request.entries.is_empty() {
            option.hard_ttl()
        } else {
            APPEND_DEADLINE
        };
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
            let this: &'s Connection = self;
            // A new stream may follow an error or a snapshot: earlier answers say nothing about it.
            this.is_spare.send_replace(false);
            let input = thrift::paced(input, this.is_spare.subscribe());
            // `append_in_order` sends at once, so requests leave in order; replies are awaited in
            // order too.
            let replies = this
                .leases
                .in_time(this.target, input)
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
        self.ballot(Body::Vote(wire::ballot_to(&request)), &request.vote, option)
            .await
    }

    async fn pre_vote(
        &mut self,
        request: VoteRequest<TypeConfig>,
        option: RPCOption,
    ) -> Result<VoteResponse<TypeConfig>, RpcError> {
        self.ballot(Body::PreVote(wire::ballot_to(&request)), &request.vote, option)
            .await
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: openraft::alias::SnapshotOf<TypeConfig, Rows>,
        cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        _: RPCOption,
    ) -> Result<SnapshotResponse<TypeConfig>, StreamingError<TypeConfig>> {
        let Rows::Live(replica) = &snapshot.snapshot else {
            let reason = AnyError::error("a state that was received is not passed on");
            return Err(StreamingError::Network(NetworkError::new(&reason)));
        };
        if self.room.holds_back_snapshot(self.target) {
            return Err(StreamingError::Unreachable(held_back()));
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
        let body = Body::Transfer(wire::transfer_to(&request));
        match self
            .call(RPCTypes::TransferLeader, body, option.hard_ttl())
            .await?
        {
            Body::TransferReply(pb::TransferReply { accepted: true }) => Ok(Ok(())),
            Body::TransferReply(_) => {
                Err(network(&AnyError::error("hand-over of leadership refused")))
            }
            _ => Err(unexpected_reply()),
        }
    }

    fn backoff(&self) -> Option<Backoff> {
        let last = BACKOFF[BACKOFF.len() - 1];
        Some(Backoff::new(BACKOFF.into_iter().chain(std::iter::repeat(last))))
    }
}
