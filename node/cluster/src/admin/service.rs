//! The admin service. Changes to the cluster are catalog commands, so any node can accept them. The
//! planner and the group leaders carry them out (`placement`).
//!
//! `roles.rs` has checked the caller's role before a call arrives here.

use std::sync::Arc;
use std::time::Duration;

use node_core::journal::Journal;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::Router;
use raft::command::catalog::{CatalogAnswer, CatalogOp, CatalogRejection, RejectionReason};
use raft::command::cluster::{DrainNode, RecoverGroup, RemoveNode};
use raft::env::Env;
use raft::quarantine::QuarantineCause;
use raft::types::GroupId;
use tonic::{Request, Response, Status};

use super::{pb, status};
use crate::cluster::feature_levels::{self, HoldError};
use crate::cluster::peer_handler::PeerHandler;
use crate::cluster::readiness::Readiness;
use crate::placement::hold::RestoreHold;

/// How long a change waits for the local catalog replica to apply it.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(2);

/// One node's admin service.
#[derive(Clone)]
pub(crate) struct AdminRpcService {
    /// The node's environment.
    pub env: Env,
    /// This node's event journal.
    pub journal: Journal,
    /// Provides this node's record and its catalog client.
    pub peer_handler: Arc<PeerHandler>,
    /// This node's readiness.
    pub readiness: Readiness,
    pub(crate) hold: RestoreHold,
    pub(crate) router: Arc<Router>,
}

impl AdminRpcService {
    pub(super) fn internal(&self) -> Result<InternalClient, Status> {
        let internal = self.peer_handler.internal.read().clone();
        internal.ok_or_else(|| match self.peer_handler.groups.quarantine_of(GroupId::CATALOG) {
            // Its text names the way out.
            Some(quarantine) if quarantine.broken.cause == QuarantineCause::Damage => {
                Status::unavailable(quarantine.to_string())
            }
            Some(quarantine) => Status::unavailable(format!(
                "{quarantine}; retry it on this node with `millrace cluster retry catalog`"
            )),
            None => Status::unavailable(match self.readiness.blockers().reason() {
                Some(reason) => format!("this node has not joined a cluster yet: {reason}"),
                None => "this node has not joined a cluster yet".to_owned(),
            }),
        })
    }

    pub(super) async fn order(&self, op: CatalogOp) -> Result<Response<pb::Done>, Status> {
        let internal = self.internal()?;
        let answer = internal.catalog(op).await;
        if let CatalogAnswer::Rejected(rejection) =
            answer.map_err(|e| Status::unavailable(e.to_string()))?
        {
            return Err(rejected(&rejection));
        }
        // The operator's next query reads this node's state. The change is committed even if this
        // node does not catch up in time.
        drop(internal.catalog.catch_up(CATCH_UP_TIMEOUT).await);
        Ok(Response::new(pb::Done {}))
    }
}

#[tonic::async_trait]
impl pb::admin_server::Admin for AdminRpcService {
    async fn status(
        &self,
        _: Request<pb::StatusRequest>,
    ) -> Result<Response<pb::ClusterStatus>, Status> {
        let catalog = self.internal()?.catalog;
        let seen = status::of_cluster(&self.router, Some(&catalog)).await;
        let mut seen = seen.ok_or_else(|| Status::unavailable(status::TIMED_OUT))?;
        seen.restore = self.hold.name().to_owned();
        Ok(Response::new(seen))
    }

    async fn events(
        &self,
        request: Request<pb::EventsRequest>,
    ) -> Result<Response<pb::EventsReply>, Status> {
        self.gather_events(request.into_inner()).await.map(Response::new)
    }

    async fn drain(
        &self,
        request: Request<pb::DrainRequest>,
    ) -> Result<Response<pb::Done>, Status> {
        let pb::DrainRequest { node, drain } = request.into_inner();
        let drain = DrainNode { node_id: node, drain };
        self.order(CatalogOp::DrainNode(drain)).await
    }

    async fn remove(
        &self,
        request: Request<pb::RemoveRequest>,
    ) -> Result<Response<pb::Done>, Status> {
        let node_id = request.into_inner().node;
        if self.internal()?.catalog.read(|c| c.is_removed(node_id)) {
            return Err(Status::failed_precondition(format!(
                "node {node_id} was already removed from the cluster"
            )));
        }
        self.order(CatalogOp::RemoveNode(RemoveNode { node_id })).await
    }

    async fn retry(
        &self,
        request: Request<pb::RetryRequest>,
    ) -> Result<Response<pb::RetryReply>, Status> {
        self.retry_replicas(request.into_inner()).await.map(Response::new)
    }

    async fn verify(
        &self,
        request: Request<pb::VerifyRequest>,
    ) -> Result<Response<pb::Verified>, Status> {
        let group = GroupId(request.into_inner().group);
        let replica = self.peer_handler.groups.get(group);
        let replica = replica
            .ok_or_else(|| Status::not_found(format!("{group} is not open on this node")))?;
        let pass = replica.verify(Duration::ZERO).await;
        let pass = pass.map_err(|e| Status::unavailable(e.to_string()))?;
        Ok(Response::new(pb::Verified {
            node: self.peer_handler.this_node.node_id,
            pass: pass.pass,
            slices: pass.slices,
            ..pb::Verified::default()
        }))
    }

    async fn check_object(
        &self,
        request: Request<pb::CheckObjectRequest>,
    ) -> Result<Response<pb::CheckObjectReply>, Status> {
        self.check_tiered_object(request.into_inner()).await.map(Response::new)
    }

    async fn upgrade(
        &self,
        request: Request<pb::UpgradeRequest>,
    ) -> Result<Response<pb::Done>, Status> {
        let hold = request.into_inner().hold;
        match feature_levels::hold(&self.internal()?, hold).await {
            Ok(()) => Ok(Response::new(pb::Done {})),
            Err(HoldError::Rejected(rejection)) => Err(rejected(&rejection)),
            Err(error) => Err(Status::unavailable(error.to_string())),
        }
    }

    async fn transfer(
        &self,
        request: Request<pb::TransferRequest>,
    ) -> Result<Response<pb::Done>, Status> {
        self.transfer_leadership(request.into_inner()).await
    }

    async fn accept_loss(
        &self,
        request: Request<pb::AcceptLossRequest>,
    ) -> Result<Response<pb::LostPayloads>, Status> {
        self.give_up_payloads(request.into_inner()).await.map(Response::new)
    }

    async fn unsafe_recover(
        &self,
        request: Request<pb::UnsafeRecoverRequest>,
    ) -> Result<Response<pb::Done>, Status> {
        let request = request.into_inner();
        if GroupId(request.group) == GroupId::CATALOG {
            return Err(Status::failed_precondition(
                "to recover the catalog, stop the node and use --data-dir",
            ));
        }
        let recover = RecoverGroup {
            group_id: request.group,
            version: request.version,
            survivor: request.survivor,
            epoch: request.epoch,
            begins_empty: request.empty,
        };
        self.order(CatalogOp::RecoverGroup(recover)).await
    }
}

pub(super) fn rejected(rejection: &CatalogRejection) -> Status {
    let subject = &rejection.subject;
    match rejection.reason() {
        RejectionReason::NoSuchNode => Status::not_found(format!("there is no node {subject}")),
        RejectionReason::NodeRemoved => {
            Status::failed_precondition(format!("node {subject} was removed from the cluster"))
        }
        RejectionReason::NodeHasReplicas => Status::failed_precondition(format!(
            "the node still has {subject} replicas; drain it first (millrace cluster drain NODE \
             --wait), or remove it as lost (remove NODE --lost)"
        )),
        RejectionReason::NodeBelowLevel => Status::failed_precondition(format!(
            "the cluster is at feature level {subject}, which that node does not support"
        )),
        RejectionReason::BadPlacement => {
            Status::failed_precondition(format!("that node has no replica of group {subject}"))
        }
        RejectionReason::NoSuchGroup => Status::not_found(format!("there is no group {subject}")),
        RejectionReason::GroupChanged => {
            Status::aborted(format!("group {subject} was moved concurrently; try again"))
        }
        other => Status::internal(format!("{other:?} {subject}")),
    }
}
