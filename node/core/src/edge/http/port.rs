//! The AWS API's port: plain HTTP and TLS come in by the same socket, and the first byte of a
//! connection tells which it is.

use std::sync::Arc;
use std::time::Duration;

use api_wire::endpoint::Scheme;
use raft::env::tls::{HANDSHAKE, ServerTls};
use raft::env::{Accepted, Acceptor};

use super::Stop;
use super::serve::IDLE_TIMEOUT;

/// How long a client may take for its handshake. Before that it may leave if others need its place.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// The listener of the AWS API, and the certificate that clients see.
pub struct Port {
    acceptor: Acceptor,
    /// Without one the port takes plain HTTP only.
    tls: Option<Arc<ServerTls>>,
}

impl Port {
    /// A port that also speaks TLS if it has a certificate.
    pub fn new(acceptor: Acceptor, tls: Option<Arc<ServerTls>>) -> Port {
        Port { acceptor, tls }
    }

    /// The next connection. It may still be silent.
    pub(super) async fn accept(&self) -> Opening {
        Opening {
            accepted: self.acceptor.accept().await,
            tls: self.tls.clone(),
        }
    }
}

/// A connection of which nobody knows yet what it speaks.
pub(super) struct Opening {
    accepted: Accepted,
    tls: Option<Arc<ServerTls>>,
}

impl Opening {
    /// The connection and what it speaks, once that is known and a handshake is over. None if the
    /// client has gone, fails, is silent for too long, or has to make room.
    pub(super) async fn open(self, stop: &Stop) -> Option<(Accepted, Scheme)> {
        let Opening { mut accepted, tls } = self;
        let Some(tls) = tls else {
            return Some((accepted, Scheme::Http));
        };
        let crowd = accepted.eviction_signal();
        let first = tokio::select! {
            // A client that has spoken may stay.
            biased;
            first = accepted.first_byte() => first.ok()??,
            () = stop.drain.cancelled() => return None,
            // A node at fault ends without a drain.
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
