//! The server side of the handshake, which also decides whether the caller may join.
//! `handshake_client.rs` is the other side.

use bytes::Bytes;
use futures::future::{BoxFuture, FutureExt};
use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::env::ConnectionCaller;
use raft::machine::Machine;
use raft::peers::pb;
use raft::types::{GroupId, NodeId};
use tonic::Status;

use super::identity::{BootstrapMember, NodeIdentity};
use super::peer_handler::PeerHandler;
use super::registration::{admit, number_taken, register_joiner, removed};

impl PeerHandler {
    /// Introduces this node, and registers the caller in the catalog if it wants to join.
    pub(super) fn handle_hello(
        &self,
        hello: pb::HelloRequest,
        requester: NodeRecord,
    ) -> BoxFuture<'static, pb::HelloReply> {
        let mut reply = self.hello_reply(&requester, hello.found);
        let is_removed = self.is_removed(NodeId(requester.node_id));
        if !reply.cluster.is_empty() && is_removed && !hello.renumber {
            reply.rejection = removed(requester.node_id);
            return std::future::ready(reply).boxed();
        }
        let admission = self.admission(&requester);
        let internal = self.internal.read().clone();
        let above = self.largest_number();
        async move {
            match internal {
                Some(internal) if hello.join && hello.renumber && !reply.cluster.is_empty() => {
                    let own =
                        if admission == Admission::CheckCatalog { requester.node_id } else { 0 };
                    admit(&internal, NodeRecord { node_id: own, ..requester }, above, reply).await
                }
                Some(internal) if hello.join && !reply.cluster.is_empty() => match admission {
                    Admission::CheckCatalog => {
                        register_joiner(&internal.router, requester, reply).await
                    }
                    Admission::Unknown => reply,
                    Admission::Rejected => {
                        pb::HelloReply { rejection: number_taken(requester.node_id), ..reply }
                    }
                },
                _ => reply,
            }
        }
        .boxed()
    }

    /// Bootstrap members vote before the catalog has registered them. A node with the same id and
    /// an empty directory must not replace one and vote again.
    fn admission(&self, requester: &NodeRecord) -> Admission {
        let bootstrap_members = self.identity.lock().bootstrap_members().to_vec();
        let node = NodeId(requester.node_id);
        let votes_unknown = self.groups.get(GroupId::CATALOG).is_some_and(|group| {
            let known = |machine: &Machine| {
                let catalog = machine.as_catalog();
                catalog.is_some_and(|catalog| catalog.node(node).is_some())
            };
            group.members().0.contains(&node) && !group.replica().read(known)
        });
        admission(&bootstrap_members, votes_unknown, &BootstrapMember::of(requester))
    }

    /// Finds the catalog's record of the node with the same data directory.
    pub(super) fn record_with_same_directory(&self, requester: &NodeRecord) -> Option<NodeRecord> {
        let catalog = self.groups.get(GroupId::CATALOG)?;
        catalog.replica().read(|machine| {
            let mut nodes = machine.as_catalog()?.nodes();
            nodes.find(|node| node.incarnation == requester.incarnation).cloned()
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
        let bootstrap_members =
            self.identity.lock().bootstrap_members().iter().map(|f| f.node_id).max();
        let members = self.groups.get(GroupId::CATALOG).and_then(|group| {
            let (voters, learners) = group.members();
            voters.union(&learners).map(|node| node.0).max()
        });
        bootstrap_members.max(members).unwrap_or(0).max(self.this_node.node_id)
    }

    /// The catalog epoch. The replica's epoch may be later than the one in the identity file.
    fn catalog_epoch(&self, identity: &NodeIdentity) -> u64 {
        let catalog = self.groups.get(GroupId::CATALOG);
        let own = catalog.and_then(|catalog| catalog.epoch()).unwrap_or(0);
        own.max(identity.catalog_epoch())
    }

    fn hello_reply(&self, requester: &NodeRecord, found: bool) -> pb::HelloReply {
        let mut identity = self.identity.lock();
        let mut reply = pb::HelloReply {
            node: self.this_node.encode_to_vec().into(),
            cluster: identity.cluster().to_owned(),
            catalog_epoch: self.catalog_epoch(&identity),
            ..Default::default()
        };
        let requester = BootstrapMember::of(requester);
        if found {
            reply.promised = requester.node_id != self.this_node.node_id
                && identity.promise(&requester).unwrap_or_else(|error| {
                    tracing::error!(%error, "could not save the promise to bootstrap a cluster");
                    false
                });
            return reply;
        }
        let encode = |node: &BootstrapMember| Bytes::from(node.record().encode_to_vec());
        if identity.cluster().is_empty() {
            reply.members = identity.promised_to().map(encode).into_iter().collect();
            return reply;
        }
        let bootstrap_members = identity.bootstrap_members();
        if bootstrap_members
            .iter()
            .any(|f| f.node_id == requester.node_id && f.incarnation == requester.incarnation)
        {
            reply.promised = true;
            reply.members = bootstrap_members.iter().map(encode).collect();
        }
        reply
    }
}

/// The decision about a node that wants to join.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Admission {
    /// The catalog decides.
    CheckCatalog,
    /// Another node must decide, because this one does not know the bootstrap members.
    Unknown,
    /// The node may not join.
    Rejected,
}

/// `bootstrap_members` is empty on a node that joined later. `votes_unknown` is true if an
/// unregistered node with the caller's id votes in the catalog.
fn admission(
    bootstrap_members: &[BootstrapMember],
    votes_unknown: bool,
    requester: &BootstrapMember,
) -> Admission {
    match bootstrap_members.iter().find(|f| f.node_id == requester.node_id) {
        Some(bootstrap_member) if bootstrap_member.incarnation != requester.incarnation => {
            Admission::Rejected
        }
        Some(_) => Admission::CheckCatalog,
        None if votes_unknown && bootstrap_members.is_empty() => Admission::Unknown,
        None => Admission::CheckCatalog,
    }
}

/// Rejects a node whose certificate does not match the host that it claims. `known` is the
/// cluster's record for the same data directory. Only that node's own certificate may change its
/// address.
pub(super) fn check(
    caller: &ConnectionCaller,
    requester: &NodeRecord,
    known: Option<&NodeRecord>,
) -> Result<(), Status> {
    let addresses = std::iter::once(requester).chain(known).map(|node| &node.peer_address);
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

    fn node(node_id: u64, incarnation: &str) -> BootstrapMember {
        BootstrapMember {
            node_id,
            incarnation: incarnation.to_owned(),
            peer_address: String::new(),
        }
    }

    #[test]
    fn a_founder_is_not_replaced_by_a_node_of_its_number() {
        let bootstrap_members = [node(1, "a"), node(2, "b"), node(3, "c")];
        let admission = super::admission;
        assert_eq!(admission(&bootstrap_members, true, &node(2, "b")), Admission::CheckCatalog);
        assert_eq!(admission(&bootstrap_members, true, &node(2, "x")), Admission::Rejected);
        assert_eq!(admission(&bootstrap_members, false, &node(2, "x")), Admission::Rejected);
        assert_eq!(admission(&bootstrap_members, false, &node(4, "d")), Admission::CheckCatalog);
        assert_eq!(admission(&[], true, &node(2, "x")), Admission::Unknown);
        assert_eq!(admission(&[], false, &node(4, "d")), Admission::CheckCatalog);
    }
}
