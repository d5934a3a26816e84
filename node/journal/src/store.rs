//! Stores events in sled and enforces the bounds. Every call here may block, panic or hang; the
//! supervisor contains that.
//!
//! The journal's directory holds databases named `db-<n>`. The highest number is the current one,
//! and the others were set aside. A replacement gets a new name, so that a stuck thread that wakes
//! up later cannot touch it.
//!
//! A key is the kind's name, a slash and a sequence number. A value is the event as JSON. Events
//! are evicted by sequence number, not by time, because clocks can jump.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, io};

use raft_env::encryption::{Cipher, CipherContext, CipherPurpose};

use crate::{JournalEvent, JournalFilter, JournalKind};

/// Databases that are kept for inspection after they were set aside.
pub(crate) const SET_ASIDE_MAX: usize = 2;
const CACHE_BYTES: u64 = 1 << 20;
/// Events between two flushes. sled deadlocks if all its I/O threads have a buffer to write while
/// it shrinks its file, so only a few buffers may be in flight.
const FLUSH_EVENTS: usize = 100;
/// sled's threads release the file lock some time after a database is dropped.
const LOCK_TIMEOUT: Duration = Duration::from_secs(3);
const LOCK_RETRY_INTERVAL: Duration = Duration::from_millis(20);

/// The bounds of one database.
#[derive(Clone, Copy)]
pub(crate) struct JournalLimits {
    pub(crate) events_per_kind: u64,
    /// Counts values only.
    pub(crate) bytes_per_kind: usize,
    /// sled's files grow to several times their contents. Beyond this size they are rewritten.
    pub(crate) disk_bytes: u64,
}

impl JournalLimits {
    pub(crate) const DEFAULT: JournalLimits =
        JournalLimits { events_per_kind: 5_000, bytes_per_kind: 1 << 20, disk_bytes: 64 << 20 };
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum JournalError {
    /// The disk is full, the process has no file descriptors left, or the directory cannot be
    /// used. The database may be intact.
    #[error("{0}")]
    Exhausted(io::Error),
    #[error("{0}")]
    Damaged(String),
}

impl From<io::Error> for JournalError {
    fn from(error: io::Error) -> JournalError {
        const ENFILE: i32 = 23;
        const EMFILE: i32 = 24;
        match (error.kind(), error.raw_os_error()) {
            (io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded, _)
            | (io::ErrorKind::ReadOnlyFilesystem, _)
            | (_, Some(ENFILE | EMFILE)) => JournalError::Exhausted(error),
            _ => JournalError::Damaged(error.to_string()),
        }
    }
}

impl From<sled::Error> for JournalError {
    fn from(error: sled::Error) -> JournalError {
        match error {
            sled::Error::Io(error) => error.into(),
            other => JournalError::Damaged(other.to_string()),
        }
    }
}

impl From<serde_json::Error> for JournalError {
    fn from(error: serde_json::Error) -> JournalError {
        JournalError::Damaged(format!("invalid event: {error}"))
    }
}

/// An open database.
pub(crate) struct JournalStore {
    db: sled::Db,
    cipher: Cipher,
    path: PathBuf,
    limits: JournalLimits,
    /// Indexed by kind.
    usage: [Usage; JournalKind::ALL.len()],
}

/// The stored events of one kind.
#[derive(Default)]
struct Usage {
    events: u64,
    bytes: usize,
    next_sequence: u64,
}

impl JournalStore {
    /// Opens the current database, and creates it if there is none.
    pub(crate) fn open(
        directory: &Path,
        limits: JournalLimits,
        cipher: Cipher,
    ) -> Result<JournalStore, JournalError> {
        let mut numbers = numbers(directory).map_err(JournalError::Exhausted)?;
        let current = numbers.pop().unwrap_or(1);
        JournalStore::open_at(database_path(directory, current), limits, cipher)
    }

    /// Sets the current database aside and creates an empty one.
    pub(crate) fn replace(
        directory: &Path,
        limits: JournalLimits,
        cipher: Cipher,
    ) -> Result<JournalStore, JournalError> {
        let numbers = numbers(directory)?;
        for old in numbers.iter().rev().skip(SET_ASIDE_MAX) {
            let path = database_path(directory, *old);
            fs::remove_dir_all(&path).or_else(|_| fs::remove_file(&path))?;
        }
        let next = numbers.last().map_or(1, |current| current.saturating_add(1));
        JournalStore::open_at(database_path(directory, next), limits, cipher)
    }

    fn open_at(
        path: PathBuf,
        limits: JournalLimits,
        cipher: Cipher,
    ) -> Result<JournalStore, JournalError> {
        let db = open_sled(&path)?;
        let mut usage: [Usage; JournalKind::ALL.len()] = Default::default();
        for (kind, usage) in JournalKind::ALL.into_iter().zip(&mut usage) {
            for row in db.scan_prefix(prefix(kind)) {
                let (key, value) = row?;
                usage.next_sequence = sequence(&key)? + 1;
                usage.events += 1;
                usage.bytes += value.len();
            }
        }
        Ok(JournalStore { db, cipher, path, limits, usage })
    }

    /// Appends events durably and evicts the oldest of their kinds. Returns the size on disk.
    pub(crate) fn append(&mut self, events: &[JournalEvent]) -> Result<u64, JournalError> {
        for chunk in events.chunks(FLUSH_EVENTS) {
            chunk.iter().try_for_each(|event| self.insert(event))?;
            self.db.flush()?;
            if self.db.size_on_disk()? > self.limits.disk_bytes {
                self.rewrite()?;
            }
        }
        Ok(self.db.size_on_disk()?)
    }

    fn insert(&mut self, event: &JournalEvent) -> Result<(), JournalError> {
        let (usage, mut value) = (&mut self.usage[event.kind as usize], serde_json::to_vec(event)?);
        self.cipher.encrypt(context(usage.next_sequence), &mut value, 0);
        let prefix = prefix(event.kind);
        let key = |sequence: u64| [prefix.as_bytes(), &sequence.to_be_bytes()].concat();
        usage.events += 1;
        usage.bytes += value.len();
        self.db.insert(key(usage.next_sequence), value)?;
        usage.next_sequence += 1;
        while usage.events > self.limits.events_per_kind || usage.bytes > self.limits.bytes_per_kind
        {
            let oldest = self.db.remove(key(usage.next_sequence - usage.events))?;
            let oldest =
                oldest.ok_or_else(|| JournalError::Damaged("an event is missing".into()))?;
            usage.events -= 1;
            usage.bytes -= oldest.len();
        }
        Ok(())
    }

    /// Copies the events into new files, because sled does not promise to reclaim space. The old
    /// files go first, to stay within the bound. A crash in between loses events.
    fn rewrite(&mut self) -> Result<(), JournalError> {
        let rows = self.db.iter().collect::<Result<Vec<_>, _>>()?;
        fs::remove_dir_all(&self.path)?;
        self.db = open_sled(&self.path)?;
        for chunk in rows.chunks(FLUSH_EVENTS) {
            for (key, value) in chunk {
                self.db.insert(key, value)?;
            }
            self.db.flush()?;
        }
        if self.db.size_on_disk()? > self.limits.disk_bytes {
            Err(JournalError::Damaged("too large even after a rewrite".into()))
        } else {
            Ok(())
        }
    }

    /// Returns the newest events that match, oldest first.
    pub(crate) fn read(&self, filter: &JournalFilter) -> Result<Vec<JournalEvent>, JournalError> {
        let mut events = Vec::new();
        // The console polls, so only the events that may match are parsed.
        let quoted = filter.subjects.iter().map(serde_json::to_string);
        let quoted = quoted.collect::<Result<Vec<String>, _>>()?;
        let lacks_subject = |json: &str| !quoted.iter().any(|subject| json.contains(subject));
        for kind in JournalKind::ALL.into_iter().filter(|kind| filter.includes(*kind)) {
            let first = events.len();
            for row in self.db.scan_prefix(prefix(kind)).rev() {
                if events.len() - first == filter.limit {
                    break;
                }
                let (key, value) = row?;
                let mut value = value.to_vec();
                let json = self.cipher.decrypt(context(sequence(&key)?), &mut value);
                let json: &[u8] = json.map_err(io::Error::from)?;
                if !quoted.is_empty() && std::str::from_utf8(json).is_ok_and(lacks_subject) {
                    continue;
                }
                let event = serde_json::from_slice(json)?;
                if filter.matches(&event) {
                    events.push(event);
                }
            }
            events[first..].reverse();
            events.sort_by_key(|event| event.time_ms);
            events.drain(..events.len().saturating_sub(filter.limit));
        }
        Ok(events)
    }
}

fn sequence(key: &[u8]) -> Result<u64, JournalError> {
    let sequence = key.last_chunk().copied().map(u64::from_be_bytes);
    sequence.ok_or_else(|| JournalError::Damaged("invalid key".into()))
}

fn context(sequence: u64) -> CipherContext {
    CipherContext(CipherPurpose::Journal, [sequence, 0, 0, 0])
}

fn prefix(kind: JournalKind) -> String {
    format!("{}/", kind.name())
}

fn database_path(directory: &Path, number: u64) -> PathBuf {
    directory.join(format!("db-{number}"))
}

/// Creates the directory if necessary, and returns the numbers of its databases in ascending order.
fn numbers(directory: &Path) -> io::Result<Vec<u64>> {
    fs::create_dir_all(directory)?;
    let mut numbers = Vec::new();
    for entry in fs::read_dir(directory)? {
        let name = entry?.file_name();
        let number = name.to_str().and_then(|name| name.strip_prefix("db-"));
        numbers.extend(number.and_then(|number| number.parse::<u64>().ok()));
    }
    numbers.sort_unstable();
    Ok(numbers)
}

fn open_sled(path: &Path) -> sled::Result<sled::Db> {
    // Without the periodic flush, an idle journal does no I/O.
    let config = sled::Config::new().path(path).flush_every_ms(None);
    let (config, started) = (config.cache_capacity(CACHE_BYTES), Instant::now());
    // sled reports a held lock only as a string.
    let is_locked = |error: &io::Error| error.to_string().starts_with("could not acquire lock");
    loop {
        match config.open() {
            Err(sled::Error::Io(error))
                if is_locked(&error) && started.elapsed() < LOCK_TIMEOUT =>
            {
                std::thread::sleep(LOCK_RETRY_INTERVAL);
            }
            opened => return opened,
        }
    }
}
