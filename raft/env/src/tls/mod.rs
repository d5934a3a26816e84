//! Mutual TLS between nodes and operators, and server TLS for the AWS API ([`ServerTls`]).
//!
//! One CA signs a cluster's certificates. A DNS name such as `node.CLUSTER.millrace` gives each its
//! [`CertificateRole`], because every certificate tool can write DNS names. A node's certificate
//! also names the host at which other nodes reach it. These connections use TLS 1.3 only.
//!
//! [`SecureNet`] wraps another [`Net`](super::Net), so the transport and the simulation are unaware
//! of TLS. Each service checks the roles of its [`ConnectionCaller`](super::ConnectionCaller).

mod certificate;
mod credentials;
mod net;
mod reload;
mod server;
#[cfg(test)]
mod tests;
mod verify;

pub use certificate::{CertificateRole, ClusterCertificate, role_name};
pub use credentials::{CredentialsError, FILES};
pub use net::{SecureNet, TlsSide};
pub use server::ServerTls;

/// The first byte of a TLS handshake record. HTTP begins with a letter.
pub const HANDSHAKE: u8 = 0x16;
