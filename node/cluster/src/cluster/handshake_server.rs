//! The server side of the handshake, which also decides whether the caller may join.
//! `handshake_client.rs` is the other side.

use bytes::Bytes;
use futures::future::{BoxFuture, FutureExt};
use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::env::Caller;
use raft::machine::Machine;
use raft::peers::pb;
use raft::types::{GroupId, NodeId};
use tonic::Status;

use super::identity::{Founder, Identity};
use super::peer_handler::PeerHandler;
use super::registration::{admit, number_taken, removed, take_in};

impl PeerHandler {
    /// Introduces this node, and registers the caller in the catalog if it wants to join.
    pub(super) fn greeted(
        &self,
        hello: pb::HelloRequest,
        asker: NodeRecord,
    ) -> BoxFuture<'static, pb::HelloReply> {
        let mut reply = self.introduce(&asker, hello.found);
        let is_removed = self.is_removed(NodeId(asker.node_id));
        if !reply.cluster.is_empty() && is_removed && !hello.renumber {
            reply.rejection = removed(asker.node_id);
            return std::future::ready(reply).boxed();
        }
        let admission = self.admission(&asker);
        let internal = self.internal.read().clone();
        let above = self.largest_number();
        async move {
            match internal {
                Some(internal) if hello.join && hello.renumber && !reply.cluster.is_empty() => {
                    let own = if admission == Admission::Ask { asker.node_id } else { 0 };
                    admit(&internal, NodeRecord { node_id: own, ..asker }, above, reply).await
                }
                Some(internal) if hello.join && !reply.cluster.is_empty() => match admission {
                    Admission::Ask => take_in(&internal.router, asker, reply).await,
                    Admission::Unknown => reply,
                    Admission::Rejected => {
                        pb::HelloReply { rejection: number_taken(asker.node_id), ..reply }
                    }
                },
                _ => reply,
            }
        }
        .boxed()
    }

    /// Bootstrap members vote before the catalog has registered them. A node with the same id and
    /// an empty directory must not replace one and vote again.
    fn admission(&self, asker: &NodeRecord) -> Admission {
        let founders = self.identity.lock().founders().to_vec();
        let node = NodeId(asker.node_id);
        let votes_unknown = self.groups.get(GroupId::CATALOG).is_some_and(|group| {
            let known = |machine: &Machine| {
                let catalog = machine.as_catalog();
                catalog.is_some_and(|catalog| catalog.node(node).is_some())
            };
            group.members().0.contains(&node) && !group.replica().read(known)
        });
        admission(&founders, votes_unknown, &Founder::of(asker))
    }

    /// Finds the catalog's record of the node with the same data directory.
    pub(super) fn same_directory(&self, asker: &NodeRecord) -> Option<NodeRecord> {
        let catalog = self.groups.get(GroupId::CATALOG)?;
        catalog.replica().read(|machine| {
            let mut nodes = machine.as_catalog()?.nodes();
            nodes.find(|node| node.incarnation == asker.incarnation).cloned()
        })
    }

    /// Whether the local catalog lists a node as removed.
    fn is_removed(&self, node: NodeId) -> bool {
        let catalog = self.groups.get(GroupId::CATALOG);
        catalog.is_some_and(|group| {
            group.replica().read(|machine| {
                let catalog = machine.as_catalog();
                catalog.is_some_and(|catalog| catalog.is_removed(node.0))
            })
        })
    }

    /// The highest node id in use, including nodes that have not registered yet.
    fn largest_number(&self) -> u64 {
        let founders = self.identity.lock().founders().iter().map(|f| f.node_id).max();
        let members = self.groups.get(GroupId::CATALOG).and_then(|group| {
            let (voters, learners) = group.members();
            voters.union(&learners).map(|node| node.0).max()
        });
        founders.max(members).unwrap_or(0).max(self.me.node_id)
    }

    /// The catalog epoch. The replica's epoch may be later than the one in the identity file.
    fn catalog_epoch(&self, identity: &Identity) -> u64 {
        let catalog = self.groups.get(GroupId::CATALOG);
        let own = catalog.and_then(|catalog| catalog.epoch()).unwrap_or(0);
        own.max(identity.catalog_epoch())
    }

    fn introduce(&self, asker: &NodeRecord, found: bool) -> pb::HelloReply {
        let mut identity = self.identity.lock();
        let mut reply = pb::HelloReply {
            node: self.me.encode_to_vec().into(),
            cluster: identity.cluster().to_owned(),
            catalog_epoch: self.catalog_epoch(&identity),
            ..Default::default()
        };
        let asker = Founder::of(asker);
        if found {
            reply.promised = asker.node_id != self.me.node_id
                && identity.promise(&asker).unwrap_or_else(|error| {
                    tracing::error!(%error, "could not save the promise to bootstrap a cluster");
                    false
                });
            return reply;
        }
        let told = |node: &Founder| Bytes::from(node.record().encode_to_vec());
        if identity.cluster().is_empty() {
            reply.members = identity.promised_to().map(told).into_iter().collect();
            return reply;
        }
        let founders = identity.founders();
        if founders.iter().any(|f| f.node_id == asker.node_id && f.incarnation == asker.incarnation)
        {
            reply.promised = true;
            reply.members = founders.iter().map(told).collect();
        }
        reply
    }
}

/// The decision about a node that wants to join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Admission {
    /// The catalog decides.
    Ask,
    /// Another node must decide, because this one does not know the bootstrap members.
    Unknown,
    /// The node may not join.
    Rejected,
}

/// `founders` is empty on a node that joined later. `votes_unknown` is true if an unregistered node
/// with the caller's id votes in the catalog.
fn admission(founders: &[Founder], votes_unknown: bool, asker: &Founder) -> Admission {
    match founders.iter().find(|f| f.node_id == asker.node_id) {
        Some(founder) if founder.incarnation != asker.incarnation => Admission::Rejected,
        Some(_) => Admission::Ask,
        None if votes_unknown && founders.is_empty() => Admission::Unknown,
        None => Admission::Ask,
    }
}

/// Rejects a node whose certificate does not match the host that it claims. `known` is the
/// cluster's record for the same data directory. Only that node's own certificate may change its
/// address.
pub(super) fn check(
    caller: &Caller,
    asker: &NodeRecord,
    known: Option<&NodeRecord>,
) -> Result<(), Status> {
    let addresses = std::iter::once(asker).chain(known).map(|node| &node.peer_address);
    for address in addresses {
        if !caller.is_at(address) {
            return Err(Status::permission_denied(format!(
                "the certificate is not for the host of {address}"
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {

    use super::*;

    fn node(node_id: u64, incarnation: &str) -> Founder {
        Founder { node_id, incarnation: incarnation.to_owned(), peer_address: String::new() }
    }

    #[test]
    fn a_founder_is_not_replaced_by_a_node_of_its_number() {
        let founders = [node(1, "a"), node(2, "b"), node(3, "c")];
        let admission = super::admission;
        assert_eq!(admission(&founders, true, &node(2, "b")), Admission::Ask);
        assert_eq!(admission(&founders, true, &node(2, "x")), Admission::Rejected);
        assert_eq!(admission(&founders, false, &node(2, "x")), Admission::Rejected);
        assert_eq!(admission(&founders, false, &node(4, "d")), Admission::Ask);
        assert_eq!(admission(&[], true, &node(2, "x")), Admission::Unknown);
        assert_eq!(admission(&[], false, &node(4, "d")), Admission::Ask);
    }
}
