//! Finds what a catalog operation applies to: one resource, or the cluster.
//!
//! The catalog validates names and checks limits once, before it dispatches an operation. These
//! functions give that code the operation's resource, whatever the operation is.

use bytes::Bytes;

use super::records::{ResourceKey, ResourceType};
use super::{CatalogCommand, CatalogOp};

impl CatalogCommand {
    pub fn new(invocation: Bytes, op: CatalogOp) -> CatalogCommand {
        CatalogCommand { invocation, op: Some(op), room: None }
    }

    /// The operation. `None` if its resource has an unknown type, which would decode as a queue.
    pub fn into_op(self) -> Option<CatalogOp> {
        let is_known = |key: &ResourceKey| ResourceType::try_from(key.resource_type).is_ok();
        self.op.filter(|op| op.resource().is_none_or(is_known))
    }
}

impl CatalogOp {
    /// The targeted resource; `None` for cluster operations and transactions.
    pub fn resource(&self) -> Option<&ResourceKey> {
        match self {
            CatalogOp::CreateResource(create) => create.key.as_ref(),
            CatalogOp::DeleteResource(key) => Some(key),
            CatalogOp::SetAttributes(set) => set.key.as_ref(),
            CatalogOp::TagResource(tag) => tag.key.as_ref(),
            CatalogOp::UntagResource(untag) => untag.key.as_ref(),
            CatalogOp::AddPermission(add) => add.key.as_ref(),
            CatalogOp::RemovePermission(remove) => remove.key.as_ref(),
            CatalogOp::StartMoveTask(start) => start.source.as_ref(),
            CatalogOp::CancelMoveTask(cancel) => cancel.source.as_ref(),
            CatalogOp::AddPartitions(add) => add.key.as_ref(),
            CatalogOp::EndShard(end) => end.key.as_ref(),
            CatalogOp::SetStream(set) => set.key.as_ref(),
            _ => None,
        }
    }

    /// Whether the operation concerns nodes or groups rather than a resource.
    pub(crate) fn is_of_cluster(&self) -> bool {
        match self {
            CatalogOp::RegisterNode(_)
            | CatalogOp::ReportMoveTask(_)
            | CatalogOp::MoveGroup(_)
            | CatalogOp::Restore(_)
            | CatalogOp::SettleGroup(_)
            | CatalogOp::DrainNode(_)
            | CatalogOp::RemoveNode(_)
            | CatalogOp::AdmitNode(_)
            | CatalogOp::RaiseLevel(_)
            | CatalogOp::RecoverGroup(_)
            | CatalogOp::CloseReplicas(_)
            | CatalogOp::EnterEpoch(_) => true,
            CatalogOp::CreateResource(_)
            | CatalogOp::DeleteResource(_)
            | CatalogOp::SetAttributes(_)
            | CatalogOp::TagResource(_)
            | CatalogOp::UntagResource(_)
            | CatalogOp::AddPermission(_)
            | CatalogOp::RemovePermission(_)
            | CatalogOp::StartMoveTask(_)
            | CatalogOp::CancelMoveTask(_)
            | CatalogOp::AddPartitions(_)
            | CatalogOp::SetStream(_)
            | CatalogOp::EndShard(_)
            | CatalogOp::Transaction(_) => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn delete(resource_type: i32) -> CatalogOp {
        CatalogOp::DeleteResource(ResourceKey {
            resource_type,
            name: "name".into(),
            ..ResourceKey::default()
        })
    }

    #[test]
    fn a_resource_of_an_unknown_type_is_not_taken_for_a_queue() {
        let op = |number| CatalogCommand::new(Bytes::new(), delete(number)).into_op();
        let topic = ResourceType::Topic.into();
        assert_eq!(op(topic), Some(delete(topic)));
        assert_eq!(op(70), None);
    }
}
