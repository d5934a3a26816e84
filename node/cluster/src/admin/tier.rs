//! The node's side of `millrace repair-tier`: it checks an object, and may declare it lost.

use node_core::routing::router::RoutedCommand;
use raft::group::DamagedObject;
use raft::groups::Groups;
use raft::machine::Machine;
use raft::machine::tier::{ObjectId, TierObjects};
use raft::types::GroupId;
use tonic::Status;

use super::pb;
use super::service::AdminRpcService;

impl AdminRpcService {
    /// Only an object that this node has just failed to read is declared lost.
    pub(super) async fn check_tiered_object(
        &self,
        request: pb::CheckObjectRequest,
    ) -> Result<pb::CheckObjectReply, Status> {
        let (groups, id) = (&self.peer_handler.groups, GroupId(request.group));
        let name = request.name.parse::<ObjectId>();
        let name = name.map_err(|()| Status::invalid_argument("that is not an object's name"))?;
        let bucket = groups.bucket().ok_or_else(|| Status::unavailable("the node is starting"))?;
        let group = groups.wake(id).await;
        let group = group.ok_or_else(|| Status::unavailable(format!("{id} is not open")))?;
        group.note_use();
        let Some(object) = group.replica().read(|machine| machine.objects()?.get(name)) else {
            bucket.forget(id, name);
            return Ok(pb::CheckObjectReply::default());
        };
        let damage = bucket.check(id, object).await.map_err(Status::unavailable)?;
        if damage.is_some() && request.accept_loss {
            self.router.compare_tier_locations().await.map_err(Status::failed_precondition)?;
            let (replicas, bytes) = ([groups.node_id()].into(), TierObjects::loss_command(name));
            let lost =
                self.router.command(RoutedCommand { group: id, replicas, bytes, receive: None });
            lost.await.map_err(|error| Status::unavailable(error.to_string()))?;
            bucket.forget(id, name);
        }
        let mut damage = damage.map(describe);
        let times = |it: &Machine| it.as_video()?.times_of_blocks(object.first, object.end);
        if let (Some(damage), Some(times)) = (&mut damage, group.replica().read(times)) {
            (damage.oldest_ms, damage.newest_ms) = (times.0.0, times.1.0);
        }
        Ok(pb::CheckObjectReply { is_whole: damage.is_none(), damage })
    }
}

/// `None` while the node starts.
pub(super) fn state(groups: &Groups) -> Option<pb::TierState> {
    let bucket = groups.bucket()?;
    let health = bucket.health();
    Some(pb::TierState {
        location: bucket.location().unwrap_or_default(),
        error: health.error.unwrap_or_default(),
        damaged: health.damaged.into_iter().map(describe).collect(),
    })
}

fn describe(damage: DamagedObject) -> pb::DamagedObject {
    let DamagedObject { group, object, is_missing } = damage;
    pb::DamagedObject {
        group: group.0,
        name: object.id.to_string(),
        is_missing,
        first: object.first,
        end: object.end,
        oldest_ms: object.oldest.0,
        newest_ms: object.newest.0,
    }
}
