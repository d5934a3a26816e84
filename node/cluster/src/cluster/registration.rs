//! Registers nodes in the catalog: this node, and nodes that want to join.

use std::sync::Arc;

use bytes::Bytes;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::{RoutedCommand, Router};
use prost::Message;
use raft::command::catalog::{
    CatalogAnswer, CatalogCommand, CatalogOp, CatalogReply, NodeRecord, RejectionReason,
};
use raft::command::cluster::AdmitNode;
use raft::peers::pb;
use raft::types::{GroupId, NodeId};

/// A failed registration.
pub(super) enum RegistrationError {
    /// The node was rejected permanently.
    Rejected(String),
    /// The node was removed from the cluster.
    Removed(String),
    /// A retry may succeed.
    Retryable(String),
}

/// Writes a node's record into the catalog.
///
/// # Errors
/// See [`RegistrationError`].
pub(super) async fn register(router: &Router, record: NodeRecord) -> Result<(), RegistrationError> {
    let node_id = record.node_id;
    let command = CatalogCommand::new(Bytes::new(), CatalogOp::RegisterNode(record));
    let command = RoutedCommand {
        group: GroupId::CATALOG,
        replicas: Arc::from([] as [NodeId; 0]),
        bytes: command.encode_to_vec().into(),
        receive: None,
    };
    let reply = router.command(command).await;
    let reply = reply.map_err(|error| RegistrationError::Retryable(error.to_string()))?;
    match reply.into_message().and_then(|reply: CatalogReply| reply.answer) {
        Some(CatalogAnswer::Done(_)) => Ok(()),
        Some(CatalogAnswer::Rejected(rejection)) => Err(match rejection.reason() {
            RejectionReason::NodeIdTaken => RegistrationError::Rejected(number_taken(node_id)),
            RejectionReason::NodeRemoved => RegistrationError::Removed(removed(node_id)),
            RejectionReason::NodeBelowLevel => {
                RegistrationError::Rejected(below_level(node_id, &rejection.subject))
            }
            other => RegistrationError::Rejected(format!("{other:?}")),
        }),
        other => Err(RegistrationError::Retryable(format!("unexpected reply {other:?}"))),
    }
}

/// Registers a node that wants to join this cluster.
pub(super) async fn register_joiner(
    router: &Router,
    requester: NodeRecord,
    mut reply: pb::HelloReply,
) -> pb::HelloReply {
    match register(router, requester).await {
        Ok(()) => reply.joined = true,
        Err(RegistrationError::Rejected(reason) | RegistrationError::Removed(reason)) => {
            reply.rejection = reason
        }
        Err(RegistrationError::Retryable(reason)) => {
            tracing::debug!(reason, "a node could not join yet")
        }
    }
    reply
}

/// Registers a node that accepts any node id.
pub(super) async fn admit(
    internal: &InternalClient,
    requester: NodeRecord,
    above: u64,
    mut reply: pb::HelloReply,
) -> pb::HelloReply {
    let node_id = requester.node_id;
    let admit = AdmitNode { node: Some(requester), above };
    match internal.catalog(CatalogOp::AdmitNode(admit)).await {
        Ok(CatalogAnswer::Node(node)) => {
            reply.joined = true;
            reply.number = node.node_id;
        }
        Ok(CatalogAnswer::Rejected(rejection))
            if rejection.reason() == RejectionReason::NodeBelowLevel =>
        {
            reply.rejection = below_level(node_id, &rejection.subject);
        }
        Ok(answer) => tracing::warn!(?answer, "could not assign a node id"),
        Err(error) => tracing::debug!(%error, "a node could not join yet"),
    }
    reply
}

pub(super) fn number_taken(node_id: u64) -> String {
    format!(
        "node {node_id} is already a member with another data directory; a node that lost its \
         directory needs a new id: start it with --renumber, then run `millrace cluster remove \
         {node_id} --lost`"
    )
}

pub(super) fn removed(node_id: u64) -> String {
    format!("node {node_id} was removed from the cluster, and its id cannot be reused")
}

fn below_level(node_id: u64, level: &str) -> String {
    format!(
        "the cluster is at feature level {level}, which the version of Millrace on node {node_id} \
         does not support: upgrade that node"
    )
}
