//! What a coordinator gives to the poller of one mapping or event queue.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use node_core::service::Backend;
use node_core::workers::frame::WorkerBudget;
use tokio::sync::RwLock;
use tokio_util::sync::CancellationToken;

use crate::LambdaService;
use crate::function::FunctionName;
use crate::invoker::{CoordinatorTerm, DetachedInvocation, InvokeCall, InvokeOutcome};

/// The time that a retired poller has to record the outcome of its last invocation.
pub(crate) const SETTLE: Duration = Duration::from_secs(2);

pub(crate) struct LambdaTask {
    pub(crate) lambda: LambdaService,
    pub(crate) backend: Backend,
    /// Bounds the payloads of all pollers of this node.
    pub(crate) budget: Arc<WorkerBudget>,
    /// The number of batches that a queue's poller runs.
    pub(crate) batches: AtomicUsize,
    /// Cancelled when another poller of the same mapping starts beside this one.
    pub(crate) replaced: CancellationToken,
    predecessors: Vec<Weak<LambdaTask>>,
    pub(crate) term: Arc<CoordinatorTerm>,
    until_retired: CancellationToken,
    /// Each invocation holds it for reading.
    invoking: RwLock<()>,
}

impl LambdaTask {
    pub(crate) fn new(
        lambda: LambdaService,
        backend: Backend,
        budget: Arc<WorkerBudget>,
        term: Arc<CoordinatorTerm>,
        predecessors: Vec<Weak<LambdaTask>>,
    ) -> LambdaTask {
        predecessors.iter().filter_map(Weak::upgrade).for_each(|task| task.replaced.cancel());
        let (batches, replaced, until_retired, invoking) = Default::default();
        LambdaTask {
            lambda,
            backend,
            budget,
            batches,
            replaced,
            predecessors,
            term,
            until_retired,
            invoking,
        }
    }

    /// Runs a function of this coordinator. Never returns if the task was retired before.
    pub(crate) async fn invoke(&self, call: InvokeCall) -> InvokeOutcome {
        self.halt_if_retired().await;
        let _invoking = self.invoking.read().await;
        // Boxed, so that an idle poller stays small.
        Box::pin(self.lambda.invoker.invoke_in(&self.term, call)).await
    }

    /// Waits for an invocation that an earlier coordinator started.
    pub(crate) async fn follow(&self, adopted: &DetachedInvocation) -> InvokeOutcome {
        let _invoking = self.invoking.read().await;
        self.lambda.invoker.follow(adopted).await
    }

    /// See [`CoordinatorTerm::ready`]. Never returns if the task is retired.
    pub(crate) async fn ready(&self, function: &FunctionName) -> Result<(), String> {
        let ready = self.term.ready(function).await;
        self.halt_if_retired().await;
        ready.map_err(|obstacle| obstacle.to_string())
    }

    /// The batches that earlier pollers of the mapping still run.
    pub(crate) fn inherited_batches(&self) -> usize {
        let earlier = self.predecessors.iter().filter_map(Weak::upgrade);
        earlier.map(|task| task.batches.load(Ordering::Relaxed)).sum()
    }

    /// Lets running invocations finish, and starts no more.
    pub(crate) fn retire(&self) {
        self.until_retired.cancel();
    }

    /// Returns once the task is retired.
    pub(crate) async fn until_retired(&self) {
        self.until_retired.cancelled().await;
    }

    /// Returns when the task is retired and its poller can be dropped.
    pub(crate) async fn until_drained(&self) {
        self.until_retired().await;
        let _idle = self.invoking.write().await;
        tokio::time::sleep(SETTLE).await;
    }

    async fn halt_if_retired(&self) {
        if self.until_retired.is_cancelled() {
            std::future::pending().await
        }
    }
}
