//! Asks nodes for what they keep in memory. A call's head names the question, and the payloads are
//! JSON. A node does not answer a question that it does not know.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use futures::future::join_all;
use node_core::routing::catalog::Partition;
use node_core::routing::router::ServiceCallError;
use node_core::service::Backend;
use raft::peers::pb::{ServiceCall, ServiceMessage};
use raft::types::NodeId;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::Admin;

/// How long any node, and how long a leader, may take to answer.
const TIMEOUT: Duration = Duration::from_secs(1);
const LEADER_TIMEOUT: Duration = Duration::from_secs(5);

/// A question to a node. The asking node has checked the caller's permissions.
pub(crate) trait Question: Serialize + DeserializeOwned {
    /// Its name between nodes. An incompatible change needs a new name.
    const NAME: &'static str;
    type Answer: Serialize + DeserializeOwned;

    async fn answer(self, admin: &Admin) -> Option<Self::Answer>;
}

/// The answers of all nodes that gave one in time, including this node.
pub(crate) async fn ask_all<Q: Question>(
    backend: &Backend,
    question: &Q,
) -> BTreeMap<NodeId, Q::Answer> {
    let nodes = backend.catalog.nodes().into_iter().map(|node| NodeId(node.node_id));
    let answers =
        nodes.map(|node| async move { Some((node, ask(backend, node, question).await?)) });
    join_all(answers).await.into_iter().flatten().collect()
}

/// The answer of one node, if it gives one in time.
pub(crate) async fn ask<Q: Question>(
    backend: &Backend,
    node: NodeId,
    question: &Q,
) -> Option<Q::Answer> {
    let answer = backend.router.call_service_at(node, call(question), TIMEOUT).await?;
    serde_json::from_slice(&answer.payload).ok()
}

/// The answer of the leader of a partition that is not parked.
pub(crate) async fn ask_leader<Q: Question>(
    backend: &Backend,
    partition: &Partition,
    question: &Q,
) -> Result<Q::Answer, ServiceCallError> {
    let answer = backend.router.call_service(partition, call(question), LEADER_TIMEOUT).await?;
    serde_json::from_slice(&answer.payload).map_err(|_| ServiceCallError::Lost)
}

fn call<Q: Question>(question: &Q) -> ServiceCall {
    ServiceCall {
        service: api_admin::SERVICE.signing_name.to_owned(),
        message: message(Q::NAME, question),
    }
}

pub(crate) fn message(name: &'static str, value: &impl Serialize) -> Option<ServiceMessage> {
    Some(ServiceMessage {
        head: Bytes::from_static(name.as_bytes()),
        payload: serde_json::to_vec(value).ok()?.into(),
    })
}
