//! The threads that run blocking disk reads for the read pool (`io`), so that no runtime thread
//! blocks. They start on demand and end with the pool.
//!
//! The thread that became idle last gets the next job. The allocator gives each thread its own
//! memory, so taking turns would spread one reader's large buffers over fresh pages.

use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::{io, thread};

use parking_lot::{Condvar, Mutex, MutexGuard};

use crate::{BlockingJob, BlockingPool};

/// The limit on threads. A hanging read blocks one of them, and no runtime thread.
const THREADS_MAX: usize = 4;

/// Runs jobs on a few threads of its own.
#[derive(Default)]
pub(crate) struct ThreadReaders(Arc<ReaderPool>);

#[derive(Default)]
struct ReaderPool {
    state: Mutex<ReaderPoolState>,
}

#[derive(Default)]
struct ReaderPoolState {
    jobs: VecDeque<BlockingJob>,
    threads: usize,
    /// The condition variables of the idle threads, in the order in which they became idle.
    idle: Vec<Arc<Condvar>>,
    is_closed: bool,
}

impl BlockingPool for ThreadReaders {
    fn run(&self, job: BlockingJob) -> io::Result<()> {
        let mut state = self.0.state.lock();
        state.jobs.push_back(job);
        let idle = state.idle.pop();
        if idle.is_none() && state.threads < THREADS_MAX {
            match start(&self.0) {
                Ok(()) => state.threads += 1,
                Err(error) if state.threads == 0 => {
                    state.jobs.pop_back();
                    return Err(error);
                }
                // The existing threads will run it.
                Err(error) => {
                    tracing::warn!(%error, "cannot start another thread for reading files")
                }
            }
        }
        drop(state);
        if let Some(idle) = idle {
            idle.notify_one();
        }
        Ok(())
    }
}

impl Drop for ThreadReaders {
    fn drop(&mut self) {
        let mut state = self.0.state.lock();
        state.is_closed = true;
        for idle in &state.idle {
            idle.notify_one();
        }
    }
}

fn start(pool: &Arc<ReaderPool>) -> io::Result<()> {
    let pool = pool.clone();
    let thread = thread::Builder::new().name("reader".to_owned());
    thread.spawn(move || pool.work()).map(drop)
}

impl ReaderPool {
    fn work(&self) {
        let wake = Arc::new(Condvar::new());
        let mut state = self.state.lock();
        loop {
            if let Some(job) = state.jobs.pop_front() {
                MutexGuard::unlocked(&mut state, || {
                    // After a panic the caller sees its job dropped, and the thread continues.
                    let _ = catch_unwind(AssertUnwindSafe(job));
                });
            } else if state.is_closed {
                return;
            } else {
                state.idle.push(wake.clone());
                // parking_lot has no spurious wakes, so a thread is listed at most once.
                wake.wait(&mut state);
            }
        }
    }
}
