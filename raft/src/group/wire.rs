//! Converts between openraft's types and the protobuf messages of `proto/peer.proto`.
//!
//! The protocol between nodes must stay stable across versions of openraft, so openraft's own types
//! are never serialised. This file also encodes the header that checkpoints and snapshots share:
//! the last applied entry, the membership and the feature level.

use std::io;

use bytes::Bytes;
use openraft::raft::{AppendEntriesRequest, StreamAppendResult, VoteRequest, VoteResponse};
use openraft::raft::{StreamAppendError, TransferLeaderRequest};

use super::entry::{decode_entry, encode_entry};
use super::types::{LeaderId, LogId, TypeConfig, Vote};
use crate::feature_level::{FeatureLevel, LevelError};
use crate::peers::pb;
use crate::types::NodeId;

pub(crate) fn vote_to_pb(vote: &Vote) -> pb::Vote {
    pb::Vote {
        term: vote.leader_id.term,
        node: vote.leader_id.voted_for.0,
        committed: vote.committed,
    }
}

pub(crate) fn vote_from_pb(vote: Option<pb::Vote>) -> io::Result<Vote> {
    let vote = vote.ok_or_else(|| malformed("vote"))?;
    let leader_id = LeaderId { term: vote.term, voted_for: NodeId(vote.node) };
    Ok(Vote { leader_id, committed: vote.committed })
}

pub(crate) fn log_id_to_pb(id: &LogId) -> pb::LogId {
    pb::LogId { term: *id.leader_id, index: id.index }
}

pub(crate) fn log_id_from_pb(id: pb::LogId) -> LogId {
    super::types::log_id(id.term, id.index)
}

pub(crate) fn append_to_pb(
    request: &AppendEntriesRequest<TypeConfig>,
    deferrable: bool,
) -> pb::Append {
    pb::Append {
        deferrable,
        vote: Some(vote_to_pb(&request.vote)),
        previous: request.prev_log_id.as_ref().map(log_id_to_pb),
        committed: request.leader_commit.as_ref().map(log_id_to_pb),
        entries: request.entries.iter().map(encode_entry).collect(),
    }
}

pub(crate) fn append_from_pb(append: pb::Append) -> io::Result<AppendEntriesRequest<TypeConfig>> {
    Ok(AppendEntriesRequest {
        vote: vote_from_pb(append.vote)?,
        prev_log_id: append.previous.map(log_id_from_pb),
        leader_commit: append.committed.map(log_id_from_pb),
        entries: append.entries.into_iter().map(decode_entry).collect::<Result<_, _>>()?,
    })
}

/// `epoch` is that of the replica's lease grant, or 0.
pub(crate) fn append_reply_to_pb(
    result: &StreamAppendResult<TypeConfig>,
    epoch: u64,
    deferrable: bool,
) -> pb::AppendReply {
    use pb::append_reply::Kind;
    let (kind, log_id, vote) = match result {
        Ok(agreed) => (Kind::Success, agreed.as_ref().map(log_id_to_pb), None),
        Err(StreamAppendError::Conflict(at)) => (Kind::Conflict, Some(log_id_to_pb(at)), None),
        Err(StreamAppendError::HigherVote(vote)) => {
            (Kind::HigherVote, None, Some(vote_to_pb(vote)))
        }
    };
    pb::AppendReply { kind: kind.into(), log_id, vote, epoch, deferrable, ..Default::default() }
}

pub(crate) fn append_reply_from_pb(
    reply: pb::AppendReply,
) -> io::Result<StreamAppendResult<TypeConfig>> {
    use pb::append_reply::Kind;
    Ok(match reply.kind() {
        Kind::Success | Kind::Partial => Ok(reply.log_id.map(log_id_from_pb)),
        Kind::Conflict => Err(StreamAppendError::Conflict(log_id_from_pb(
            reply.log_id.ok_or_else(|| malformed("conflict"))?,
        ))),
        Kind::HigherVote => Err(StreamAppendError::HigherVote(vote_from_pb(reply.vote)?)),
        Kind::Unspecified => return Err(malformed("append reply")),
    })
}

pub(crate) fn ballot_to_pb(request: &VoteRequest<TypeConfig>) -> pb::Ballot {
    pb::Ballot {
        vote: Some(vote_to_pb(&request.vote)),
        last: request.last_log_id.as_ref().map(log_id_to_pb),
        leadership_transfer: request.leadership_transfer,
    }
}

pub(crate) fn ballot_from_pb(ballot: pb::Ballot) -> io::Result<VoteRequest<TypeConfig>> {
    let mut request = VoteRequest::new(vote_from_pb(ballot.vote)?, ballot.last.map(log_id_from_pb));
    request.leadership_transfer = ballot.leadership_transfer;
    Ok(request)
}

pub(crate) fn ballot_reply_to_pb(response: &VoteResponse<TypeConfig>) -> pb::BallotReply {
    pb::BallotReply {
        vote: Some(vote_to_pb(&response.vote)),
        granted: response.vote_granted,
        last: response.last_log_id.as_ref().map(log_id_to_pb),
    }
}

pub(crate) fn ballot_reply_from_pb(reply: pb::BallotReply) -> io::Result<VoteResponse<TypeConfig>> {
    Ok(VoteResponse::new(vote_from_pb(reply.vote)?, reply.last.map(log_id_from_pb), reply.granted))
}

pub(crate) fn transfer_to_pb(request: &TransferLeaderRequest<TypeConfig>) -> pb::Transfer {
    pb::Transfer {
        from: Some(vote_to_pb(request.from_leader())),
        to: request.to_node_id().0,
        last: request.last_log_id().map(log_id_to_pb),
    }
}

pub(crate) fn transfer_from_pb(
    transfer: pb::Transfer,
) -> io::Result<TransferLeaderRequest<TypeConfig>> {
    let last = transfer.last.map(log_id_from_pb);
    Ok(TransferLeaderRequest::new(vote_from_pb(transfer.from)?, NodeId(transfer.to), last))
}

/// Encodes the header of a checkpoint or snapshot: applied index, membership and feature level.
pub(crate) fn encode_header(meta: &super::types::SnapshotMeta, level: FeatureLevel) -> Bytes {
    use prost::Message;
    let membership = meta.last_membership.membership();
    StateHeader {
        version: STATE_VERSION,
        level: level.0,
        applied: meta.last_log_id.as_ref().map(log_id_to_pb),
        membership_log_id: meta.last_membership.log_id().as_ref().map(log_id_to_pb),
        configs: membership
            .get_joint_config()
            .iter()
            .map(|config| Config { voters: config.iter().map(|n| n.0).collect() })
            .collect(),
        nodes: membership.nodes().map(|(id, _)| id.0).collect(),
    }
    .encode_to_vec()
    .into()
}

/// Decodes the header of a checkpoint or snapshot. `known` is this node's highest feature level.
///
/// # Errors
/// `Unsupported` for another format version, or with a [`LevelError`] for a level above `known`.
/// `InvalidData` for a malformed header.
pub(crate) fn decode_header(
    bytes: &[u8],
    known: FeatureLevel,
) -> io::Result<(super::types::SnapshotMeta, FeatureLevel)> {
    use prost::Message;
    let header = StateHeader::decode(bytes).map_err(|_| malformed("state header"))?;
    if header.version != STATE_VERSION {
        return Err(io::Error::new(
            io::ErrorKind::Unsupported,
            format!(
                "state of format {}, this version reads format {STATE_VERSION}",
                header.version
            ),
        ));
    }
    let level = FeatureLevel(header.level);
    LevelError::check(level, known, || "the state of a group".to_owned())?;
    let configs: Vec<std::collections::BTreeSet<NodeId>> =
        header.configs.into_iter().map(|c| c.voters.into_iter().map(NodeId).collect()).collect();
    let nodes: std::collections::BTreeMap<NodeId, openraft::EmptyNode> =
        header.nodes.into_iter().map(|n| (NodeId(n), openraft::EmptyNode {})).collect();
    let membership = if configs.is_empty() {
        super::types::Membership::default()
    } else {
        super::types::Membership::new(configs, nodes).map_err(|e| malformed(&e.to_string()))?
    };
    let meta = super::types::SnapshotMeta {
        last_log_id: header.applied.map(log_id_from_pb),
        last_membership: super::types::StoredMembership::new(
            header.membership_log_id.map(log_id_from_pb),
            membership,
        ),
    };
    Ok((meta, level))
}

/// The version of [`StateHeader`].
const STATE_VERSION: u32 = 2;

#[derive(Clone, PartialEq, prost::Message)]
struct StateHeader {
    #[prost(uint32, tag = "1")]
    version: u32,
    #[prost(message, optional, tag = "2")]
    applied: Option<pb::LogId>,
    #[prost(message, optional, tag = "3")]
    membership_log_id: Option<pb::LogId>,
    #[prost(message, repeated, tag = "4")]
    configs: Vec<Config>,
    #[prost(uint64, repeated, tag = "5")]
    nodes: Vec<u64>,
    #[prost(uint32, tag = "6")]
    level: u32,
}

#[derive(Clone, PartialEq, prost::Message)]
struct Config {
    #[prost(uint64, repeated, tag = "1")]
    voters: Vec<u64>,
}

fn malformed(what: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, format!("malformed {what} from a peer"))
}
