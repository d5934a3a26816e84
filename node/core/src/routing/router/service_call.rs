//! Calls a service on a given node, or on the leader of a group, without going through a log.
//!
//! Services use this for state that one node keeps in memory. Such a call has no idempotency key,
//! so it is retried only while it is certain that no node has taken it.

use std::sync::Weak;
use std::time::Duration;

use bytes::Bytes;
use futures::future::BoxFuture;
use raft::peers::PeerCallError;
use raft::peers::pb::frame::Body;
use raft::peers::pb::{ServiceCall, ServiceMessage, ServiceReply};
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::{RETRY, RoutedCommand, Router};
use crate::routing::catalog::Partition;
use crate::routing::local::CallReceiver;

/// How long a deposed leader has to answer. It may still decline a call that it has not started.
const DEPOSED_WAIT: Duration = Duration::from_secs(1);

/// Why a call to a service has no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ServiceCallError {
    /// The call had no effect.
    #[error("no leader took the call in time")]
    NotTaken,
    /// The call may have had an effect.
    #[error("the leader changed or did not answer")]
    Lost,
}

impl Router {
    /// Sets the receiver of calls. Only the first call counts.
    pub(crate) fn set_services(&self, services: Weak<dyn CallReceiver>) {
        let _ = self.local.services.set(services);
    }

    /// Calls a service at the leader of a partition that is not parked. Another node has `timeout`
    /// to answer. Dropping the future cancels the call.
    ///
    /// # Errors
    /// See [`ServiceCallError`].
    pub fn call_service<'a>(
        &'a self,
        partition: &'a Partition,
        call: ServiceCall,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<ServiceMessage, ServiceCallError>> {
        Box::pin(async move {
            let group = partition.group;
            let route = RoutedCommand {
                group,
                replicas: partition.replicas.clone(),
                bytes: Bytes::new(),
                receive: None,
            };
            let (begun, mut hint) = (Instant::now(), None);
            for attempt in (0_u32..).take_while(|_| begun.elapsed() < self.timeout) {
                if let Some(node) = self.target(&route, hint, attempt as usize) {
                    let deposed = async {
                        self.leader_changed_from(group, node).await;
                        tokio::time::sleep(DEPOSED_WAIT).await;
                    };
                    let reply = tokio::select! {
                        // Prefer a reply that has arrived, even if the leader changed meanwhile.
                        biased;
                        reply = self.call_node(node, group, call.clone(), timeout) => reply?,
                        () = deposed => return Err(ServiceCallError::Lost),
                    };
                    if let Some(message) = reply.message {
                        if self.groups.get(group).is_none() {
                            self.cache_leader(group, node);
                        }
                        return Ok(message);
                    }
                    // Only a node without a replica needs the hint. A local replica soon learns the
                    // leader itself.
                    let needs_hint = self.groups.get(group).is_none() && reply.leader != 0;
                    hint = needs_hint.then_some(NodeId(reply.leader));
                }
                self.hints.lock().remove(&group);
                self.pause(&route, RETRY.pause(attempt)).await;
            }
            Err(ServiceCallError::NotTaken)
        })
    }

    /// Calls a service on one node, which may be this one. `None` if the node does not answer in
    /// time.
    pub fn call_service_at(
        &self,
        node: NodeId,
        call: ServiceCall,
        timeout: Duration,
    ) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(async move {
            let reply = async {
                // A link connects at its first use. Waiting for it is useful only while another
                // link to the node is up.
                while node != self.peers.node_id() && !self.peers.services(node)?.is_connected() {
                    tokio::time::sleep(RETRY.pause(0)).await;
                    if !self.peers.is_connected(node) {
                        break;
                    }
                }
                self.call_node(node, GroupId::CATALOG, call, timeout).await.ok()
            };
            tokio::time::timeout(timeout, reply).await.ok()??.message
        })
    }

    async fn call_node(
        &self,
        node: NodeId,
        group: GroupId,
        call: ServiceCall,
        timeout: Duration,
    ) -> Result<ServiceReply, ServiceCallError> {
        if node == self.peers.node_id() {
            return Ok(self.local.service_call(group, call).await);
        }
        let Some(link) = self.peers.services(node).filter(|link| link.is_connected()) else {
            return Ok(ServiceReply::default());
        };
        match link.call(group, Body::ServiceCall(call), timeout).await {
            Ok(Body::ServiceReply(reply)) => Ok(reply),
            Err(PeerCallError::Overloaded(_)) => Ok(ServiceReply::default()),
            _ => Err(ServiceCallError::Lost),
        }
    }
}
