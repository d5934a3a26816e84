//! Asks the coordinators for invocations, and keeps their leases.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use api_lambda::runner::{LEASE, RunnerPoll};
use tokio::sync::Semaphore;
use tokio::time::{Instant, sleep, timeout_at};
use tokio_util::sync::CancellationToken;

use crate::client::CoordinatorClient;
use crate::custody::HeldInvocations;
use crate::failover::RETRIES;
use crate::host::RunnerHost;
use crate::pool::ProcessPool;

/// How long after the end of its lease a runner still hopes for a coordinator. Then it ends all of
/// that coordinator's invocations, and forgets their results.
const OUTAGE_MAX: Duration = Duration::from_secs(60);

pub(crate) struct CoordinatorPoller {
    id: String,
    host: Arc<RunnerHost>,
    pool: Arc<ProcessPool>,
    stop: CancellationToken,
    isolation: Arc<Semaphore>,
}

impl CoordinatorPoller {
    pub(crate) fn new(
        host: Arc<RunnerHost>,
        pool: Arc<ProcessPool>,
        stop: CancellationToken,
    ) -> CoordinatorPoller {
        let id = host.random_id();
        tracing::info!(runner = id, runtimes = ?host.runtimes.offer().0, "running functions");
        CoordinatorPoller { id, host, pool, stop, isolation: Arc::new(Semaphore::new(1)) }
    }

    /// Serves one coordinator until the runner stops and all its results are settled.
    pub(crate) async fn serve(&self, coordinator: u32) {
        let client = Arc::new(CoordinatorClient::new(self.host.clone()));
        let mut custody = HeldInvocations::new(
            coordinator,
            client.clone(),
            self.pool.clone(),
            self.isolation.clone(),
        );
        let (mut lease_end, mut pause) = (Instant::now(), Duration::ZERO);
        for sequence in 1.. {
            if Instant::now() >= lease_end + OUTAGE_MAX {
                custody.clear();
            }
            let listed = custody.list();
            let is_last = self.stop.is_cancelled() && custody.is_empty();
            let (poll, sent) = (self.poll(coordinator, sequence, listed), Instant::now());
            match under_lease(client.poll(&poll), lease_end, &mut custody).await {
                // The runner was suspended, and the coordinator has given this work up.
                Ok(_) if sent.elapsed() >= LEASE => custody.end_lease(),
                Ok(work) => {
                    if !pause.is_zero() {
                        tracing::info!(coordinator, endpoint = %client.endpoint(), "connected");
                    }
                    pause = Duration::ZERO;
                    if custody.apply(work).await {
                        lease_end = sent + LEASE;
                    }
                }
                Err(error) => {
                    if pause.is_zero() || sequence % 60 == 0 {
                        tracing::warn!(coordinator, "cannot poll for invocations: {error:#}");
                    }
                    pause = RETRIES.next(pause);
                    under_lease(sleep(pause), lease_end, &mut custody).await;
                }
            }
            if is_last && custody.is_empty() {
                return;
            }
        }
    }

    fn poll(&self, coordinator: u32, sequence: u64, listed: RunnerPoll) -> RunnerPoll {
        let (runtimes, missing) =
            if self.stop.is_cancelled() { Default::default() } else { self.host.runtimes.offer() };
        RunnerPoll {
            runner: self.id.clone(),
            coordinator,
            sequence,
            runtimes,
            missing,
            accounts: self.host.config.flags.accounts.clone(),
            unsandboxed: self.host.sandbox.as_ref().err().cloned(),
            room: self.pool.admission.room_for(coordinator),
            ..listed
        }
    }
}

/// Waits for `step`, and ends the lease on time.
async fn under_lease<T>(
    step: impl Future<Output = T>,
    end: Instant,
    custody: &mut HeldInvocations,
) -> T {
    let mut step = pin!(step);
    if let Ok(output) = timeout_at(end, &mut step).await {
        return output;
    }
    custody.end_lease();
    step.await
}
