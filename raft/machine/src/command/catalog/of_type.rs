//! Wraps operations on resources other than queues.
//!
//! The wrapper names the resource's type, so that a version which lacks that type never mistakes it
//! for a queue.

use bytes::Bytes;
use prost::Message as _;

use super::records::{ResourceKey, ResourceType};
use super::{CatalogCommand, CatalogOp};

/// An operation on a resource other than a queue. It needs the feature level of that type.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct OfType {
    /// The type of the resource.
    #[prost(enumeration = "ResourceType", tag = "1")]
    pub resource_type: i32,
    /// The operation, in a [`CatalogCommand`] without an invocation.
    #[prost(bytes = "bytes", tag = "2")]
    pub command: Bytes,
}

impl CatalogCommand {
    /// A command as it is proposed.
    pub fn new(invocation: Bytes, op: CatalogOp) -> CatalogCommand {
        let resource_type = op.resource().map_or(0, |key| key.resource_type);
        let op = match resource_type == i32::from(ResourceType::Queue) {
            true => op,
            false => {
                let inner = CatalogCommand { invocation: Bytes::new(), op: Some(op) };
                CatalogOp::OfType(OfType { resource_type, command: inner.encode_to_vec().into() })
            }
        };
        CatalogCommand { invocation, op: Some(op) }
    }

    /// The operation. None if its resource is of a type that this version does not know, or that
    /// the command does not name: a catalog must not take such a resource for a queue.
    pub fn into_op(self) -> Option<CatalogOp> {
        let (op, resource_type) = match self.op? {
            CatalogOp::OfType(of_type) => {
                ResourceType::try_from(of_type.resource_type).ok()?;
                let op = CatalogCommand::decode(of_type.command).ok()?.op?;
                op.resource()?;
                (op, of_type.resource_type)
            }
            op => (op, ResourceType::Queue.into()),
        };
        let is_named = op.resource().is_none_or(|key| key.resource_type == resource_type);
        is_named.then_some(op)
    }
}

impl CatalogOp {
    /// The resource that it targets; `None` for cluster operations and transactions.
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

    /// Whether it concerns nodes or groups rather than a resource.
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
            | CatalogOp::Transaction(_)
            | CatalogOp::OfType(_) => false,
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
    fn operations_on_queues_travel_as_before_there_were_types() {
        let command = CatalogCommand::new(Bytes::new(), delete(0));
        assert_eq!(command.op, Some(delete(0)));
        assert_eq!(command.into_op(), Some(delete(0)));
    }

    #[test]
    fn a_resource_of_an_unknown_or_unnamed_type_is_not_taken_for_a_queue() {
        let unknown = CatalogCommand::new(Bytes::new(), delete(70));
        assert!(matches!(unknown.op, Some(CatalogOp::OfType(_))));
        assert_eq!(unknown.into_op(), None);
        let unnamed = CatalogCommand { invocation: Bytes::new(), op: Some(delete(70)) };
        assert_eq!(unnamed.into_op(), None);
    }

    #[test]
    fn the_type_that_the_command_names_is_that_of_the_resource() {
        let topic = ResourceType::Topic.into();
        let mut command = CatalogCommand::new(Bytes::new(), delete(topic));
        assert_eq!(command.clone().into_op(), Some(delete(topic)));
        if let Some(CatalogOp::OfType(of_type)) = &mut command.op {
            of_type.resource_type = ResourceType::Queue.into();
        }
        assert_eq!(command.into_op(), None);
    }
}
