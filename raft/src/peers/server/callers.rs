//! Authorises calls on the peer port by the caller's TLS certificate.
//!
//! A certificate has a role, which decides the calls that it may make. It must also not let one
//! node impersonate another. A certificate names hosts, not a node id, because the cluster may
//! assign another id. So a caller needs a certificate for the host that the catalog records for its
//! id.

use tonic::service::Interceptor;
use tonic::{Request, Status};

use super::Peers;
use crate::env::ConnectionCaller;
use crate::env::tls::CertificateRole;
use crate::peers::pb::frame::Body;
use crate::types::NodeId;

/// Returns the identity that the request's connection has proved.
pub fn caller_of<T>(request: &Request<T>) -> ConnectionCaller {
    let caller = request.extensions().get().cloned();
    caller.unwrap_or(ConnectionCaller::Unauthenticated)
}

/// Rejects callers without a role. As an interceptor, it covers every call of a service, and
/// rejects it before its message is read.
#[derive(Clone, Copy)]
pub struct RequiredRole(pub CertificateRole);

impl RequiredRole {
    /// # Errors
    /// If the caller lacks the role. The message names it.
    pub fn check(self, caller: &ConnectionCaller) -> Result<(), Status> {
        if caller.has(self.0) {
            return Ok(());
        }
        let role = self.0.name();
        Err(Status::permission_denied(format!(
            "this call needs a certificate with the role {role}"
        )))
    }
}

impl Interceptor for RequiredRole {
    fn call(&mut self, request: Request<()>) -> Result<Request<()>, Status> {
        self.check(&caller_of(&request))?;
        Ok(request)
    }
}

/// Rejects a node that uses another node's id.
pub(super) fn check_node_id(
    peers: &Peers,
    caller: &ConnectionCaller,
    node: NodeId,
) -> Result<(), Status> {
    let known = peers.recorded_address(node);
    if known.is_none_or(|address| caller.is_at(&address)) {
        Ok(())
    } else {
        Err(Status::permission_denied(format!(
            "the certificate is not for the host at which the cluster knows node {node}"
        )))
    }
}

/// Rejects a node that announces an address which its certificate lacks.
pub(super) fn check_address(caller: &ConnectionCaller, address: &str) -> Result<(), Status> {
    if caller.is_at(address) {
        Ok(())
    } else {
        Err(Status::permission_denied(format!("the certificate is not for the host of {address}")))
    }
}

/// Whether a call is made in the name of the node that sends it. The leader, candidate or heartbeat
/// sender that a call names must be `node` itself.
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
