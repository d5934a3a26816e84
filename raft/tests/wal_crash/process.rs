//! Opens a log whose background workers run only when the test calls them.
//!
//! The crash tests fail the n-th disk call, so every run must make the same calls in the same
//! order. Real threads would not guarantee that.

use std::path::Path;
use std::sync::Arc;

use parking_lot::Mutex;
use raft::env::{Env, Waker, Workers};
use raft::wal::{Wal, WalError};

use super::disk::CrashDisk;
use crate::wal_crash::support::small;

type Step = Box<dyn FnMut() + Send>;

/// The workers of one process; clones share them.
#[derive(Clone, Default)]
pub(crate) struct Hand(Arc<Mutex<Vec<Step>>>);

impl Workers for Hand {
    fn run(&self, _: &str, step: Step) -> Waker {
        self.0.lock().push(step);
        Waker(Arc::new(|| {}))
    }
}

impl Hand {
    /// Runs one step of each worker on the calling thread.
    pub(crate) fn work(&self) {
        self.0.lock().iter_mut().for_each(|step| step());
    }
}

/// A process with an open log.
pub(crate) struct Process {
    pub(crate) wal: Wal,
    pub(crate) hand: Hand,
}

impl Process {
    pub(crate) fn start(disk: &CrashDisk) -> Result<Process, WalError> {
        let hand = Hand::default();
        let mut env = Env::real().unwrap();
        env.disk = Arc::new(disk.clone());
        env.cipher = disk.cipher();
        env.workers = Arc::new(hand.clone());
        let mut options = small();
        options.segment_bytes = disk.segment_bytes().unwrap_or(options.segment_bytes);
        let wal = Wal::open(&env, Path::new("/log"), options)?;
        Ok(Process { wal, hand })
    }
}
