//! Accepts a port's connections within limits on their number and memory, so that clients cannot
//! exhaust the node. A failed `accept` is retried.
//!
//! Each connection counts towards the port's [`PortBudget`] from its first byte. At the connection
//! limit, an unverified connection is closed to admit a new one. If there is none, the
//! [`EvictionSignal`] asks the longest idle connection to close.

use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio::time::{sleep, timeout};

use super::{Listener, NetStream};

mod accepted;
mod budget;
mod connection;
mod unverified;

pub use accepted::AcceptedConnection;
use budget::RETRY_PAUSE;
pub use budget::{BUFFER_BYTES_MAX, MemoryShare, PortBudget};
pub use connection::{ConnectionMeter, MemoryCharge};

/// The pause after `accept` failed for lack of a resource, such as file descriptors.
const PAUSE: Duration = Duration::from_millis(50);
/// One in this many consecutive failures is logged: one every ten seconds.
const FAILURES_PER_LINE: usize = 200;

/// A listener with a bound on its connections.
pub struct Acceptor {
    listener: Box<dyn Listener>,
    slots: Arc<Semaphore>,
    budget: Arc<PortBudget>,
    eviction_signal: EvictionSignal,
}

/// Tells a port's idle connections that a new one needs a slot.
#[derive(Clone, Default)]
pub struct EvictionSignal(Arc<Notify>);

impl EvictionSignal {
    /// Resolves when the caller should close its connection. The longest waiter goes first.
    pub async fn evicted(&self) {
        self.0.notified().await;
    }

    fn evict_one(&self) {
        self.0.notify_one();
    }
}

impl Acceptor {
    /// Accepts the connections that `budget` has room for.
    pub fn new(listener: Box<dyn Listener>, budget: Arc<PortBudget>) -> Acceptor {
        let slots = Arc::new(Semaphore::new(budget.connections_max));
        Acceptor { listener, slots, budget, eviction_signal: EvictionSignal::default() }
    }

    /// Accepts the next connection, once there is room for it.
    pub async fn accept(&self) -> AcceptedConnection {
        let (stream, peer) = self.accept_stream().await;
        let address = peer.parse().ok().map(|peer: SocketAddr| peer.ip().to_canonical());
        let slot = self.slot().await;
        loop {
            if let Some(connection) = ConnectionMeter::open(&self.budget, address) {
                return AcceptedConnection::new(
                    stream,
                    address,
                    connection,
                    self.eviction_signal.clone(),
                    slot,
                );
            }
            sleep(RETRY_PAUSE).await;
        }
    }

    async fn slot(&self) -> OwnedSemaphorePermit {
        if let Ok(slot) = self.slots.clone().try_acquire_owned() {
            return slot;
        }
        let mut slot = std::pin::pin!(self.slots.clone().acquire_owned());
        let slot = loop {
            if !self.budget.anonymous.evict() && !self.budget.claimants.evict() {
                self.eviction_signal.evict_one();
                break slot.await;
            }
            if let Ok(slot) = timeout(RETRY_PAUSE, slot.as_mut()).await {
                break slot;
            }
        };
        slot.expect("nobody closes this semaphore")
    }

    async fn accept_stream(&self) -> (Box<dyn NetStream>, String) {
        let mut failures = 0;
        loop {
            let error = match self.listener.accept().await {
                Ok(accepted) => return accepted,
                Err(error) => error,
            };
            if is_client_disconnect(&error) {
                continue;
            }
            if failures % FAILURES_PER_LINE == 0 {
                tracing::warn!(%error, "cannot accept connections; retrying");
            }
            failures += 1;
            // Closing an idle connection may free the missing resource.
            self.eviction_signal.evict_one();
            sleep(PAUSE).await;
        }
    }
}

/// Whether the client disconnected before it was accepted.
fn is_client_disconnect(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::ConnectionAborted | ErrorKind::ConnectionReset)
}

#[cfg(test)]
mod tests;
