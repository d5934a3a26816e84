//! Batches events, and keeps a working database.
//!
//! The supervisor never touches the disk itself. It hands each job to a database thread and waits
//! with a timeout. A thread cannot be killed, so one that hangs is abandoned.

use std::mem::{self, ManuallyDrop};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use raft_env::encryption::Cipher;
use tokio::sync::{OwnedSemaphorePermit, oneshot};

use crate::store::{JournalError, JournalLimits, JournalStore};
use crate::{Counters, JournalEvent, JournalFilter, JournalKind};

/// The shortest time between two writes, unless a read needs one sooner.
const WRITE_INTERVAL: Duration = Duration::from_secs(1);
/// A job that takes longer counts as stuck. A slow disk should not cost the history.
const JOB_TIMEOUT: Duration = Duration::from_secs(60);
/// The pause after a failure that a new database does not cure, such as a full disk.
const RETRY_INTERVAL: Duration = Duration::from_secs(10);
/// With this many abandoned threads still running, the journal stays off.
pub(crate) const ABANDONED_MAX: usize = 3;

pub(crate) enum JournalRequest {
    Record(JournalEvent),
    Read(JournalFilter, oneshot::Sender<Vec<JournalEvent>>, OwnedSemaphorePermit),
    /// The sender is dropped when the database is closed.
    Close(oneshot::Sender<()>),
}

pub(crate) struct JournalSupervisor {
    directory: PathBuf,
    cipher: Cipher,
    counters: Arc<Counters>,
    pub(crate) limits: JournalLimits,
    pub(crate) job_timeout: Duration,
    pub(crate) retry_interval: Duration,
    database: Option<Database>,
    abandoned: Vec<JoinHandle<()>>,
    /// Why the current database must be replaced, if it must.
    damage: Option<String>,
    /// Set while the journal is failing.
    retry_at: Option<Instant>,
    /// The values of `Counters::dropped` that the journal's own events account for.
    reported_drops: [u64; JournalKind::ALL.len()],
}

impl JournalSupervisor {
    pub(crate) fn new(
        directory: PathBuf,
        cipher: Cipher,
        counters: Arc<Counters>,
    ) -> JournalSupervisor {
        JournalSupervisor {
            directory,
            cipher,
            counters,
            limits: JournalLimits::DEFAULT,
            job_timeout: JOB_TIMEOUT,
            retry_interval: RETRY_INTERVAL,
            database: None,
            abandoned: Vec::new(),
            damage: None,
            retry_at: None,
            reported_drops: Default::default(),
        }
    }

    /// Runs until the journal is closed or all its handles are dropped.
    pub(crate) fn run(mut self, messages: &Receiver<JournalRequest>) {
        let (mut batch, mut write_at) = (Vec::new(), Instant::now());
        let _closed = loop {
            let message = if batch.is_empty() {
                messages.recv().map_err(RecvTimeoutError::from)
            } else {
                messages.recv_timeout(write_at.saturating_duration_since(Instant::now()))
            };
            match message {
                Ok(JournalRequest::Record(event)) => batch.push(event),
                Ok(JournalRequest::Read(filter, reply, _permit)) => {
                    self.write(mem::take(&mut batch));
                    if let Some(events) = self.execute(move |store| store.read(&filter)) {
                        drop(reply.send(events));
                    }
                }
                Err(RecvTimeoutError::Timeout) => {
                    self.write(mem::take(&mut batch));
                    write_at = Instant::now() + WRITE_INTERVAL;
                }
                Ok(JournalRequest::Close(reply)) => break Some(reply),
                Err(RecvTimeoutError::Disconnected) => break None,
            }
        };
        self.write(batch);
        if let Some(database) = self.database.take() {
            drop(database.stop().join());
        }
    }

    /// Writes a batch, and an event for each kind that has lost events since the last write.
    fn write(&mut self, mut batch: Vec<JournalEvent>) {
        if batch.is_empty() {
            return;
        }
        let counters = self.counters.clone();
        let kinds: Vec<usize> = batch.iter().map(|event| event.kind as usize).collect();
        for kind in &kinds {
            counters.queued[*kind].fetch_sub(1, Relaxed);
        }
        let drops = counters.dropped.each_ref().map(|count| count.load(Relaxed));
        for kind in JournalKind::ALL {
            let count = drops[kind as usize] - self.reported_drops[kind as usize];
            if count > 0 {
                let gap = JournalEvent::now(JournalKind::Journal).of("dropped", kind.name());
                batch.push(gap.with("count", count));
            }
        }
        match self.execute(move |store| store.append(&batch)) {
            Some(disk_bytes) => {
                self.reported_drops = drops;
                counters.disk_bytes.store(disk_bytes, Relaxed);
                counters.written.fetch_add(kinds.len() as u64, Relaxed);
            }
            None => {
                for kind in kinds {
                    counters.dropped[kind].fetch_add(1, Relaxed);
                }
            }
        }
    }

    /// Runs a job on the database. If that is damaged or stuck, replaces it and retries once.
    pub(crate) fn execute<T: Send + 'static>(
        &mut self,
        job: impl Fn(&mut JournalStore) -> Result<T, JournalError> + Send + Sync + 'static,
    ) -> Option<T> {
        if self.retry_at.is_some_and(|at| Instant::now() < at) {
            return None;
        }
        let job = Arc::new(job);
        let mut attempt = || {
            let job = job.clone();
            self.attempt(move |store| job(store))
        };
        let result = match attempt() {
            Err(JournalError::Damaged(_)) => attempt(),
            result => result,
        };
        match (&result, self.retry_at) {
            (Err(error), None) => {
                tracing::warn!(%error, "the journal failed and is dropping events")
            }
            (Ok(_), Some(_)) => tracing::info!("the journal is recording events again"),
            _ => {}
        }
        self.retry_at = result.is_err().then(|| Instant::now() + self.retry_interval);
        result.ok()
    }

    fn attempt<T: Send + 'static>(
        &mut self,
        job: impl FnOnce(&mut JournalStore) -> Result<T, JournalError> + Send + 'static,
    ) -> Result<T, JournalError> {
        let timeout = self.job_timeout;
        let result = self.open().and_then(|database| database.call(job, timeout));
        if let Err(error) = &result {
            // sled rejects all further calls after an I/O error, so it has to be reopened.
            self.abandoned.extend(self.database.take().map(Database::stop));
            if let JournalError::Damaged(reason) = error {
                self.damage.get_or_insert_with(|| reason.clone());
            }
        }
        result
    }

    /// Returns the database, after opening or replacing it if necessary.
    fn open(&mut self) -> Result<&Database, JournalError> {
        if let Some(database) = self.database.take() {
            return Ok(self.database.insert(database));
        }
        self.abandoned.retain(|thread| !thread.is_finished());
        if self.abandoned.len() >= ABANDONED_MAX {
            return Err(JournalError::Exhausted(std::io::Error::other("too many stuck threads")));
        }
        let (directory, limits, damage) =
            (self.directory.clone(), self.limits, self.damage.clone());
        let cipher = self.cipher.clone();
        let (database, opened) = Database::spawn(move || match damage {
            None => JournalStore::open(&directory, limits, cipher),
            Some(reason) => {
                let mut store = JournalStore::replace(&directory, limits, cipher)?;
                let reset = JournalEvent::now(JournalKind::Journal).of("reset", "");
                store.append(&[reset.with("reason", reason)])?;
                Ok(store)
            }
        })?;
        let database = self.database.insert(database);
        wait(&opened, self.job_timeout)?;
        if let Some(reason) = self.damage.take() {
            tracing::warn!(reason, "set the journal aside and started a new one");
            self.counters.resets.fetch_add(1, Relaxed);
        }
        Ok(database)
    }
}

type Job = Box<dyn FnOnce(&mut JournalStore) + Send>;
type Reply<T> = Receiver<Result<T, JournalError>>;

/// The thread that owns a [`JournalStore`].
struct Database {
    jobs: mpsc::Sender<Job>,
    thread: JoinHandle<()>,
}

impl Database {
    /// Starts the thread. The reply tells whether `open` succeeded.
    fn spawn(
        open: impl FnOnce() -> Result<JournalStore, JournalError> + Send + 'static,
    ) -> Result<(Database, Reply<()>), JournalError> {
        let ((jobs, queued), (reply, opened)) = (mpsc::channel::<Job>(), mpsc::channel());
        let serve = move || {
            // A panic leaks the store. Dropping it flushes, and a second panic would abort.
            let mut store = match open() {
                Ok(store) => ManuallyDrop::new(store),
                Err(error) => return drop(reply.send(Err(error))),
            };
            drop(reply.send(Ok(())));
            queued.iter().for_each(|job| job(&mut store));
            drop(ManuallyDrop::into_inner(store));
        };
        let thread = thread::Builder::new().name("journal-db".to_owned()).spawn(serve);
        let thread = thread.map_err(JournalError::Exhausted)?;
        Ok((Database { jobs, thread }, opened))
    }

    fn call<T: Send + 'static>(
        &self,
        job: impl FnOnce(&mut JournalStore) -> Result<T, JournalError> + Send + 'static,
        timeout: Duration,
    ) -> Result<T, JournalError> {
        let (reply, result) = mpsc::channel();
        // If the thread is gone, `reply` is dropped and `wait` reports it.
        drop(self.jobs.send(Box::new(move |store| drop(reply.send(job(store))))));
        wait(&result, timeout)
    }

    /// Tells the thread to close the store and exit after its current job.
    fn stop(self) -> JoinHandle<()> {
        self.thread
    }
}

fn wait<T>(reply: &Reply<T>, timeout: Duration) -> Result<T, JournalError> {
    reply.recv_timeout(timeout).unwrap_or_else(|error| {
        Err(JournalError::Damaged(match error {
            RecvTimeoutError::Timeout => format!("no response for {timeout:?}"),
            RecvTimeoutError::Disconnected => "the database thread panicked".to_owned(),
        }))
    })
}
