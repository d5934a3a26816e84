//! The identity of the client on an incoming connection, as mutual TLS has established it.
//!
//! The peer and admin services ask it whether a call is permitted. They need not know whether the
//! cluster uses TLS, because without TLS every caller is unrestricted.

use std::sync::Arc;

use super::tls::{CertificateRole, ClusterCertificate};

/// The identity of a connection's client.
#[derive(Clone, Debug)]
pub enum ConnectionCaller {
    /// TLS is not required here, so every client has all permissions.
    Unrestricted,
    /// The caller has no certificate, and must learn nothing.
    Unauthenticated,
    /// The caller has a certificate of this cluster.
    Certified(Arc<ClusterCertificate>),
}

impl ConnectionCaller {
    /// Whether the caller may make the calls of this role.
    pub fn has(&self, role: CertificateRole) -> bool {
        match self {
            ConnectionCaller::Unrestricted => true,
            ConnectionCaller::Unauthenticated => false,
            ConnectionCaller::Certified(certificate) => certificate.has(role),
        }
    }

    /// Whether the caller may be the node that is reached at `address` (`host:port`).
    pub fn is_at(&self, address: &str) -> bool {
        match self {
            ConnectionCaller::Unrestricted => true,
            ConnectionCaller::Unauthenticated => false,
            ConnectionCaller::Certified(certificate) => certificate.is_for(address),
        }
    }
}
