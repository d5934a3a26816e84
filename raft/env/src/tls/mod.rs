//! TLS: between the nodes of a cluster and with its operators, and for clients of the AWS API.
//!
//! Nodes and operators show each other certificates, as the rest of this text says. Clients show
//! none: see [`ServerTls`].
//!
//! One authority vouches for a cluster. A certificate says by a DNS name what its owner may do:
//! `node.CLUSTER.millrace` or `operator.CLUSTER.millrace`, where CLUSTER is the cluster's name. DNS
//! names are what every tool for certificates can write. A node's certificate also has the host at
//! which others reach the node. Connections use TLS 1.3 only, and both ends show certificates.
//!
//! [`SecureNet`] wraps another [`Net`](super::Net), so that neither the transport nor the
//! simulation knows of TLS. What a caller may do is decided where it is done, by its
//! [`Caller`](super::Caller).

mod certificate;
mod credentials;
mod net;
mod reload;
mod server;
#[cfg(test)]
mod tests;
mod verify;

pub use certificate::{Certificate, role_name};
pub use credentials::{CredentialsError, FILES};
pub use net::{SecureNet, Side};
pub use server::ServerTls;

/// What begins a record of a TLS handshake. HTTP begins with a letter.
pub const HANDSHAKE: u8 = 0x16;
