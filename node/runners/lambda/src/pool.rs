//! Keeps processes warm, and ends idle ones to make room.

use std::sync::Arc;
use std::time::Duration;

use api_lambda::room::Capacity;
use api_lambda::runner::{FunctionInvocation, InvocationEnd, ProcessEnvironment};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use crate::admission::RunnerAdmission;
use crate::client::CoordinatorClient;
use crate::code::CodeCache;
use crate::failure::ProcessFailure;
use crate::host::RunnerHost;
use crate::process::{FunctionProcess, ProcessOutcome};

const EVICTION_INTERVAL: Duration = Duration::from_secs(1);

pub(crate) struct ProcessPool {
    host: Arc<RunnerHost>,
    code: CodeCache,
    pub(crate) admission: RunnerAdmission,
    /// The least recently used process comes first.
    idle: Mutex<Vec<(FunctionProcess, Capacity)>>,
}

impl ProcessPool {
    pub(crate) fn new(host: Arc<RunnerHost>) -> ProcessPool {
        let admission = RunnerAdmission::new(host.config.flags.capacity(&host.env));
        ProcessPool { host, code: CodeCache::new(), admission, idle: Mutex::default() }
    }

    /// Runs an invocation. Dropping the future kills its process.
    pub(crate) async fn invoke(
        &self,
        client: &Arc<CoordinatorClient>,
        coordinator: u32,
        invocation: &FunctionInvocation,
    ) -> ProcessOutcome {
        let Some(slot) = self.admission.admit(coordinator, &invocation.demand) else {
            return ProcessOutcome::not_run(Ok((InvocationEnd::Busy, Bytes::new())));
        };
        let mut process = match self.process(client, &invocation.environment).await {
            Ok(process) => process,
            Err(failure) => return ProcessOutcome::not_run(Err(failure)),
        };
        let outcome = process.invoke(invocation).await;
        if outcome.result.is_ok() {
            // Under one lock, so that the process never counts twice or not at all.
            let mut idle = self.idle.lock();
            idle.push((process, invocation.demand.capacity()));
            drop(slot);
        }
        outcome
    }

    async fn process(
        &self,
        client: &Arc<CoordinatorClient>,
        wanted: &ProcessEnvironment,
    ) -> Result<FunctionProcess, ProcessFailure> {
        // A process that ended after its last result is not this invocation's failure.
        if let Some(mut process) = self.take_warm(client, wanted)
            && process.resume().await
        {
            return Ok(process);
        }
        let code = self.code.get(client, wanted).await?;
        let (client, wanted) = (client.clone(), wanted.clone());
        spawn_blocking(move || FunctionProcess::start(client, wanted, code)).await?
    }

    /// Takes a warm process, or makes room for a new one.
    fn take_warm(
        &self,
        client: &CoordinatorClient,
        wanted: &ProcessEnvironment,
    ) -> Option<FunctionProcess> {
        let mut idle = self.idle.lock();
        idle.retain(|(process, _)| {
            !process.runs(wanted) || process.is_current(wanted, client.endpoint())
        });
        let found = idle.iter().rposition(|(process, _)| process.runs(wanted));
        let found = found.map(|index| idle.remove(index).0);
        let free = self.admission.free();
        let mut held = idle.iter().fold(Capacity::default(), |sum, (_, one)| sum + *one);
        while !free.contains(held) && !idle.is_empty() {
            held = held - idle.remove(0).1;
        }
        found
    }

    /// Ends processes that have been idle for long, or exceed a limit while idle.
    pub(crate) async fn keep_evicting(&self) {
        let limit = Duration::from_secs(self.host.config.flags.idle_seconds.into());
        loop {
            sleep(EVICTION_INTERVAL).await;
            self.idle.lock().retain_mut(|(process, _)| process.may_stay_idle(limit));
        }
    }
}
