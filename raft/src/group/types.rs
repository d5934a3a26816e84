//! Chooses openraft's type parameters, and gives short names to the resulting types.
//!
//! All groups share one configuration, whatever their state machine, so openraft's generic code is
//! compiled once. An entry's data is a [`BatchPayload`], which is a batch of commands. Applying it
//! returns [`BatchReplies`].

use std::fmt;
use std::sync::Arc;

use bytes::{Bytes, BytesMut};
use openraft::EmptyNode;
use openraft::impls::leader_id_std;
use openraft::vote::RaftLeaderIdExt;
use prost::Message;

use crate::command::CommandBatch;
use crate::feature_level::FeatureLevel;
use crate::machine::MachineReply;
use crate::types::NodeId;

/// The longest varint, and so the longest length prefix of a protobuf message.
const LENGTH_BYTES_MAX: usize = 10;

openraft::declare_raft_types!(
    /// The one configuration that all groups of all kinds share. Leader ids follow the Raft paper:
    /// at most one leader a term.
    pub TypeConfig:
        D = BatchPayload,
        R = BatchReplies,
        NodeId = NodeId,
        Node = EmptyNode,
        Term = u64,
        AsyncRuntime = super::runtime::SeededRuntime,
        LeaderId = leader_id_std::LeaderId<u64, NodeId>,
);

/// A batch on its way through the log. Its leader encodes it once, together with its entry; the
/// log, the wire and the state machine share those bytes.
#[derive(Clone)]
pub struct BatchPayload {
    batch: BatchForm,
    /// The feature level needed to apply it.
    pub level: FeatureLevel,
}

#[derive(Clone)]
enum BatchForm {
    /// The batch as its leader built it.
    Formed(Arc<CommandBatch>),
    /// The batch as it was read from the log or from a peer.
    Encoded {
        batch: Bytes,
        /// The encoded entry that it was decoded from, with its log id. Encoding that entry again
        /// gives these bytes.
        entry: Option<(LogId, Bytes)>,
    },
}

impl BatchPayload {
    /// Wraps an encoded [`CommandBatch`] that needs feature level `level`.
    pub fn new(batch: Bytes, level: FeatureLevel) -> BatchPayload {
        let batch = BatchForm::Encoded { batch, entry: None };
        BatchPayload { batch, level }
    }

    /// Wraps a batch that is not encoded yet.
    pub(super) fn unencoded(batch: CommandBatch, level: FeatureLevel) -> BatchPayload {
        let batch = BatchForm::Formed(Arc::new(batch));
        BatchPayload { batch, level }
    }

    /// Wraps a batch together with the encoded `entry` that contains it.
    pub(super) fn of_entry(
        batch: Bytes,
        level: FeatureLevel,
        log_id: LogId,
        entry: Bytes,
    ) -> BatchPayload {
        let entry = Some((log_id, entry));
        let batch = BatchForm::Encoded { batch, entry };
        BatchPayload { batch, level }
    }

    /// The encoded batch.
    pub fn batch(&self) -> Bytes {
        match &self.batch {
            BatchForm::Formed(batch) => batch.encode_to_vec().into(),
            BatchForm::Encoded { batch, .. } => batch.clone(),
        }
    }

    /// Returns the encoded entry that this batch was read from, if that entry had this log id.
    pub(super) fn entry(&self, log_id: &LogId) -> Option<Bytes> {
        match &self.batch {
            BatchForm::Encoded { entry: Some((of, entry)), .. } => {
                (of == log_id).then(|| entry.clone())
            }
            _ => None,
        }
    }

    /// Appends the batch's length and then the encoded batch to `buffer`.
    pub(super) fn write(&self, buffer: &mut BytesMut) {
        let written = match &self.batch {
            BatchForm::Formed(batch) => {
                buffer.reserve(batch.encoded_len() + LENGTH_BYTES_MAX);
                batch.encode_length_delimited(buffer)
            }
            BatchForm::Encoded { batch, .. } => {
                buffer.reserve(batch.len() + LENGTH_BYTES_MAX);
                let length = prost::encode_length_delimiter(batch.len(), buffer);
                buffer.extend_from_slice(batch);
                length
            }
        };
        written.expect("a growable buffer has capacity");
    }
}

impl PartialEq for BatchPayload {
    fn eq(&self, other: &BatchPayload) -> bool {
        (self.batch(), self.level) == (other.batch(), other.level)
    }
}

impl Eq for BatchPayload {}

impl fmt::Display for BatchPayload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bytes = match &self.batch {
            BatchForm::Formed(batch) => batch.encoded_len(),
            BatchForm::Encoded { batch, .. } => batch.len(),
        };
        write!(f, "batch of {bytes} bytes")
    }
}

impl fmt::Debug for BatchPayload {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// Replies to the commands of a batch, in order; empty for entries that carry none.
#[derive(Debug, Default)]
pub struct BatchReplies(pub Vec<MachineReply>);

impl fmt::Display for BatchReplies {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} replies", self.0.len())
    }
}

/// A group's leader in one term.
pub type LeaderId = openraft::alias::LeaderIdOf<TypeConfig>;
/// A term, the node that a replica voted for in it, and whether that node was elected.
pub type Vote = openraft::alias::VoteOf<TypeConfig>;
/// An entry's term and index.
pub type LogId = openraft::alias::LogIdOf<TypeConfig>;
/// A log entry: a batch, a membership change, or a new leader's blank entry.
pub type RaftLogEntry = openraft::alias::EntryOf<TypeConfig>;
/// A group's members.
pub type Membership = openraft::Membership<NodeId, EmptyNode>;
/// A membership and the entry it came from.
pub type StoredMembership = openraft::alias::StoredMembershipOf<TypeConfig>;
/// The metadata of a snapshot.
pub type SnapshotMeta = openraft::alias::SnapshotMetaOf<TypeConfig>;

/// Builds the log id of the entry with this term and index.
pub fn log_id(term: u64, index: u64) -> LogId {
    // The node id is ignored, because a term has only one leader.
    LogId { leader_id: LeaderId::new_committed(term, NodeId(0)), index }
}
