//! Feeds a function from a queue. Queue mappings and asynchronous invocations share this loop.
//!
//! An idle poller makes one long poll that takes no message. So it holds no memory, it can be
//! cancelled at any time, and its queue is parked.

use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use node_core::routing::catalog::Partition;
use node_core::routing::router::RoutedCommand;
use node_core::service::Backend;
use prost::Message;
use raft::command::queue::{QueueAnswer, QueueCommand, QueueOp, QueueReply, ReceiveMessages};
use raft::env::Backoff;
use tokio::time::{Instant, sleep_until};

use crate::invoker::DetachedInvocation;
use crate::task::LambdaTask;

mod inheritance;
mod lease;

pub(crate) use lease::VisibilityLease;

/// AWS's limit on the concurrent batches of a queue.
pub(crate) const CONCURRENCY_MAX: u32 = 1_250;
/// A poller starts with this concurrency, as on AWS. It adds one after each interval at its limit.
const CONCURRENCY_FIRST: usize = 5;
const GROWTH_INTERVAL: Duration = Duration::from_millis(50);
/// How often a poller at its limit reads that limit again.
const RECHECK: Duration = Duration::from_secs(1);
/// The concurrent receives while batches come back full.
const RECEIVES_MAX: usize = 8;
pub(crate) const LONG_POLL: Duration = Duration::from_secs(20);
/// The pause after another consumer took the message that was announced.
pub(crate) const EMPTY_PAUSE: Duration = Duration::from_millis(10);
const AFTER_FAILURE: Backoff = Backoff::new(Duration::from_millis(10), Duration::from_secs(1));
pub(crate) const AFTER_ERROR: Backoff =
    Backoff::new(Duration::from_millis(100), Duration::from_secs(10));
pub(crate) const UNAVAILABLE: &str = "The queue is not available.";

/// A queue, and what is done with its messages.
pub(crate) trait PolledQueue {
    type Batch;

    /// The current limit on concurrent batches.
    fn concurrency_max(&self) -> u32;

    /// Waits until there seems to be a message. It takes nothing.
    async fn wait(&self) -> Result<(), String>;

    /// Takes the messages that are there, if any. It ends soon once the task is retired.
    async fn take(&self) -> Result<Option<Self::Batch>, String>;

    /// The owner of its invocations' tickets.
    fn owner(&self) -> String;

    /// Holds the messages of an adopted invocation again. `None` cancels it.
    async fn resume(&self, adopted: DetachedInvocation) -> Option<Self::Batch>;

    /// Whether more messages are likely to follow.
    fn is_full(batch: &Self::Batch) -> bool;

    async fn process(&self, batch: Self::Batch) -> CapacitySignal;

    /// Reports an error of [`PolledQueue::wait`] or [`PolledQueue::take`].
    fn report(&self, problem: &str);
}

/// What the end of a batch says about the function's capacity.
pub(crate) enum CapacitySignal {
    Done,
    /// The function failed as a whole.
    Failed,
    /// The function was throttled, or no runner took it.
    NotRun,
}

/// Runs until the task is retired and all batches have ended. It receives nothing before `start`.
pub(crate) async fn run<C: PolledQueue>(task: &LambdaTask, consumer: &C, start: Instant) {
    let (mut inheriting, mut is_open) = (FuturesUnordered::new(), false);
    inheriting.push(inheritance::next(task, consumer, Some(start)));
    let (mut taking, mut running) = (FuturesUnordered::new(), FuturesUnordered::new());
    let (mut limit, mut receives) = (CONCURRENCY_FIRST, 1);
    let (mut pause, mut resume_at, mut grow_at) = (Duration::ZERO, Instant::now(), Instant::now());
    loop {
        task.batches.store(running.len(), Ordering::Relaxed);
        let is_active = !is_retired(task);
        let max = if !is_active || !is_open {
            0
        } else if task.budget.is_scarce() {
            // The rest of the budget is for the first batches of other pollers.
            1
        } else {
            (consumer.concurrency_max().max(1) as usize).saturating_sub(task.inherited_batches())
        };
        while taking.len() < receives && taking.len() + running.len() < limit.min(max) {
            taking.push(next_batch(task, consumer, resume_at, receives));
        }
        tokio::select! {
            biased;
            Some(verdict) = running.next() => {
                (limit, pause) = match verdict {
                    CapacitySignal::Done if running.is_empty() => (CONCURRENCY_FIRST, Duration::ZERO),
                    CapacitySignal::Done => (limit, Duration::ZERO),
                    CapacitySignal::Failed => ((limit - 1).max(1), AFTER_FAILURE.next(pause)),
                    CapacitySignal::NotRun => (limit.div_ceil(2), AFTER_FAILURE.next(pause)),
                };
                resume_at = Instant::now() + pause;
            }
            Some(inherited) = inheriting.next() => if let Some((batches, start)) = inherited {
                for batch in batches {
                    running.push(consumer.process(batch));
                }
                is_open = start.is_none();
                inheriting.push(inheritance::next(task, consumer, start));
            },
            Some(taken) = taking.next() => {
                let is_full = matches!(&taken, Ok(Some(batch)) if C::is_full(batch));
                match taken {
                    Ok(Some(batch)) => running.push(consumer.process(batch)),
                    Ok(None) => {}
                    Err(problem) => {
                        consumer.report(&problem);
                        pause = AFTER_ERROR.next(pause);
                        resume_at = Instant::now() + pause;
                    }
                }
                receives = if is_full { RECEIVES_MAX.min(receives + 1) } else { 1 };
            }
            () = sleep_until(grow_at.max(resume_at)), if limit < max && taking.len() < receives => {
                (limit, grow_at) = (limit + 1, Instant::now() + GROWTH_INTERVAL);
            }
            () = tokio::time::sleep(RECHECK), if taking.is_empty() && is_active => {}
            else => return,
        }
    }
}

/// Only a poller's single receive waits for messages.
async fn next_batch<C: PolledQueue>(
    task: &LambdaTask,
    consumer: &C,
    start: Instant,
    receives: usize,
) -> Result<Option<C::Batch>, String> {
    let waiting = async {
        // Even a timer that is due takes up to a millisecond.
        if start > Instant::now() {
            sleep_until(start).await;
        }
        if receives == 1 { consumer.wait().await } else { Ok(()) }
    };
    if unless_retired(task, waiting).await.transpose()?.is_none() {
        return Ok(None);
    }
    // The box keeps idle pollers small.
    let batch = Box::pin(consumer.take()).await?;
    if batch.is_none() && receives == 1 {
        tokio::time::sleep(EMPTY_PAUSE).await;
    }
    Ok(batch)
}

pub(crate) fn is_retired(task: &LambdaTask) -> bool {
    tokio::task::unconstrained(task.until_retired()).now_or_never().is_some()
}

/// Cancels `work` when the task is retired.
pub(crate) async fn unless_retired<T>(
    task: &LambdaTask,
    work: impl Future<Output = T>,
) -> Option<T> {
    tokio::select! {
        biased;
        () = task.until_retired() => None,
        output = work => Some(output),
    }
}

/// Whether a partition seems to get a message within `wait`.
pub(crate) async fn has_message(
    backend: &Backend,
    partitions: &[Partition],
    wait: Duration,
) -> Result<bool, String> {
    // A receive of no messages only waits. Its reply is the same after a timeout.
    let receive = QueueOp::Receive(ReceiveMessages {
        partitions: partitions.len() as u32,
        visibility_ms: 1,
        ..ReceiveMessages::default()
    });
    let (started, mut polls) = (Instant::now(), FuturesUnordered::new());
    for partition in partitions {
        polls.push(execute(backend, partition, Bytes::new(), receive.clone(), Some(wait)));
    }
    while let Some(answer) = polls.next().await {
        if answer.is_some() {
            return Ok(started.elapsed() + EMPTY_PAUSE < wait);
        }
    }
    Err(UNAVAILABLE.to_owned())
}

/// Runs a command on a partition. `wait` is for receives. `None` if the outcome is unknown.
pub(crate) async fn execute(
    backend: &Backend,
    partition: &Partition,
    invocation: Bytes,
    op: QueueOp,
    wait: Option<Duration>,
) -> Option<QueueAnswer> {
    let op = Some(op);
    let command = RoutedCommand {
        group: partition.group,
        replicas: partition.replicas.clone(),
        bytes: QueueCommand { invocation, op }.encode_to_vec().into(),
        receive: wait,
    };
    backend.router.command(command).await.ok()?.into_message::<QueueReply>()?.answer
}
