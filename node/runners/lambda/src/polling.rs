//! Asks the coordinators for invocations, and reports how they ended.

use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use api_lambda::runner::{Invocation, LEASE, Poll, Report};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout_at};
use tokio_util::sync::CancellationToken;

use crate::client::Client;
use crate::failover::RETRIES;
use crate::failure::Failure;
use crate::host::Host;
use crate::pool::Pool;

/// The task of each invocation, by id. Dropping one kills its process.
type Running = BTreeMap<String, JoinSet<()>>;

pub(crate) struct Polling {
    id: String,
    host: Arc<Host>,
    pool: Arc<Pool>,
    stop: CancellationToken,
}

impl Polling {
    pub(crate) fn new(host: Arc<Host>, pool: Arc<Pool>, stop: CancellationToken) -> Polling {
        let id = host.random_id();
        tracing::info!(runner = id, runtimes = ?host.runtimes.offer().0, "running functions");
        Polling { id, host, pool, stop }
    }

    /// Serves one coordinator until the runner stops and has reported all its invocations.
    pub(crate) async fn serve(&self, coordinator: u32) {
        let client = Arc::new(Client::new(self.host.clone()));
        let (mut running, mut lease_end) = (Running::new(), Instant::now());
        let mut pause = Duration::ZERO;
        for sequence in 1.. {
            running.retain(|_, task| task.try_join_next().is_none());
            let is_last = self.stop.is_cancelled() && running.is_empty();
            let (poll, sent) = (self.poll(coordinator, sequence, &running), Instant::now());
            match under_lease(client.poll(&poll), lease_end, &mut running).await {
                // The runner was suspended, and the coordinator has given this work up.
                Ok(_) if sent.elapsed() >= LEASE => running.clear(),
                Ok(work) => {
                    if !pause.is_zero() {
                        tracing::info!(coordinator, endpoint = %client.endpoint(), "connected");
                    }
                    (lease_end, pause) = (sent + LEASE, Duration::ZERO);
                    self.pool.admission.claim(coordinator, work.claims);
                    for id in &work.cancel {
                        running.remove(id).unwrap_or_default().shutdown().await;
                    }
                    for invocation in work.invocations {
                        let task = running.entry(invocation.id.clone()).or_default();
                        task.spawn(run(self.pool.clone(), client.clone(), coordinator, invocation));
                    }
                }
                Err(error) => {
                    if pause.is_zero() || sequence % 60 == 0 {
                        tracing::warn!(coordinator, "cannot poll for invocations: {error:#}");
                    }
                    pause = RETRIES.next(pause);
                    under_lease(sleep(pause), lease_end, &mut running).await;
                }
            }
            if is_last && running.is_empty() {
                return;
            }
        }
    }

    fn poll(&self, coordinator: u32, sequence: u64, running: &Running) -> Poll {
        let (runtimes, missing) = match self.stop.is_cancelled() {
            true => Default::default(),
            false => self.host.runtimes.offer(),
        };
        Poll {
            runner: self.id.clone(),
            coordinator,
            sequence,
            runtimes,
            missing,
            accounts: self.host.config.flags.accounts.clone(),
            unsandboxed: self.host.sandbox.as_ref().err().cloned(),
            room: self.pool.admission.room_for(coordinator),
            running: running.keys().cloned().collect(),
        }
    }
}

/// Waits for `step`, and ends all invocations if their lease ends first.
async fn under_lease<T>(step: impl Future<Output = T>, end: Instant, running: &mut Running) -> T {
    let mut step = pin!(step);
    if let Ok(output) = timeout_at(end, &mut step).await {
        return output;
    }
    running.clear();
    step.await
}

async fn run(pool: Arc<Pool>, client: Arc<Client>, coordinator: u32, invocation: Invocation) {
    let outcome = pool.invoke(&client, coordinator, &invocation).await;
    let function = &invocation.invoked_arn;
    if let Err(Failure::Runner(reason)) = &outcome.result {
        tracing::warn!(function, "cannot run a function: {reason}");
    }
    let (ending, payload) =
        outcome.result.unwrap_or_else(|failure| failure.into_report(&invocation.request_id));
    let report = Report {
        coordinator,
        id: invocation.id,
        ending,
        payload,
        duration_us: outcome.duration.as_micros() as u64,
        log_tail: outcome.log_tail,
    };
    if let Err(error) = client.report(report).await {
        tracing::warn!(function, "cannot report an invocation's result: {error:#}");
    }
}
