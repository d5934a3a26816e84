//! Keeps nodes that are too old out of the cluster during a rolling upgrade.
//!
//! A feature level names a set of log and state formats. Each end of a stream announces the highest
//! level that it supports. A node below the cluster's level could not apply new entries, so both
//! the calling and the accepting end reject it.

use tonic::Status;

use crate::feature_level::FeatureLevel;
use crate::types::NodeId;

/// Rejects a node below the cluster's level.
pub(super) fn check(
    node: NodeId,
    known: FeatureLevel,
    required: FeatureLevel,
) -> Result<(), Status> {
    if known >= required {
        return Ok(());
    }
    Err(Status::failed_precondition(format!(
        "node {node} knows levels up to {known}, and the cluster has level {required}: run a newer \
         version of Millrace there"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_below_the_required_level_is_rejected() {
        assert!(check(NodeId(3), FeatureLevel::LATEST, FeatureLevel::NEXT).is_err());
        assert!(check(NodeId(3), FeatureLevel::NEXT, FeatureLevel::LATEST).is_ok());
    }
}
