//! The identity of an incoming connection.

use std::sync::Arc;

use super::tls::Certificate;

/// The identity of a connection's client.
#[derive(Clone, Debug)]
pub enum Caller {
    /// TLS is not required here, so every client has all permissions.
    Unrestricted,
    /// The caller has no certificate, and must learn nothing.
    Unauthenticated,
    /// The caller has a certificate of this cluster.
    Certified(Arc<Certificate>),
}

impl Caller {
    /// Whether the caller may act as a node.
    pub fn is_node(&self) -> bool {
        match self {
            Caller::Unrestricted => true,
            Caller::Unauthenticated => false,
            Caller::Certified(certificate) => certificate.roles().node,
        }
    }

    /// Whether the caller may act as an operator.
    pub fn is_operator(&self) -> bool {
        match self {
            Caller::Unrestricted => true,
            Caller::Unauthenticated => false,
            Caller::Certified(certificate) => certificate.roles().operator,
        }
    }

    /// Whether the caller may be the node that is reached at `address` (`host:port`).
    pub fn is_at(&self, address: &str) -> bool {
        match self {
            Caller::Unrestricted => true,
            Caller::Unauthenticated => false,
            Caller::Certified(certificate) => certificate.is_for(address),
        }
    }
}
