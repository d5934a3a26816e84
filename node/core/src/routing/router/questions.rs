//! Asks one node, all nodes or a group's leader for what they know locally.
//!
//! Status reports and the console use this. It needs no log and no majority, so it works while the
//! cluster is in trouble. A question is a service call whose head is the question's name, and whose
//! payload is JSON. The answering node trusts its peers, so the asking node must have checked its
//! caller's permissions.

use std::collections::BTreeMap;
use std::time::Duration;

use bytes::Bytes;
use futures::future::join_all;
use raft::peers::pb::{ServiceCall, ServiceMessage};
use raft::types::NodeId;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{Router, ServiceCallError};
use crate::routing::catalog::Partition;

/// How long a leader may take to answer.
const LEADER_TIMEOUT: Duration = Duration::from_secs(5);
/// A larger answer is not sent, so that each answer fits into one message between peers.
const ANSWER_BYTES_MAX: usize = 48 << 20;

/// The part of a node that answers some questions.
pub trait Answerer {
    /// A service's signing name, or [`NODE`](crate::routing::local::NODE).
    const SERVICE: &'static str;
    /// Whether the asking node tries to connect to a node that seems to be down. It then never
    /// misses a node that has just restarted, but waits longer for one that is cut off.
    const IS_WORTH_CONNECTING: bool;
}

/// A question to a node.
pub trait NodeQuestion: Serialize + DeserializeOwned {
    /// The question's name on the wire. An incompatible change needs a new name.
    const NAME: &'static str;
    /// How long a node may take to answer.
    const TIMEOUT: Duration = Duration::from_secs(1);
    type Answerer: Answerer;
    type Answer: Serialize + DeserializeOwned;

    /// Computes the answer on the node that was asked. `None` if that node cannot answer.
    fn answer(self, answerer: &Self::Answerer) -> impl Future<Output = Option<Self::Answer>>;
}

impl Router {
    /// The members of the cluster. Without a catalog, a node knows only itself.
    pub fn members(&self) -> Vec<NodeId> {
        let nodes = self.local.catalog.get().map(|catalog| catalog.nodes()).unwrap_or_default();
        let others = nodes.iter().map(|node| NodeId(node.node_id));
        others.filter(|node| *node != self.node_id()).chain([self.node_id()]).collect()
    }

    pub fn node_id(&self) -> NodeId {
        self.peers.node_id()
    }

    /// The answers of all nodes that gave one in time, including this node.
    pub async fn ask_all<Q: NodeQuestion>(&self, question: &Q) -> BTreeMap<NodeId, Q::Answer> {
        let nodes = self.members().into_iter();
        let answers =
            nodes.map(|node| async move { Some((node, self.ask(node, question).await?)) });
        join_all(answers).await.into_iter().flatten().collect()
    }

    /// The answer of one node, if it gives one in time.
    pub async fn ask<Q: NodeQuestion>(&self, node: NodeId, question: &Q) -> Option<Q::Answer> {
        let asking = async {
            if Q::Answerer::IS_WORTH_CONNECTING && node != self.node_id() {
                self.peers.services(node)?.connect_now().await;
            }
            self.call_service_at(node, call(question), Q::TIMEOUT).await
        };
        let answer = tokio::time::timeout(Q::TIMEOUT, asking).await.ok()??;
        serde_json::from_slice(&answer.payload).ok()
    }

    /// The answer of the leader of a partition that is not parked.
    ///
    /// # Errors
    /// See [`ServiceCallError`].
    pub async fn ask_leader<Q: NodeQuestion>(
        &self,
        partition: &Partition,
        question: &Q,
    ) -> Result<Q::Answer, ServiceCallError> {
        let answer = self.call_service(partition, call(question), LEADER_TIMEOUT).await?;
        serde_json::from_slice(&answer.payload).map_err(|_| ServiceCallError::Lost)
    }
}

/// Answers a request whose head is the name of `Q`.
pub async fn answer_as<Q: NodeQuestion>(
    answerer: &Q::Answerer,
    request: ServiceMessage,
) -> Option<ServiceMessage> {
    // Until its first yield, an answer holds up the other calls on its link.
    tokio::task::yield_now().await;
    let question: Q = serde_json::from_slice(&request.payload).ok()?;
    let answer = message("", &question.answer(answerer).await?)?;
    (answer.payload.len() <= ANSWER_BYTES_MAX).then_some(answer)
}

fn call<Q: NodeQuestion>(question: &Q) -> ServiceCall {
    ServiceCall { service: Q::Answerer::SERVICE.to_owned(), message: message(Q::NAME, question) }
}

fn message(name: &'static str, value: &impl Serialize) -> Option<ServiceMessage> {
    Some(ServiceMessage {
        head: Bytes::from_static(name.as_bytes()),
        payload: serde_json::to_vec(value).ok()?.into(),
    })
}
