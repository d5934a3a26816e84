//! Encodes log entries, votes and log ids as protobuf messages.
//!
//! The WAL stores opaque bytes, so openraft's types need a stable format. The WAL and the peer
//! transport carry the same bytes, so an entry is encoded only once. Decoding does not copy the
//! entry's batch. The tags are on disk, and must never change or be reused.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use bytes::{Bytes, BytesMut};
use openraft::vote::RaftLeaderId;
use openraft::{EmptyNode, EntryPayload, Membership, RaftTypeConfig};
use prost::Message;

use super::types::{BatchPayload, TypeConfig};
use crate::feature_level::FeatureLevel;
use crate::machine::ParkedMessages;
use crate::machine::queue::GroupLock;
use crate::types::NodeId;

/// A log entry of any group.
pub type RaftLogEntry = <TypeConfig as RaftTypeConfig>::Entry;
/// An entry's term and index.
pub type LogId = openraft::LogId<CommittedLeaderId>;
/// The node that a replica voted for, or follows.
pub type Vote = <TypeConfig as RaftTypeConfig>::Vote;
/// An elected leader. Each term has at most one, so this is just the term.
pub type CommittedLeaderId = <LeaderId as RaftLeaderId>::Committed;

type LeaderId = <TypeConfig as RaftTypeConfig>::LeaderId;

/// The format version that each encoded entry carries.
const VERSION: u32 = 2;

/// Bytes that are not a valid entry, vote or log id, or are from a newer version.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum EntryDecodeError {
    /// The bytes are not a valid record.
    #[error("a log record cannot be decoded: {0}")]
    Malformed(String),
    /// The entry has a format version that this build does not read.
    #[error("a log entry has version {0}, and this build knows versions up to {VERSION}")]
    Version(u32),
}

impl From<prost::DecodeError> for EntryDecodeError {
    fn from(error: prost::DecodeError) -> EntryDecodeError {
        EntryDecodeError::Malformed(error.to_string())
    }
}

impl From<EntryDecodeError> for io::Error {
    fn from(error: EntryDecodeError) -> io::Error {
        io::Error::new(io::ErrorKind::InvalidData, error)
    }
}

#[derive(Clone, PartialEq, Message)]
struct EntryRecord {
    #[prost(uint32, tag = "1")]
    version: u32,
    #[prost(uint64, tag = "2")]
    term: u64,
    #[prost(uint64, tag = "3")]
    index: u64,
    #[prost(oneof = "PayloadRecord", tags = "4, 5, 6")]
    payload: Option<PayloadRecord>,
    /// The feature level that a node needs to apply the entry.
    #[prost(uint32, tag = "7")]
    level: u32,
}

#[derive(Clone, PartialEq, prost::Oneof)]
enum PayloadRecord {
    #[prost(message, tag = "4")]
    Blank(BlankRecord),
    #[prost(bytes = "bytes", tag = "5")]
    Normal(Bytes),
    #[prost(message, tag = "6")]
    Membership(MembershipRecord),
}

/// The protobuf key of [`PayloadRecord::Normal`]: its tag and wire type.
const NORMAL_KEY: u8 = 5 << 3 | 2;

#[derive(Clone, PartialEq, Message)]
struct BlankRecord {}

/// The encoded members of a group.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct MembershipRecord {
    /// One set of voters, or two while the membership changes.
    #[prost(message, repeated, tag = "1")]
    pub configs: Vec<VotersRecord>,
    /// Voters and learners.
    #[prost(uint64, repeated, tag = "2")]
    pub nodes: Vec<u64>,
}

/// A set of voters.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct VotersRecord {
    /// Node ids, ascending.
    #[prost(uint64, repeated, tag = "1")]
    pub voters: Vec<u64>,
}

#[derive(Clone, PartialEq, Message)]
struct LogIdRecord {
    #[prost(uint64, tag = "1")]
    term: u64,
    #[prost(uint64, tag = "2")]
    index: u64,
    /// Set if the log ends here and its group is parked (`groups/parked.rs`).
    #[prost(bool, tag = "3")]
    parked: bool,
    /// A summary of the parked group's messages.
    #[prost(message, optional, tag = "4")]
    kept: Option<ParkedMessages>,
    /// The oldest locks of a parked FIFO partition.
    #[prost(message, repeated, tag = "5")]
    locks: Vec<GroupLock>,
}

#[derive(Clone, PartialEq, Message)]
struct VoteRecord {
    #[prost(uint64, tag = "1")]
    term: u64,
    #[prost(uint64, tag = "2")]
    node: u64,
    #[prost(bool, tag = "3")]
    committed: bool,
}

/// Encodes an entry for the WAL or for a peer.
pub fn encode_entry(entry: &RaftLogEntry) -> Bytes {
    let payload = match &entry.payload {
        EntryPayload::Normal(payload) => return encode_normal(&entry.log_id, payload),
        EntryPayload::Blank => PayloadRecord::Blank(BlankRecord {}),
        EntryPayload::Membership(membership) => {
            PayloadRecord::Membership(MembershipRecord::from(membership))
        }
    };
    let record = EntryRecord { payload: Some(payload), ..head(&entry.log_id) };
    Bytes::from(record.encode_to_vec())
}

/// Encodes the batch directly into the entry's buffer, which saves a copy. This works because
/// concatenated protobuf messages merge into one.
fn encode_normal(log_id: &LogId, payload: &BatchPayload) -> Bytes {
    if let Some(encoded) = payload.entry(log_id) {
        return encoded;
    }
    let tail = EntryRecord { level: payload.level.0, ..EntryRecord::default() };
    let mut buffer = BytesMut::from(head(log_id).encode_to_vec().as_slice());
    buffer.extend_from_slice(&[NORMAL_KEY]);
    payload.write(&mut buffer);
    buffer.extend_from_slice(&tail.encode_to_vec());
    buffer.freeze()
}

fn head(log_id: &LogId) -> EntryRecord {
    EntryRecord {
        version: VERSION,
        term: log_id.committed_leader_id().term,
        index: log_id.index(),
        ..EntryRecord::default()
    }
}

/// Decodes an entry. Its payload shares `bytes`.
///
/// # Errors
/// `InvalidData` with a [`EntryDecodeError`].
pub fn decode_entry(bytes: Bytes) -> io::Result<RaftLogEntry> {
    let record = EntryRecord::decode(bytes.clone()).map_err(EntryDecodeError::from)?;
    if record.version != VERSION {
        return Err(EntryDecodeError::Version(record.version).into());
    }
    let log_id = LogId::new_term_index(record.term, record.index);
    let payload = match record.payload {
        Some(PayloadRecord::Blank(_)) => EntryPayload::Blank,
        Some(PayloadRecord::Normal(batch)) => EntryPayload::Normal(BatchPayload::of_entry(
            batch,
            FeatureLevel(record.level),
            log_id,
            bytes,
        )),
        Some(PayloadRecord::Membership(membership)) => {
            EntryPayload::Membership(membership.try_into()?)
        }
        None => return Err(EntryDecodeError::Malformed("an entry without payload".into()).into()),
    };
    Ok(RaftLogEntry { log_id, payload })
}

/// Encodes a log id, for the WAL's purge marks and commit hints.
pub fn encode_log_id(log_id: &LogId) -> Bytes {
    log_id_record(log_id).encode_to_vec().into()
}

/// Encodes the last log id of a parked group, with a summary of its messages and locks.
pub(super) fn encode_parked(log_id: &LogId, kept: ParkedMessages, locks: Vec<GroupLock>) -> Bytes {
    let record = LogIdRecord {
        parked: true,
        kept: (kept.count > 0).then_some(kept),
        locks,
        ..log_id_record(log_id)
    };
    record.encode_to_vec().into()
}

fn log_id_record(log_id: &LogId) -> LogIdRecord {
    LogIdRecord {
        term: log_id.committed_leader_id().term,
        index: log_id.index(),
        parked: false,
        kept: None,
        locks: Vec::new(),
    }
}

/// Decodes a parked group's last log id and summary. `None` for an ordinary log id.
pub(super) fn decode_parked(bytes: Bytes) -> Option<(LogId, ParkedMessages)> {
    let record = LogIdRecord::decode(bytes).ok()?;
    let log_id = LogId::new_term_index(record.term, record.index);
    record.parked.then(|| (log_id, record.kept.unwrap_or_default()))
}

/// Decodes the locks that [`encode_parked`] was given.
pub(crate) fn decode_locks(bytes: Bytes) -> Vec<GroupLock> {
    LogIdRecord::decode(bytes).unwrap_or_default().locks
}

/// Decodes the result of [`encode_log_id`], and ignores any summary of a parked group.
pub fn decode_log_id(bytes: Bytes) -> Result<LogId, EntryDecodeError> {
    let record = LogIdRecord::decode(bytes)?;
    Ok(LogId::new_term_index(record.term, record.index))
}

/// Encodes a vote for the WAL.
pub fn encode_vote(vote: &Vote) -> Bytes {
    let record = VoteRecord {
        term: vote.leader_id.term,
        node: vote.leader_id.voted_for.0,
        committed: vote.committed,
    };
    Bytes::from(record.encode_to_vec())
}

/// Decodes the result of [`encode_vote`].
pub(crate) fn decode_vote(bytes: Bytes) -> Result<Vote, EntryDecodeError> {
    let record = VoteRecord::decode(bytes)?;
    let node = NodeId(record.node);
    Ok(if record.committed {
        Vote::new_committed(record.term, node)
    } else {
        Vote::new(record.term, node)
    })
}

impl From<&Membership<NodeId, EmptyNode>> for MembershipRecord {
    fn from(membership: &Membership<NodeId, EmptyNode>) -> MembershipRecord {
        let voters = |set: &BTreeSet<NodeId>| VotersRecord {
            voters: set.iter().map(|node| node.0).collect(),
        };
        MembershipRecord {
            configs: membership.get_joint_config().iter().map(voters).collect(),
            nodes: membership.nodes().map(|(node, _)| node.0).collect(),
        }
    }
}

impl TryFrom<MembershipRecord> for Membership<NodeId, EmptyNode> {
    type Error = EntryDecodeError;

    fn try_from(record: MembershipRecord) -> Result<Self, EntryDecodeError> {
        let nodes = record.nodes.into_iter();
        let nodes: BTreeMap<NodeId, EmptyNode> =
            nodes.map(|node| (NodeId(node), EmptyNode::default())).collect();
        let configs: Vec<BTreeSet<NodeId>> = record
            .configs
            .into_iter()
            .map(|config| config.voters.into_iter().map(NodeId).collect())
            .collect();
        // A group has no members before its first entry, but `Membership::new` rejects that.
        if configs.is_empty() && nodes.is_empty() {
            return Ok(Membership::default());
        }
        Membership::new(configs, nodes)
            .map_err(|error| EntryDecodeError::Malformed(error.to_string()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::CommandBatch;

    fn payload(batch: Bytes, level: FeatureLevel) -> BatchPayload {
        BatchPayload::new(batch, level)
    }

    fn entry(payload: EntryPayload<BatchPayload, NodeId, EmptyNode>) -> RaftLogEntry {
        let log_id = LogId::new_term_index(3, 8);
        RaftLogEntry { log_id, payload }
    }

    #[test]
    fn entries_round_trip() {
        let voters = |nodes: &[u64]| nodes.iter().copied().map(NodeId).collect::<BTreeSet<_>>();
        let joint = vec![voters(&[1, 2, 3]), voters(&[2, 3, 4])];
        let membership = Membership::new_with_defaults(joint, [NodeId(9)]);
        for payload in [
            EntryPayload::Blank,
            EntryPayload::Normal(payload(Bytes::from_static(b"batch"), FeatureLevel::FIRST)),
            EntryPayload::Normal(payload(Bytes::new(), FeatureLevel::FIRST)),
            EntryPayload::Normal(payload(Bytes::from_static(b"batch"), FeatureLevel::NEXT)),
            EntryPayload::Membership(membership),
            EntryPayload::Membership(Membership::default()),
        ] {
            let entry = entry(payload);
            assert_eq!(decode_entry(encode_entry(&entry)).unwrap(), entry);
        }
    }

    #[test]
    fn a_batch_is_encoded_with_its_entry() {
        let batch = CommandBatch {
            now_ms: 5,
            seed: 6,
            commands: vec![Bytes::from(vec![7; 1_000]), Bytes::new(), Bytes::from_static(b"x")],
        };
        for level in [FeatureLevel::FIRST, FeatureLevel::NEXT] {
            let encoded = payload(batch.encode_to_vec().into(), level);
            let formed = BatchPayload::unencoded(batch.clone(), level);
            let bytes = encode_entry(&entry(EntryPayload::Normal(formed.clone())));
            assert_eq!(bytes, encode_entry(&entry(EntryPayload::Normal(encoded))));
            assert_eq!(decode_entry(bytes).unwrap().payload, EntryPayload::Normal(formed));
        }
    }

    #[test]
    fn decoding_shares_the_payload() {
        let payload = payload(Bytes::from(vec![7; 1_000]), FeatureLevel::FIRST);
        let bytes = encode_entry(&entry(EntryPayload::Normal(payload)));
        let range = bytes.as_ptr_range();
        let EntryPayload::Normal(payload) = decode_entry(bytes.clone()).unwrap().payload else {
            panic!("another kind came back");
        };
        assert!(range.contains(&payload.batch().as_ptr()));
    }

    #[test]
    fn a_decoded_entry_reuses_its_bytes_unless_its_log_id_changes() {
        let payload = payload(Bytes::from(vec![7; 1_000]), FeatureLevel::FIRST);
        let bytes = encode_entry(&entry(EntryPayload::Normal(payload)));
        let mut read = decode_entry(bytes.clone()).unwrap();
        assert_eq!(encode_entry(&read).as_ptr(), bytes.as_ptr());
        read.log_id = LogId::new_term_index(4, 8);
        let other = decode_entry(encode_entry(&read)).unwrap();
        assert_eq!(other.log_id, read.log_id);
    }

    #[test]
    fn newer_versions_and_nonsense_are_rejected() {
        let newer = EntryRecord { version: 3, ..EntryRecord::default() };
        let rejected = decode_entry(Bytes::from(newer.encode_to_vec())).unwrap_err();
        assert!(rejected.to_string().contains("version 3"), "{rejected}");
        assert!(decode_entry(Bytes::from_static(b"\xff\xff")).is_err());
    }

    #[test]
    fn votes_and_log_ids_round_trip() {
        for vote in [Vote::new(4, NodeId(2)), Vote::new_committed(u64::MAX, NodeId(7))] {
            assert_eq!(decode_vote(encode_vote(&vote)), Ok(vote));
        }
        let log_id = LogId::new_term_index(0, 0);
        assert_eq!(decode_log_id(encode_log_id(&log_id)), Ok(log_id));
    }
}
