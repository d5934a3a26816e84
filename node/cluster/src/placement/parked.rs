//! Decides which idle replicas stay parked and which are reopened. See `raft/src/groups/parked.rs`.

use raft::command::buffer::SOURCE_ATTRIBUTE;
use raft::command::catalog::{GroupRecord, ResourceType, ShardPhase};
use raft::groups::ReplicaRequest;
use raft::machine::catalog::Catalog;
use raft::types::GroupId;

use super::PlacementTask;
use super::lanes::OpenLane;

/// Whether an idle group must stay open: it is moving, is the source of a move task, is a
/// closing shard, polls a stream, or coordinates functions.
pub(crate) fn has_work(catalog: &Catalog, record: &GroupRecord) -> bool {
    let resource = record.resource.as_ref().map(|key| key.resource_type());
    !record.is_settled()
        || resource == Some(ResourceType::FunctionCoordinators)
        || has_client_work(catalog, record)
}

/// The part of [`has_work`] that callers can cause in any number of groups.
pub(super) fn has_client_work(catalog: &Catalog, record: &GroupRecord) -> bool {
    catalog.move_task_in(GroupId(record.group_id)).is_some()
        || is_closing(catalog, record)
        || polls_stream(catalog, record)
}

/// Whether a group is a buffer of a delivery stream that has a source stream.
fn polls_stream(catalog: &Catalog, group: &GroupRecord) -> bool {
    let key = group.resource.as_ref();
    let key = key.filter(|key| key.resource_type() == ResourceType::DeliveryStream);
    let record = key.and_then(|key| catalog.resource(key));
    record.is_some_and(|record| record.attributes.contains_key(SOURCE_ATTRIBUTE))
}

/// Whether a group is a closing shard.
fn is_closing(catalog: &Catalog, group: &GroupRecord) -> bool {
    let key = group.resource.as_ref();
    let key = key.filter(|key| key.resource_type() == ResourceType::Stream);
    let stream = key.and_then(|key| catalog.resource(key)?.stream.as_ref());
    let shard = stream.and_then(|stream| stream.shard_of_group(group.group_id));
    shard.is_some_and(|shard| shard.phase() == ShardPhase::Closing)
}

impl PlacementTask {
    /// Whether a group that is placed here stays closed.
    pub(super) fn stays_parked(&self, catalog: &Catalog, record: &GroupRecord) -> bool {
        let id = GroupId(record.group_id);
        !has_work(catalog, record)
            && (self.groups.is_parked(id) || self.is_current && self.is_new(record))
    }

    /// Whether this node is an initial member of a group, and has never opened its replica.
    pub(super) fn is_new(&self, record: &GroupRecord) -> bool {
        let id = GroupId(record.group_id);
        let is_bootstrap_member = record.is_initial_member(self.groups.node_id().0);
        let is_used = self.closed_on_disk.contains(&id) || self.used.contains(&id);
        is_bootstrap_member && !is_used && self.groups.quarantine_of(id).is_none()
    }

    /// Handles a request to wake or park a replica.
    pub(super) async fn handle_request(&mut self, request: ReplicaRequest) -> anyhow::Result<()> {
        match request {
            ReplicaRequest::Wake(id) => {
                if !self.is_opening(id) && self.groups.get(id).is_none() {
                    self.open_queue.entry(OpenLane::Requested).or_default().push_back(id);
                    self.open_some();
                }
            }
            ReplicaRequest::Park { id, last, done } => {
                let is_parked = !self.is_opening(id) && self.groups.park_here(id, last).await?;
                self.closed_on_disk.insert(id);
                if is_parked {
                    self.polls.forget(id);
                } else if self.groups.get(id).is_none() {
                    self.queue_placed(&[id].into());
                    self.open_some();
                }
                // The requester may have given up.
                let _ = done.send(is_parked);
            }
        }
        Ok(())
    }
}
