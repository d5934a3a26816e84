//! A pool for blocking disk reads, outside the runtime's threads.
//!
//! A blocked runtime thread would delay heartbeats, elections and the requests of other groups. So
//! async code reads only through this pool. It holds at most [`READS_MAX`] reads; further callers
//! wait in arrival order. Dropping a caller cancels its read, unless the read has started.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use tokio::sync::{Semaphore, oneshot};
use tokio::time::Instant;

use crate::histogram::{Histogram, HistogramSnapshot};

/// The limit on running and queued reads.
pub const READS_MAX: usize = 64;

/// A job that may block.
pub type BlockingJob = Box<dyn FnOnce() + Send>;

/// Runs blocking jobs: on threads in production, on a task in simulation.
pub trait BlockingPool: Send + Sync {
    /// Runs a job soon, even if earlier ones panic. [`IoPool`] submits at most [`READS_MAX`] at a
    /// time.
    ///
    /// # Errors
    /// If no thread can run it.
    fn run(&self, job: BlockingJob) -> io::Result<()>;
}

/// A handle to the read pool; clones share it.
#[derive(Clone)]
pub struct IoPool(Arc<IoPoolShared>);

struct IoPoolShared {
    pool: Box<dyn BlockingPool>,
    slots: Arc<Semaphore>,
    waiting: AtomicUsize,
    read_ns: ReadTimes,
}

/// From 10 µs to 10 s.
type ReadTimes = Histogram<10_000, 21>;

/// Metrics of the read pool.
#[derive(Clone, Debug, Default)]
pub struct ReadStats {
    /// Nanoseconds that each read took, without its time in the queue.
    pub read_ns: HistogramSnapshot,
    /// Callers whose read is not done.
    pub waiting: usize,
}

impl IoPool {
    /// Limits `pool` to [`READS_MAX`] jobs at a time.
    pub fn new(pool: impl BlockingPool + 'static) -> IoPool {
        IoPool(Arc::new(IoPoolShared {
            pool: Box::new(pool),
            slots: Arc::new(Semaphore::new(READS_MAX)),
            waiting: AtomicUsize::new(0),
            read_ns: ReadTimes::default(),
        }))
    }

    /// Runs a blocking read.
    ///
    /// # Errors
    /// If no thread can run `read`, or if it panics. An error that `read` returns is part of `T`.
    pub async fn run<T: Send + 'static>(
        &self,
        read: impl FnOnce() -> T + Send + 'static,
    ) -> io::Result<T> {
        let _waiting = WaitingGuard::begin(&self.0);
        let shared = self.0.clone();
        let timed = move || {
            let begun = Instant::now();
            let outcome = read();
            shared.read_ns.count_time(begun.elapsed());
            outcome
        };
        self.compute(timed).await
    }

    /// Runs a long computation on the same threads. It does not count as a read in the metrics.
    ///
    /// # Errors
    /// If nothing can run it, or if it panics.
    pub async fn compute<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> io::Result<T> {
        let slot = self.0.slots.clone().acquire_owned().await;
        let (answer, answered) = oneshot::channel();
        let job = move || {
            if answer.is_closed() {
                return;
            }
            let outcome = work();
            // Released before the reply, so an answered caller holds no slot.
            drop(slot);
            drop(answer.send(outcome));
        };
        self.0.pool.run(Box::new(job))?;
        let panicked = |_| io::Error::other("a read or a computation panicked");
        answered.await.map_err(panicked)
    }

    /// The metrics so far.
    pub fn stats(&self) -> ReadStats {
        ReadStats {
            read_ns: self.0.read_ns.snapshot(),
            waiting: self.0.waiting.load(Ordering::Relaxed),
        }
    }

    /// The number of free slots.
    pub fn free(&self) -> usize {
        self.0.slots.available_permits()
    }
}

/// A guard that counts a caller as waiting until it is dropped.
struct WaitingGuard<'a>(&'a IoPoolShared);

impl WaitingGuard<'_> {
    fn begin(shared: &IoPoolShared) -> WaitingGuard<'_> {
        shared.waiting.fetch_add(1, Ordering::Relaxed);
        WaitingGuard(shared)
    }
}

impl Drop for WaitingGuard<'_> {
    fn drop(&mut self) {
        self.0.waiting.fetch_sub(1, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests;
