//! A node's journal: a bounded, local history of events, stored in sled.
//!
//! The journal is for operators. Nothing in the cluster depends on it, so it loses events rather
//! than delay a request or stop the node. `README.md` lists its guarantees.
//!
//! ```text
//! Journal (any thread) ──► supervisor thread ──► database thread ──► sled
//!   bounded queue            batches, timeouts     replaced if it fails or hangs
//! ```

use std::io;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, mpsc};
use std::time::Duration;

use raft_env::encryption::Cipher;
use tokio::sync::{Semaphore, oneshot};

mod event;
mod store;
mod supervisor;
#[cfg(test)]
mod tests;

pub use event::{JournalEvent, JournalFilter, JournalKind};
use supervisor::{JournalRequest, JournalSupervisor};

/// Events of one kind that may wait for the next write. This bounds the cost of a storm.
const QUEUED_MAX: u64 = 500;
/// Reads that may be queued or running.
const READS_MAX: usize = 8;

/// A handle to a journal. Clones share it. The default is disabled: it has no thread, touches no
/// disk and records nothing, as the simulation requires.
#[derive(Clone, Default)]
pub struct Journal(Option<Arc<Handle>>);

struct Handle {
    /// Bounded by `Counters::queued` and `reads`.
    queue: mpsc::Sender<JournalRequest>,
    reads: Arc<Semaphore>,
    counters: Arc<Counters>,
}

/// Shared with the supervisor. The arrays are indexed by kind.
#[derive(Default)]
struct Counters {
    queued: [AtomicU64; JournalKind::ALL.len()],
    dropped: [AtomicU64; JournalKind::ALL.len()],
    written: AtomicU64,
    resets: AtomicU64,
    disk_bytes: AtomicU64,
}

/// A journal's metrics. Counts start at zero with the process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JournalStats {
    /// Events written to disk.
    pub written: u64,
    /// Events lost because the queue was full or a write failed.
    pub dropped: u64,
    /// Times that a damaged or stuck database was set aside.
    pub resets: u64,
    /// The size of the current database after the last write.
    pub disk_bytes: u64,
}

/// Why a read returned no events.
#[derive(Debug, thiserror::Error)]
pub enum ReadError {
    /// The journal is busy or stuck.
    #[error("the journal did not respond in time")]
    Timeout,
    /// The journal is disabled or closed, or its database cannot be opened.
    #[error("the journal is unavailable")]
    Unavailable,
}

impl Journal {
    /// Starts a journal in `directory`. The disk is not touched before the first event or read, so
    /// the caller can first make sure that it owns the directory.
    ///
    /// # Errors
    /// If the thread cannot be started.
    pub fn start(directory: PathBuf, cipher: Cipher) -> io::Result<Journal> {
        let (queue, messages) = mpsc::channel();
        let counters = Arc::<Counters>::default();
        let supervisor = JournalSupervisor::new(directory, cipher, counters.clone());
        let thread = std::thread::Builder::new().name("journal".to_owned());
        thread.spawn(move || supervisor.run(&messages))?;
        Ok(Journal(Some(Arc::new(Handle {
            queue,
            reads: Arc::new(Semaphore::new(READS_MAX)),
            counters,
        }))))
    }

    /// Queues an event without blocking. `describe` fills it in, and is not called if the event is
    /// dropped.
    pub fn record(&self, kind: JournalKind, describe: impl FnOnce(JournalEvent) -> JournalEvent) {
        let Some(handle) = &self.0 else { return };
        let Counters { queued, dropped, .. } = &*handle.counters;
        let reserve = |count| (count < QUEUED_MAX).then_some(count + 1);
        let is_queued = queued[kind as usize].fetch_update(Relaxed, Relaxed, reserve).is_ok()
            && handle.queue.send(JournalRequest::Record(describe(JournalEvent::now(kind)))).is_ok();
        if !is_queued {
            dropped[kind as usize].fetch_add(1, Relaxed);
        }
    }

    /// Returns the events that match, oldest first. Events that are still queued are written first.
    ///
    /// # Errors
    /// See [`ReadError`].
    pub async fn read(
        &self,
        filter: JournalFilter,
        timeout: Duration,
    ) -> Result<Vec<JournalEvent>, ReadError> {
        let handle = self.0.as_ref().ok_or(ReadError::Unavailable)?;
        let reading = async {
            let permit = handle.reads.clone().acquire_owned().await.ok()?;
            let (reply, events) = oneshot::channel();
            handle.queue.send(JournalRequest::Read(filter, reply, permit)).ok()?;
            events.await.ok()
        };
        let events = tokio::time::timeout(timeout, reading).await;
        events.map_err(|_| ReadError::Timeout)?.ok_or(ReadError::Unavailable)
    }

    /// Writes the queued events and closes the database. Gives up waiting after `timeout`.
    pub async fn close(&self, timeout: Duration) {
        let Some(handle) = &self.0 else { return };
        let (reply, closed) = oneshot::channel();
        if handle.queue.send(JournalRequest::Close(reply)).is_ok() {
            drop(tokio::time::timeout(timeout, closed).await);
        }
    }

    /// Returns the current metrics without waiting for the journal's threads.
    pub fn stats(&self) -> JournalStats {
        self.0.as_ref().map_or_else(JournalStats::default, |handle| {
            let counters = &handle.counters;
            JournalStats {
                written: counters.written.load(Relaxed),
                dropped: counters.dropped.iter().map(|count| count.load(Relaxed)).sum(),
                resets: counters.resets.load(Relaxed),
                disk_bytes: counters.disk_bytes.load(Relaxed),
            }
        })
    }
}
