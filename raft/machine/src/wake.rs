//! Reasons to wake a background worker after an entry is applied.
//!
//! Some entries leave work that a pure state machine cannot do, such as delivering messages to
//! another group. The machine reports a reason, and the leader's node wakes the worker for it.
//! These reasons are hints, and not part of the replicated state. A lost one only causes a delay.

use raft_types::GroupId;

/// A reason for the leader's node to check a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum WorkerWake {
    /// The group may have another leader: the first entry of a term was applied, or the replica was
    /// opened. Every worker is woken, to continue the work of the last leader.
    NewLeader,
    /// The outbox has entries, which a worker must deliver to their targets.
    Outbox,
    /// Messages have come from other groups. If they are for endpoints, the partition's leader
    /// delivers them.
    Arrived,
    /// A topic has messages that a worker must still deliver to some subscribers.
    Published,
    /// A delivery stream's buffer has changed, so a flush may be due.
    Buffered,
    /// An item with [`WORK_PREFIX`](crate::command::items::WORK_PREFIX) was written.
    WorkItem,
    /// The partition's settings changed, so more messages may have expired or be due.
    Settings,
    /// The group's placement changed. Its leader changes the membership or transfers leadership.
    Placement(GroupId),
    /// A move task has started to move messages out of this partition. The partition's leader runs
    /// its part of the task.
    MoveTask(GroupId),
}

impl WorkerWake {
    /// The group to check, given the group whose entry caused the wake.
    pub fn group(self, own_group: GroupId) -> GroupId {
        match self {
            WorkerWake::NewLeader
            | WorkerWake::Outbox
            | WorkerWake::Arrived
            | WorkerWake::Published
            | WorkerWake::Buffered
            | WorkerWake::WorkItem
            | WorkerWake::Settings => own_group,
            WorkerWake::Placement(group) | WorkerWake::MoveTask(group) => group,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use bytes::Bytes;
    use prost::Message as _;

    use super::*;
    use crate::command::CommandBatch;
    use crate::command::catalog::{
        CatalogCommand, CatalogOp, CreateResource, NodeRecord, ResourceKey,
    };
    use crate::command::move_tasks::StartMoveTask;
    use crate::{Machine, MachineKind};

    fn key(name: &str) -> ResourceKey {
        ResourceKey {
            account: "000000000000".to_owned(),
            region: "us-east-1".to_owned(),
            name: name.to_owned(),
            ..ResourceKey::default()
        }
    }

    fn create(name: &str, attributes: &[(&str, &str)]) -> CatalogOp {
        let attributes = attributes.iter().map(|(key, value)| ((*key).into(), (*value).into()));
        CatalogOp::CreateResource(CreateResource {
            key: Some(key(name)),
            complete: attributes.collect(),
            partitions: 2,
            replicas: 1,
            ..CreateResource::default()
        })
    }

    fn wakes(catalog: &mut Machine, op: CatalogOp) -> BTreeSet<WorkerWake> {
        let command = CatalogCommand::new(Bytes::new(), op);
        catalog.apply(&CommandBatch {
            now_ms: 1_000,
            commands: vec![command.encode_to_vec().into()],
            ..CommandBatch::default()
        });
        catalog.take_wakes()
    }

    #[test]
    fn the_catalog_wakes_the_leaders_of_groups_that_must_change() {
        let mut catalog = Machine::new(MachineKind::Catalog);
        let node = NodeRecord { node_id: 1, ..NodeRecord::default() };
        let none = BTreeSet::new();
        assert_eq!(wakes(&mut catalog, CatalogOp::RegisterNode(node)), none);
        let placed = |groups: [u64; 2]| groups.map(|id| WorkerWake::Placement(GroupId(id))).into();
        assert_eq!(wakes(&mut catalog, create("dead", &[])), placed([1, 2]));
        let arn = "arn:aws:sqs:us-east-1:000000000000:dead";
        let policy = format!(r#"{{"deadLetterTargetArn":"{arn}","maxReceiveCount":1}}"#);
        let source = create("source", &[("RedrivePolicy", &policy)]);
        assert_eq!(wakes(&mut catalog, source), placed([3, 4]));

        let start = CatalogOp::StartMoveTask(StartMoveTask {
            source: Some(key("dead")),
            tasks_max: 1,
            ..StartMoveTask::default()
        });
        let parts = [1, 2].map(|id| WorkerWake::MoveTask(GroupId(id)));
        assert_eq!(wakes(&mut catalog, start.clone()), parts.into());
        assert_eq!(wakes(&mut catalog, start), none, "one runs already");
    }
}
