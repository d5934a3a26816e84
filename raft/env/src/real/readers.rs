//! The threads of the read pool. They start on demand and end with the pool.

use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::{io, thread};

use parking_lot::{Condvar, Mutex, MutexGuard};

use crate::{Blocking, Job};

/// The limit on threads. A hanging read blocks one of them, and no runtime thread.
const THREADS_MAX: usize = 4;

/// Runs jobs on a few threads of its own.
#[derive(Default)]
pub(crate) struct ThreadReaders(Arc<Pool>);

#[derive(Default)]
struct Pool {
    state: Mutex<State>,
    work: Condvar,
}

#[derive(Default)]
struct State {
    jobs: VecDeque<Job>,
    threads: usize,
    /// Idle threads, including those that were notified and have not taken their job yet.
    idle: usize,
    over: bool,
}

impl Blocking for ThreadReaders {
    fn run(&self, job: Job) -> io::Result<()> {
        let mut state = self.0.state.lock();
        state.jobs.push_back(job);
        if state.jobs.len() > state.idle && state.threads < THREADS_MAX {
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
        self.0.work.notify_one();
        Ok(())
    }
}

impl Drop for ThreadReaders {
    fn drop(&mut self) {
        self.0.state.lock().over = true;
        self.0.work.notify_all();
    }
}

fn start(pool: &Arc<Pool>) -> io::Result<()> {
    let pool = pool.clone();
    let thread = thread::Builder::new().name("reader".to_owned());
    thread.spawn(move || pool.work()).map(drop)
}

impl Pool {
    fn work(&self) {
        let mut state = self.state.lock();
        loop {
            if let Some(job) = state.jobs.pop_front() {
                MutexGuard::unlocked(&mut state, || {
                    // The waiter sees its job dropped; other jobs still need this thread.
                    let _ = catch_unwind(AssertUnwindSafe(job));
                });
            } else if state.over {
                return;
            } else {
                state.idle += 1;
                self.work.wait(&mut state);
                state.idle -= 1;
            }
        }
    }
}
