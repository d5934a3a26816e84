//! A listening port that serves plain HTTP and TLS on one socket.
//!
//! Clients can use either scheme at the same address. A connection's first byte shows which one it
//! speaks. `serve` then handles the HTTP on it.

use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::Scheme;
use raft::env::tls::{HANDSHAKE, ServerTls};
use raft::env::{Accepted, Acceptor};

use super::Stop;
use super::serve::IDLE_TIMEOUT;

/// The timeout for a client's handshake. The connection may be closed earlier to make room for
/// others.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// The listener of the AWS API, and the certificate that clients see.
pub struct Port {
    acceptor: Acceptor,
    /// Without this, the port accepts only plain HTTP.
    tls: Option<Arc<ServerTls>>,
}

impl Port {
    /// A port that also speaks TLS if it has a certificate.
    pub fn new(acceptor: Acceptor, tls: Option<Arc<ServerTls>>) -> Port {
        Port { acceptor, tls }
    }

    /// Accepts the next connection, which may not have sent anything yet.
    pub(super) async fn accept(&self) -> Opening {
        Opening { accepted: self.acceptor.accept().await, tls: self.tls.clone() }
    }
}

/// A connection whose protocol is not known yet.
pub(super) struct Opening {
    accepted: Accepted,
    tls: Option<Arc<ServerTls>>,
}

impl Opening {
    /// Detects the scheme and completes any handshake. `None` if the client disconnects, fails,
    /// times out or is evicted.
    pub(super) async fn open(self, stop: &Stop) -> Option<(Accepted, Scheme)> {
        let Opening { mut accepted, tls } = self;
        let Some(tls) = tls else {
            return Some((accepted, Scheme::Http));
        };
        let (crowd, memory) = (accepted.eviction_signal(), accepted.connection().clone());
        let first = tokio::select! {
            // A client that has sent data is not evicted.
            biased;
            first = accepted.first_byte() => first.ok()??,
            () = memory.eviction().cancelled() => return None,
            () = stop.drain.cancelled() => return None,
            // A failing node stops without draining.
            () = stop.end.cancelled() => return None,
            _ = tokio::time::timeout(IDLE_TIMEOUT, crowd.evicted()) => return None,
        };
        if first != HANDSHAKE {
            return Some((accepted, Scheme::Http));
        }
        let handshake = accepted.encrypted(&tls, HANDSHAKE_TIMEOUT);
        let encrypted = stop.end.run_until_cancelled(handshake).await?;
        match encrypted {
            Ok(accepted) => Some((accepted, Scheme::Https)),
            Err(error) => {
                tracing::debug!(%error, "a client's TLS handshake failed");
                None
            }
        }
    }
}
