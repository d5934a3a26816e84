//! Feature levels between peers. Each end of a stream announces the highest level that it supports.
//!
//! A node below the cluster's level is rejected, and a node is never sent a call that it does not
//! know.

use tonic::Status;

use super::pb::frame::Body;
use crate::feature_level::Level;
use crate::types::NodeId;

/// Rejects a node below the cluster's level.
pub(super) fn check(node: NodeId, known: Level, required: Level) -> Result<(), Status> {
    if known >= required {
        return Ok(());
    }
    Err(Status::failed_precondition(format!(
        "node {node} knows levels up to {known}, and the cluster has level {required}: run a newer \
         version of Millrace there"
    )))
}

/// The level that a node must know to handle a call. `table::FRAMES` lists them by tag.
pub(super) fn needed(call: &Body) -> Level {
    match call {
        Body::Append(_)
        | Body::Vote(_)
        | Body::PreVote(_)
        | Body::Transfer(_)
        | Body::Command(_)
        | Body::ReadIndex(_)
        | Body::Counts(_)
        | Body::Cancel(_)
        | Body::Sizes(_)
        | Body::NodeState(_)
        | Body::Park(_)
        | Body::NodeHeartbeat(_)
        | Body::AppendReply(_)
        | Body::BallotReply(_)
        | Body::TransferReply(_)
        | Body::CommandReply(_)
        | Body::ReadIndexReply(_)
        | Body::CountsReply(_)
        | Body::SizesReply(_)
        | Body::NodeStateReply(_)
        | Body::ParkReply(_)
        | Body::NodeHeartbeatReply(_)
        | Body::Failure(_) => Level::ZERO,
        Body::ServiceCall(_) | Body::ServiceReply(_) => Level::THIRTEEN,
    }
}

#[cfg(test)]
mod tests {
    use prost::Message;

    use super::super::pb::Frame;
    use super::*;
    use crate::feature_level::table;

    #[test]
    fn each_call_needs_the_level_that_the_table_says() {
        for tag in 3..=64_u32 {
            // A frame with an empty body of that tag.
            let mut bytes = Vec::new();
            prost::encode_length_delimiter((tag << 3 | 2) as usize, &mut bytes).unwrap();
            bytes.push(0);
            let body = Frame::decode(&bytes[..]).unwrap().body;
            assert_eq!(
                body.as_ref().map(needed),
                table::FRAMES.level_of(tag),
                "call {tag}: {body:?}"
            );
        }
    }

    #[test]
    fn a_node_below_the_required_level_is_rejected() {
        assert!(check(NodeId(3), Level(7), Level::EIGHT).is_err());
        assert!(check(NodeId(3), Level::NINE, Level::EIGHT).is_ok());
    }
}
