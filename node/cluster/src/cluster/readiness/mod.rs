//! Whether this node is ready for clients: it belongs to a cluster, its catalog has caught up, its
//! log takes entries, and the cluster knows where it is. That is checked again and again, so that
//! balancers avoid a node that is cut off. It still serves the requests that come: their group may
//! have a majority.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::Mutex;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tonic_health::ServingStatus;

use super::waits::Waits;

mod achieve;
mod check;
mod members;

pub(crate) use achieve::Starting;
pub(crate) use members::Removed;
pub(crate) use members::find_members;

/// Failed checks in a row after which the node is not ready; elections fail fewer.
const FAILURES_MAX: u32 = 3;

/// Shared by everybody who must know.
#[derive(Clone, Default)]
pub struct Readiness(Arc<State>);

#[derive(Default)]
struct State {
    ready: AtomicBool,
    was_ready: AtomicBool,
    leaving: AtomicBool,
    waits: Waits,
    strangers: Mutex<Vec<String>>,
    changed: Notify,
}

impl Readiness {
    /// What the node waits for as long as it is not ready.
    pub fn waits(&self) -> &Waits {
        &self.0.waits
    }

    /// Seeds that were found to belong to another cluster.
    pub(crate) fn strangers(&self) -> Vec<String> {
        self.0.strangers.lock().clone()
    }

    pub(crate) fn set_strangers(&self, seeds: Vec<String>) {
        *self.0.strangers.lock() = seeds;
    }

    /// What `/health/ready` says.
    pub fn text(&self) -> String {
        if self.is_ready() {
            return "ready\n".to_owned();
        }
        let leaving = self.0.leaving.load(Ordering::Acquire);
        let reason = match self.0.waits.reason() {
            _ if leaving => ": the node is leaving".to_owned(),
            Some(reason) => format!(": {reason}"),
            None => String::new(),
        };
        format!("not ready{reason}\n")
    }

    /// Whether clients should come.
    pub fn is_ready(&self) -> bool {
        self.0.ready.load(Ordering::Acquire) && !self.0.leaving.load(Ordering::Acquire)
    }

    /// Whether clients that come are served: once the node was ready, always.
    pub(crate) fn may_serve(&self) -> bool {
        self.0.was_ready.load(Ordering::Acquire)
    }

    /// The node is going away, and will not be ready again.
    pub fn lost(&self) {
        self.0.leaving.store(true, Ordering::Release);
        self.0.changed.notify_waiters();
    }

    fn set(&self, ready: bool) {
        if ready {
            self.0.waits.end();
        }
        self.0.was_ready.fetch_or(ready, Ordering::AcqRel);
        self.0.ready.store(ready, Ordering::Release);
        self.0.changed.notify_waiters();
    }

    /// Follows the outcome of a check; `failures` counts those that failed in a row.
    fn checked(&self, passed: bool, failures: &mut u32) {
        *failures = if passed { 0 } else { failures.saturating_add(1) };
        let was = self.0.ready.load(Ordering::Acquire);
        if passed && !was {
            tracing::info!("ready again");
            self.set(true);
        } else if *failures >= FAILURES_MAX && was {
            tracing::warn!("not ready: this node cannot follow the catalog");
            self.set(false);
        }
    }

    /// The standard gRPC health service, which says the same.
    pub(crate) async fn grpc_health(&self, end: CancellationToken) -> tonic::service::Routes {
        let (reporter, service) = tonic_health::server::health_reporter();
        reporter.set_service_status("", ServingStatus::NotServing).await;
        let state = self.clone();
        tokio::spawn(end.run_until_cancelled_owned(async move {
            loop {
                let changed = state.0.changed.notified();
                tokio::pin!(changed);
                // From here on no change is missed.
                changed.as_mut().enable();
                let status = if state.is_ready() {
                    ServingStatus::Serving
                } else {
                    ServingStatus::NotServing
                };
                reporter.set_service_status("", status).await;
                changed.await;
            }
        }));
        tonic::service::Routes::new(service)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readiness_follows_the_checks_until_the_node_leaves() {
        let readiness = Readiness::default();
        let mut failures = 0;
        assert!(!readiness.is_ready() && !readiness.may_serve());
        readiness.set(true);
        for passed in [false, false, true, false, false] {
            readiness.checked(passed, &mut failures);
            assert!(readiness.is_ready(), "never three failures in a row");
        }
        readiness.checked(false, &mut failures);
        assert!(!readiness.is_ready() && readiness.may_serve());
        readiness.checked(true, &mut failures);
        assert!(readiness.is_ready());
        readiness.lost();
        readiness.checked(true, &mut failures);
        assert!(!readiness.is_ready() && readiness.may_serve());
    }
}
