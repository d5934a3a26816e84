//! Accepts connections on any port, up to a limit. A failed `accept` is retried.
//!
//! Idle connections wait on the [`EvictionSignal`]. At the limit, the one that has been idle
//! longest is closed to admit a new one.

use std::io::{self, ErrorKind};
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Notify, Semaphore};

use super::{Listener, Stream};

mod accepted;

pub use accepted::Accepted;

/// The pause after `accept` failed for lack of a resource, such as file descriptors.
const PAUSE: Duration = Duration::from_millis(50);
/// One in this many consecutive failures is logged: one every ten seconds.
const FAILURES_PER_LINE: usize = 200;

/// A listener with a bound on its connections.
pub struct Acceptor {
    listener: Box<dyn Listener>,
    places: Arc<Semaphore>,
    crowd: EvictionSignal,
}

/// Tells a port's idle connections that a new one needs a slot.
#[derive(Clone, Default)]
pub struct EvictionSignal(Arc<Notify>);

impl EvictionSignal {
    /// Resolves when the caller should close its connection. The longest waiter goes first.
    pub async fn evicted(&self) {
        self.0.notified().await;
    }

    fn press(&self) {
        self.0.notify_one();
    }
}

impl Acceptor {
    /// At most `max` connections are open at a time.
    pub fn new(listener: Box<dyn Listener>, max: usize) -> Acceptor {
        Acceptor {
            listener,
            places: Arc::new(Semaphore::new(max)),
            crowd: EvictionSignal::default(),
        }
    }

    /// Accepts the next connection, once a slot is free.
    pub async fn accept(&self) -> Accepted {
        let (stream, peer) = self.accept_stream().await;
        let place = match self.places.clone().try_acquire_owned() {
            Ok(place) => place,
            Err(_) => {
                self.crowd.press();
                let place = self.places.clone().acquire_owned().await;
                place.expect("nobody closes this semaphore")
            }
        };
        Accepted::new(stream, &peer, self.crowd.clone(), place)
    }

    async fn accept_stream(&self) -> (Box<dyn Stream>, String) {
        let mut failures = 0;
        loop {
            let error = match self.listener.accept().await {
                Ok(accepted) => return accepted,
                Err(error) => error,
            };
            if is_of_client(&error) {
                continue;
            }
            if failures % FAILURES_PER_LINE == 0 {
                tracing::warn!(%error, "cannot accept connections; retrying");
            }
            failures += 1;
            // Closing an idle connection may free the missing resource.
            self.crowd.press();
            tokio::time::sleep(PAUSE).await;
        }
    }
}

/// Whether the client disconnected before it was accepted.
fn is_of_client(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::ConnectionAborted | ErrorKind::ConnectionReset)
}

#[cfg(test)]
mod tests;
