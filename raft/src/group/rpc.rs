//! Handles the requests that an open replica gets from its peers: appends, votes, leadership
//! transfers, read indexes, and the calls for snapshots and repairs.
//!
//! It is the receiving end of `network`. Before openraft sees a request, this file applies the
//! checks that openraft lacks: the sender's epoch, the WAL's free space, and the leases that this
//! replica has granted. A group's epoch counts its recoveries from a lost majority (`epoch.rs`).

use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use futures::FutureExt;
use openraft::raft::{StreamAppendError, VoteResponse};
use tonic::Status;

use super::{Group, describe_log, epoch, wire};
use crate::env::BoxFuture;
use crate::peers::pb::{self, frame::Body};
use crate::peers::server::ReplicaService;

impl ReplicaService for Group {
    fn answer(self: Arc<Self>, message: Body) -> BoxFuture<'static, Body> {
        async move {
            let is_query = matches!(message, Body::ReadIndex(_));
            let answer = match message {
                Body::Append(append) => self.append(append).await,
                // The rare calls are boxed, so that they do not enlarge the future of each append.
                Body::Vote(ballot) => self.vote(ballot).boxed().await,
                Body::PreVote(ballot) => self.pre_vote(ballot).boxed().await,
                Body::Transfer(transfer) => self.transfer(transfer).boxed().await,
                Body::ReadIndex(_) => Ok(self.read_index_reply().boxed().await),
                _ => Err(io::Error::new(io::ErrorKind::Unsupported, "unknown call")),
            };
            if !is_query {
                self.dirty_flag.mark();
            }
            answer.unwrap_or_else(|error| {
                Body::Failure(pb::Failure {
                    reason: error.to_string(),
                    epoch: epoch::superseding(&error).unwrap_or(0),
                })
            })
        }
        .boxed()
    }

    fn serve_payload_request(
        self: Arc<Self>,
        request: pb::PayloadRequest,
    ) -> BoxFuture<'static, Result<pb::PayloadReply, Status>> {
        async move { self.serve_payloads(request).await }.boxed()
    }

    fn serve_log_request(
        self: Arc<Self>,
        request: pb::LogRequest,
    ) -> BoxFuture<'static, Result<pb::LogReply, Status>> {
        async move {
            let is_staying = !self.wants_to_close.load(Ordering::SeqCst);
            let is_in_service =
                is_staying && self.fault().is_none() && self.has_recovered_lost_entries();
            let reply = describe_log(&self.deps, self.id, request.indexes).await?;
            Ok(pb::LogReply { is_in_service, ..reply })
        }
        .boxed()
    }

    fn handle_snapshot_offer(
        self: Arc<Self>,
        offer: pb::SnapshotOffer,
    ) -> BoxFuture<'static, Result<pb::SnapshotTaken, Status>> {
        async move { self.take_snapshot(offer).await }.boxed()
    }

    fn read_snapshot(
        self: Arc<Self>,
        request: pb::SnapshotRequest,
    ) -> BoxFuture<'static, Result<pb::SnapshotChunk, Status>> {
        async move { self.next_chunk(&request).await }.boxed()
    }
}

impl Group {
    /// Appends a leader's entries. Requests take effect in the order of their first polls.
    async fn append(&self, append: pb::Append) -> io::Result<Body> {
        self.check_epoch(append.vote.as_ref().map(|vote| vote.term))?;
        let bytes: usize = append.entries.iter().map(|entry| entry.len()).sum();
        if bytes > 0 && !self.backpressure.log_has_space_for(bytes) {
            // A new leader probes with entries that this log has already. They take no space.
            let first = append.previous.as_ref().map_or(0, |previous| previous.index + 1);
            let known = self.log.range().end.saturating_sub(first) as usize;
            let new: usize = append.entries.iter().skip(known).map(|entry| entry.len()).sum();
            if new > 0 && !self.backpressure.log_has_space_for(new) {
                return Err(io::ErrorKind::StorageFull.into());
            }
        }
        let deferrable = append.deferrable;
        let request = wire::append_from_pb(append)?;
        let leader = request.vote.leader_id;
        let heartbeat = request.entries.is_empty().then(|| self.heartbeat()).flatten();
        if !request.entries.is_empty() {
            self.note_use();
        }
        let previous = request.prev_log_id;
        let last = request.entries.last().map(|e| e.log_id).or(previous);
        let response = self.raft.append_entries(request).await.map_err(io::Error::other)?;
        let result = response.into_stream_result(previous, last);
        if !matches!(result, Err(StreamAppendError::HigherVote(_))) {
            self.note_leader();
            if !self.has_heard_leader.swap(true, Ordering::Relaxed) {
                self.first_heard.notify_waiters();
            }
        }
        let epoch = match (heartbeat, &result) {
            (Some(heartbeat), Ok(_)) => self.grant_lease(heartbeat, leader),
            _ => 0,
        };
        let size = self.backpressure.size_if_full();
        Ok(Body::AppendReply(pb::AppendReply {
            bytes_if_full: size.map(|size| size.stored_bytes),
            reply_bytes: size.map_or(0, |size| size.reply_bytes),
            log_end: size.map_or(0, |_| self.log.range().end),
            ..wire::append_reply_to_pb(&result, epoch, deferrable)
        }))
    }

    async fn vote(&self, ballot: pb::Ballot) -> io::Result<Body> {
        self.check_epoch(ballot.vote.as_ref().map(|vote| vote.term))?;
        let request = wire::ballot_from_pb(ballot)?;
        let Some(_vote_guard) = self.begin_ballot(&request) else {
            return Ok(self.rejection());
        };
        self.has_had_election.store(true, Ordering::Release);
        if request.leadership_transfer {
            self.expect_new_leader();
        }
        let response = self.raft.vote(request).await.map_err(io::Error::other)?;
        if response.vote_granted {
            self.note_leader();
        }
        Ok(Body::BallotReply(wire::ballot_reply_to_pb(&response)))
    }

    async fn pre_vote(&self, ballot: pb::Ballot) -> io::Result<Body> {
        self.check_epoch(ballot.vote.as_ref().map(|vote| vote.term))?;
        let request = wire::ballot_from_pb(ballot)?;
        let Some(_vote_guard) = self.begin_ballot(&request) else {
            return Ok(self.rejection());
        };
        let response = self.raft.pre_vote(request).await.map_err(io::Error::other)?;
        Ok(Body::BallotReply(wire::ballot_reply_to_pb(&response)))
    }

    fn rejection(&self) -> Body {
        let rejected = VoteResponse::new(self.current_vote(), None, false);
        Body::BallotReply(wire::ballot_reply_to_pb(&rejected))
    }

    async fn transfer(&self, transfer: pb::Transfer) -> io::Result<Body> {
        self.check_epoch(transfer.from.as_ref().map(|vote| vote.term))?;
        let transferred_term = transfer.from.as_ref().map(|vote| vote.term);
        let request = wire::transfer_from_pb(transfer)?;
        let Some(_ballot) = self.grant.begin_ballot(&self.deps.liveness, transferred_term) else {
            // The request is stale: there is another leader.
            return Ok(Body::TransferReply(pb::TransferReply { accepted: false }));
        };
        self.expect_new_leader();
        let outcome = self.raft.handle_transfer_leader(request).await.map_err(io::Error::other)?;
        Ok(Body::TransferReply(pb::TransferReply { accepted: outcome.is_ok() }))
    }

    /// Replies with the read index if this replica leads, and otherwise with the leader that it
    /// knows.
    async fn read_index_reply(&self) -> Body {
        let index = self.read_index_by_lease().await.ok();
        let leader = match index {
            Some(_) => None,
            None => self.leadership().leader,
        };
        Body::ReadIndexReply(pb::ReadIndexReply {
            index,
            leader: leader.map_or(0, |node| node.0),
            applied: Some(self.progress().applied),
        })
    }
}
