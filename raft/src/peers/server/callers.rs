//! Authorises peer calls by certificate.
//!
//! A certificate names hosts, not a node id, because the cluster may assign another id. So a caller
//! needs a certificate for the host that the catalog records for its id.

use tonic::{Request, Status};

use super::Peers;
use crate::env::Caller;
use crate::peers::pb::frame::Body;
use crate::types::NodeId;

/// The sender of a request. Each service of [`serve`](super::serve) checks it before answering.
pub fn caller_of<T>(request: &Request<T>) -> Caller {
    let caller = request.extensions().get().cloned();
    caller.unwrap_or(Caller::Unauthenticated)
}

/// The caller, if it is a node.
pub(super) fn node_of<T>(request: &Request<T>) -> Result<Caller, Status> {
    let caller = caller_of(request);
    check_node(&caller).map(|()| caller)
}

/// Rejects a caller that is not a node.
pub(super) fn check_node(caller: &Caller) -> Result<(), Status> {
    match caller.is_node() {
        true => Ok(()),
        false => Err(Status::permission_denied("this takes the certificate of a node")),
    }
}

/// Rejects a node that uses another node's id.
pub(super) fn check_number(peers: &Peers, caller: &Caller, node: NodeId) -> Result<(), Status> {
    let known = peers.recorded_address(node);
    match known.is_none_or(|address| caller.is_at(&address)) {
        true => Ok(()),
        false => Err(Status::permission_denied(format!(
            "the certificate is not for the host at which the cluster knows node {node}"
        ))),
    }
}

/// Rejects a node that announces an address which its certificate lacks.
pub(super) fn check_address(caller: &Caller, address: &str) -> Result<(), Status> {
    match caller.is_at(address) {
        true => Ok(()),
        false => Err(Status::permission_denied(format!(
            "the certificate is not for the host of {address}"
        ))),
    }
}

/// Whether a call is made in the name of the node that sends it. Leaders and candidates speak for
/// themselves only, and a heartbeat is that of its sender.
pub(super) fn speaks_for(node: NodeId, call: &Body) -> bool {
    let vote = match call {
        Body::Append(append) => &append.vote,
        Body::Vote(ballot) | Body::PreVote(ballot) => &ballot.vote,
        Body::Transfer(transfer) => &transfer.from,
        Body::NodeHeartbeat(heartbeat) => return heartbeat.node == node.0,
        _ => return true,
    };
    vote.as_ref().is_none_or(|vote| vote.node == node.0)
}
