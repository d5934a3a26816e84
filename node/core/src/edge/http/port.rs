//! A listening port that serves plain HTTP and TLS on one socket.
//!
//! Clients can use either scheme at the same address. A connection's first byte shows which one it
//! speaks. `serve` then handles the HTTP on it.

use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::UrlScheme;
use raft::env::tls::{HANDSHAKE, ServerTls};
use raft::env::{AcceptedConnection, Acceptor};

use super::ShutdownSignals;
use super::serve::IDLE_TIMEOUT;

/// The timeout for a client's handshake. The connection may be closed earlier to make room for
/// others.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// The listener of the AWS API, and the certificate that clients see.
pub struct HttpPort {
    acceptor: Acceptor,
    /// Without this, the port accepts only plain HTTP.
    tls: Option<Arc<ServerTls>>,
}

impl HttpPort {
    /// A port that also speaks TLS if it has a certificate.
    pub fn new(acceptor: Acceptor, tls: Option<Arc<ServerTls>>) -> HttpPort {
        HttpPort { acceptor, tls }
    }

    /// Accepts the next connection, which may not have sent anything yet.
    pub(super) async fn accept(&self) -> PendingConnection {
        PendingConnection { accepted: self.acceptor.accept().await, tls: self.tls.clone() }
    }
}

/// A connection whose protocol is not known yet.
pub(super) struct PendingConnection {
    accepted: AcceptedConnection,
    tls: Option<Arc<ServerTls>>,
}

impl PendingConnection {
    /// Detects the scheme and completes any handshake. `None` if the client disconnects, fails,
    /// times out or is evicted.
    pub(super) async fn open(
        self,
        stop: &ShutdownSignals,
    ) -> Option<(AcceptedConnection, UrlScheme)> {
        let PendingConnection { mut accepted, tls } = self;
        let Some(tls) = tls else {
            return Some((accepted, UrlScheme::Http));
        };
        let (eviction_signal, memory) = (accepted.eviction_signal(), accepted.connection().clone());
        let first = tokio::select! {
            // A client that has sent data is not evicted.
            biased;
            first = accepted.first_byte() => first.ok()??,
            () = memory.eviction().cancelled() => return None,
            () = stop.drain.cancelled() => return None,
            // A failing node stops without draining.
            () = stop.end.cancelled() => return None,
            _ = tokio::time::timeout(IDLE_TIMEOUT, eviction_signal.evicted()) => return None,
        };
        if first != HANDSHAKE {
            return Some((accepted, UrlScheme::Http));
        }
        let handshake = accepted.encrypted(&tls, HANDSHAKE_TIMEOUT);
        let encrypted = stop.end.run_until_cancelled(handshake).await?;
        match encrypted {
            Ok(accepted) => Some((accepted, UrlScheme::Https)),
            Err(error) => {
                tracing::debug!(%error, "a client's TLS handshake failed");
                None
            }
        }
    }
}
