//! Why a command has no reply.

use crate::peers::pb;
use crate::types::NodeId;

/// Why a command has no reply. It may or may not take effect yet: whoever repeats it uses the same
/// invocation.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// This replica does not lead; perhaps that one does.
    #[error("this node does not lead the group")]
    NotLeader(Option<NodeId>),
    /// Too many commands are waiting.
    #[error("the group has too many commands waiting")]
    Busy,
    /// The replica has stopped.
    #[error("the replica has stopped")]
    Stopped,
    /// The replica is out of service until an operator retries, or its files are replaced.
    #[error("the replica is quarantined")]
    Quarantined,
    /// The command exceeds [`COMMAND_BYTES_MAX`](super::COMMAND_BYTES_MAX). It was not taken.
    #[error("the command is too large for the log")]
    TooLarge,
}

/// The reply to a peer's forwarded command.
pub fn propose_error_to(error: &ProposeError) -> pb::ProposeError {
    use pb::propose_error::Reason;
    let (reason, leader) = match error {
        ProposeError::NotLeader(leader) => (Reason::NotLeader, leader.map_or(0, |n| n.0)),
        ProposeError::Busy => (Reason::Busy, 0),
        ProposeError::Stopped => (Reason::Stopped, 0),
        ProposeError::Quarantined => (Reason::Quarantined, 0),
        // Only older nodes forward such a command. This reason keeps them from retrying.
        ProposeError::TooLarge => (Reason::Unintelligible, 0),
    };
    pb::ProposeError {
        reason: reason.into(),
        leader,
    }
}
