//! Background workers that run only when the test calls them.
//!
//! The crash tests fail the n-th disk call, so every run must make the same calls in the same
//! order. Real threads would not guarantee that.

use std::sync::Arc;

use parking_lot::Mutex;
use raft::env::{WorkerWaker, Workers};

type WorkerStep = Box<dyn FnMut() + Send>;

/// The workers of one process; clones share them.
#[derive(Clone, Default)]
pub(crate) struct ManualWorkers(Arc<Mutex<Vec<WorkerStep>>>);

impl Workers for ManualWorkers {
    fn run(&self, _: &str, step: WorkerStep) -> WorkerWaker {
        self.0.lock().push(step);
        WorkerWaker(Arc::new(|| {}))
    }
}

impl ManualWorkers {
    /// Runs one step of each worker on the calling thread.
    pub(crate) fn work(&self) {
        self.0.lock().iter_mut().for_each(|step| step());
    }
}
