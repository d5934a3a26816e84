//! Transfers a group's leadership at an operator's request.

use node_core::routing::catalog::CatalogView;
use raft::command::catalog::CatalogOp;
use raft::command::cluster::MoveGroup;
use raft::types::{GroupId, NodeId};
use tonic::{Response, Status};

use super::pb;
use super::pb::admin_client::AdminClient;
use super::service::AdminRpcService;
use crate::placement::leader_transfer;

impl AdminRpcService {
    /// Puts the node first in the group's replica list, which makes it the preferred leader.
    pub(super) async fn transfer_leadership(
        &self,
        request: pb::TransferRequest,
    ) -> Result<Response<pb::Done>, Status> {
        let pb::TransferRequest { group, node } = request;
        let catalog = self.internal()?.catalog;
        // The planner would take the leadership away again at once.
        if catalog.read(|c| c.is_draining(node)) {
            return Err(Status::failed_precondition(format!(
                "node {node} is being drained and cannot become leader; to cancel the drain: \
                 millrace cluster drain {node} --undo"
            )));
        }
        if GroupId(group) == GroupId::CATALOG {
            return self.transfer_catalog(&catalog, NodeId(node)).await;
        }
        let record = catalog.read(|c| c.group(GroupId(group)).cloned());
        let record =
            record.ok_or_else(|| Status::not_found(format!("there is no group {group}")))?;
        if !record.replicas.contains(&node) {
            return Err(Status::failed_precondition(format!(
                "node {node} has no replica of group {group}; nodes {:?} have one",
                record.replicas
            )));
        }
        let rest = record.replicas.iter().copied().filter(|other| *other != node);
        let placed = MoveGroup {
            group_id: group,
            version: record.version,
            replicas: std::iter::once(node).chain(rest).collect(),
        };
        self.order(CatalogOp::MoveGroup(placed)).await
    }

    /// The catalog has no record of itself: its leader is asked directly.
    async fn transfer_catalog(
        &self,
        catalog: &CatalogView,
        to: NodeId,
    ) -> Result<Response<pb::Done>, Status> {
        let group = catalog.group();
        let leadership = group.leadership();
        let no_leader = || Status::unavailable("the catalog has no leader");
        if leadership.leads {
            if to == group.node_id() {
                return Ok(Response::new(pb::Done {}));
            }
            if !group.members().0.contains(&to) {
                return Err(Status::failed_precondition(format!(
                    "node {to} is not a voter in the catalog"
                )));
            }
            let handed_over = leader_transfer::hand_over(group, catalog.peers(), |node| node == to);
            handed_over.await.map_err(|e| Status::unavailable(e.to_string()))?;
            return Ok(Response::new(pb::Done {}));
        }
        let leader = leadership.leader.ok_or_else(no_leader)?;
        let nodes = catalog.nodes();
        let leader = nodes.iter().find(|n| n.node_id == leader.0).ok_or_else(no_leader)?;
        let channel = raft::peers::connect(self.env.net.clone(), &leader.peer_address)
            .await
            .map_err(|e| Status::unavailable(e.to_string()))?;
        let request = pb::TransferRequest { group: GroupId::CATALOG.0, node: to.0 };
        AdminClient::new(channel).transfer(request).await
    }
}
