//! Evicts a quarantined replica's log from the WAL to its own file.
//!
//! A quarantined replica never purges, so it would pin all later segments of the WAL that all
//! groups share. When the WAL needs that space, the replica's entries, vote and purge mark move to
//! `quarantine/GROUP.log`. The next attempt to open the replica moves them back.
//!
//! The file is durable before the WAL forgets the replica, and is removed only once the WAL has
//! everything again. After a crash in between, the file takes precedence. `discard_log.rs` handles
//! a disk that has no space for the file.
//!
//! The file has a magic, a format version (4 bytes, little-endian) and frames. A frame is a length
//! (4), a CRC-32C (4) and a protobuf message. The first message is a [`Head`], and the others are
//! [`Chunk`]s. With a master key, each message is encrypted.

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use prost::Message;
use tokio::sync::oneshot;
use tokio::time::Instant;

use crate::env::encryption::{Cipher, CipherContext, CipherPurpose};
use crate::env::{Disk, DiskFile, Env, IoPool};
use crate::types::{GroupId, LogIndex};
use crate::wal::{GroupLog, Wal};

const EXTENSION: &str = "log";
/// The pause after a failed eviction, because each attempt may write a lot.
const PAUSE: Duration = Duration::from_secs(5);
const MAGIC: &[u8; 8] = b"MLRASID\0";
const VERSION: u32 = 1;
const FRAME_HEAD_BYTES: usize = 8;
/// The byte limit on the entries of one frame, unless a single entry is longer.
const CHUNK_BYTES: usize = 1 << 20;
const NEW_EXTENSION: &str = "log.new";

/// The logs that a node has moved to files.
pub(super) struct EvictedLogs {
    disk: Arc<dyn Disk>,
    cipher: Cipher,
    io: IoPool,
    directory: PathBuf,
    known: Mutex<BTreeSet<GroupId>>,
    /// The replicas that are being opened, whose logs must not be evicted.
    opening: tokio::sync::Mutex<BTreeSet<GroupId>>,
    /// No eviction is tried before this time.
    paused_until: Mutex<Option<Instant>>,
}

impl EvictedLogs {
    /// Lists the evicted logs in the quarantine directory, which must exist.
    pub(super) fn open(env: &Env, directory: &Path) -> io::Result<EvictedLogs> {
        let files = env.disk.list(directory)?;
        let known = files.iter().filter_map(|path| group_of(path)).collect();
        Ok(EvictedLogs {
            disk: env.disk.clone(),
            cipher: env.cipher.clone(),
            io: env.io.clone(),
            directory: directory.to_owned(),
            known: Mutex::new(known),
            opening: tokio::sync::Mutex::default(),
            paused_until: Mutex::default(),
        })
    }

    /// The replicas whose logs are in files.
    pub(super) fn groups(&self) -> BTreeSet<GroupId> {
        self.known.lock().clone()
    }

    /// The file of a replica's log, if it is evicted.
    pub(super) fn file_of(&self, id: GroupId) -> Option<PathBuf> {
        self.known.lock().contains(&id).then(|| self.path(id))
    }

    /// Runs `body`, unless the replica is being opened. No replica starts to open meanwhile.
    pub(super) async fn unless_opening<T>(
        &self,
        id: GroupId,
        body: impl AsyncFnOnce() -> io::Result<T>,
    ) -> io::Result<Option<T>> {
        let opening = self.opening.lock().await;
        if opening.contains(&id) { Ok(None) } else { body().await.map(Some) }
    }

    /// Evicts a replica's log, unless the replica is being opened. Returns whether it did.
    pub(super) async fn evict(&self, wal: &Wal, id: GroupId) -> io::Result<bool> {
        let opening = self.opening.lock().await;
        let log = wal.group(id);
        if opening.contains(&id) || log.range().is_empty() {
            return Ok(false);
        }
        if self.known.lock().contains(&id) {
            // An interrupted restore has left a partial copy in the WAL.
            wal.forget(id).await?;
            return Ok(true);
        }
        let now = Instant::now();
        if self.paused_until.lock().is_some_and(|until| now < until) {
            return Ok(false);
        }
        let bytes = log.bytes_since_purge();
        let (disk, directory, destination) =
            (self.disk.clone(), self.directory.clone(), self.path(id));
        let cipher = self.cipher.clone();
        *self.paused_until.lock() = Some(now + PAUSE);
        self.io.run(move || write(&*disk, &cipher, &directory, &destination, &log)).await??;
        *self.paused_until.lock() = None;
        self.known.lock().insert(id);
        wal.forget(id).await?;
        tracing::warn!(group = %id, bytes, "evicted a quarantined replica's log to its own file");
        Ok(true)
    }

    /// Moves a replica's log back into the WAL, if it was evicted. It is not evicted again before
    /// [`EvictedLogs::finish_opening`].
    pub(super) async fn restore(&self, wal: &Wal, id: GroupId) -> io::Result<()> {
        self.opening.lock().await.insert(id);
        if !self.known.lock().contains(&id) {
            return Ok(());
        }
        // Removes what an interrupted attempt left.
        wal.forget(id).await?;
        let log = wal.group(id);
        let file = self.disk.open(&self.path(id), false)?;
        let (mut frames, head) = FrameReader::begin(self, id, file).await?;
        if let Some(vote) = head.vote {
            log.save_vote(vote, Box::new(drop))?;
        }
        if let Some(purged) = head.purged {
            log.purge(LogIndex(purged), head.description)?;
        }
        let mut first = head.first;
        while first < head.end {
            let chunk: Chunk = frames.next().await?;
            let count = chunk.bodies.len() as u64;
            if count == 0 || first + count > head.end {
                return Err(damaged("its entries do not match its header"));
            }
            let (done, durable) = oneshot::channel();
            log.wait_for_capacity().await;
            log.append(LogIndex(first), chunk.bodies, Box::new(|result| drop(done.send(result))))?;
            durable.await.map_err(io::Error::other)??;
            first += count;
        }
        if let Some(committed) = head.committed {
            log.save_committed(committed)?;
        }
        self.remove(id)?;
        tracing::info!(group = %id, entries = head.end - head.first, "restored a replica's evicted log");
        Ok(())
    }

    /// Allows eviction again, after an attempt to open the replica has succeeded or failed.
    pub(super) async fn finish_opening(&self, id: GroupId) {
        self.opening.lock().await.remove(&id);
    }

    /// Removes the file of a replica, if it has one.
    pub(super) fn remove(&self, id: GroupId) -> io::Result<()> {
        if self.known.lock().contains(&id) {
            self.disk.remove_file(&self.path(id))?;
            self.disk.sync_dir(&self.directory)?;
            self.known.lock().remove(&id);
        }
        Ok(())
    }

    fn path(&self, id: GroupId) -> PathBuf {
        self.directory.join(id.0.to_string()).with_extension(EXTENSION)
    }
}

fn group_of(path: &Path) -> Option<GroupId> {
    let is_log = path.extension().is_some_and(|extension| extension == EXTENSION);
    let number = path.file_stem().filter(|_| is_log)?.to_str()?;
    number.parse().ok().map(GroupId)
}

/// A replica's log state other than its entries. Tags are permanent.
#[derive(Clone, PartialEq, Message)]
struct Head {
    #[prost(bytes = "bytes", optional, tag = "1")]
    vote: Option<Bytes>,
    #[prost(bytes = "bytes", optional, tag = "2")]
    committed: Option<Bytes>,
    /// The last purged index. `description` is the purge mark that was stored with it.
    #[prost(uint64, optional, tag = "3")]
    purged: Option<u64>,
    #[prost(bytes = "bytes", tag = "4")]
    description: Bytes,
    /// With `end`, the range of the entries that follow.
    #[prost(uint64, tag = "5")]
    first: u64,
    #[prost(uint64, tag = "6")]
    end: u64,
}

/// Consecutive encoded entries.
#[derive(Clone, PartialEq, Message)]
struct Chunk {
    #[prost(bytes = "bytes", repeated, tag = "1")]
    bodies: Vec<Bytes>,
}

/// Writes a log under a temporary name, and renames the file. A failed attempt removes the file,
/// because the disk may need the space.
fn write(
    disk: &dyn Disk,
    cipher: &Cipher,
    directory: &Path,
    destination: &Path,
    log: &GroupLog,
) -> io::Result<()> {
    let temporary = destination.with_extension(NEW_EXTENSION);
    // An interrupted attempt may have left this file.
    remove_if_there(disk, &temporary)?;
    if let Err(error) = write_new(disk, cipher, &temporary, log) {
        remove_if_there(disk, &temporary)?;
        return Err(error);
    }
    disk.rename(&temporary, destination)?;
    disk.sync_dir(directory)
}

fn remove_if_there(disk: &dyn Disk, path: &Path) -> io::Result<()> {
    match disk.remove_file(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

fn write_new(disk: &dyn Disk, cipher: &Cipher, path: &Path, log: &GroupLog) -> io::Result<()> {
    let range = log.range();
    let purged = log.purged();
    let head = Head {
        vote: log.vote(),
        committed: log.committed(),
        purged: purged.as_ref().map(|(last, _)| last.0),
        description: purged.map(|(_, description)| description).unwrap_or_default(),
        first: range.start,
        end: range.end,
    };
    let file = disk.open(path, true)?;
    let mut offset = 0;
    let mut append = |bytes: &[u8]| {
        let written = file.write_all_at(bytes, offset);
        offset += bytes.len() as u64;
        written.map(|()| offset)
    };
    let mut end = append(&[MAGIC.as_slice(), &VERSION.to_le_bytes()].concat())?;
    end = append(&frame(cipher, context(log.id(), end), &head))?;
    let mut first = range.start;
    while first < range.end {
        let bodies = log.read(first..range.end, CHUNK_BYTES)?.bodies;
        if bodies.is_empty() {
            return Err(io::Error::other("the log has lost an entry"));
        }
        first += bodies.len() as u64;
        end = append(&frame(cipher, context(log.id(), end), &Chunk { bodies }))?;
    }
    file.sync_data()
}

fn context(group: GroupId, offset: u64) -> CipherContext {
    CipherContext(CipherPurpose::EvictedLog, [group.0, offset, 0, 0])
}

fn frame(cipher: &Cipher, context: CipherContext, message: &impl Message) -> Vec<u8> {
    let mut body = message.encode_to_vec();
    cipher.encrypt(context, &mut body, 0);
    let mut bytes = Vec::with_capacity(FRAME_HEAD_BYTES + body.len());
    bytes.extend_from_slice(&(body.len() as u32).to_le_bytes());
    bytes.extend_from_slice(&crc32c::crc32c(&body).to_le_bytes());
    bytes.extend_from_slice(&body);
    bytes
}

/// Reads a file's frames.
struct FrameReader {
    group: GroupId,
    cipher: Cipher,
    file: Arc<dyn DiskFile>,
    io: IoPool,
    offset: u64,
}

impl FrameReader {
    async fn begin(
        logs: &EvictedLogs,
        group: GroupId,
        file: Arc<dyn DiskFile>,
    ) -> io::Result<(FrameReader, Head)> {
        let mut frames = FrameReader {
            group,
            cipher: logs.cipher.clone(),
            file,
            io: logs.io.clone(),
            offset: 0,
        };
        let start = frames.read(MAGIC.len() + 4).await?;
        if start != [MAGIC.as_slice(), &VERSION.to_le_bytes()].concat() {
            return Err(damaged("it has the wrong magic or format version"));
        }
        let head = frames.next().await?;
        Ok((frames, head))
    }

    async fn next<M: Message + Default>(&mut self) -> io::Result<M> {
        let context = context(self.group, self.offset);
        let head = self.read(FRAME_HEAD_BYTES).await?;
        let word =
            |at: usize| u32::from_le_bytes([head[at], head[at + 1], head[at + 2], head[at + 3]]);
        let left = self.file.len()?.saturating_sub(self.offset);
        if u64::from(word(0)) > left {
            return Err(damaged("it is cut short"));
        }
        let mut body = self.read(word(0) as usize).await?;
        if crc32c::crc32c(&body) != word(4) {
            return Err(damaged("not what was written"));
        }
        let length = self.cipher.decrypt(context, &mut body)?.len();
        body.truncate(length);
        M::decode(Bytes::from(body)).map_err(|error| damaged(&error.to_string()))
    }

    async fn read(&mut self, len: usize) -> io::Result<Vec<u8>> {
        let (file, offset) = (self.file.clone(), self.offset);
        self.offset += len as u64;
        let read = move || {
            let mut bytes = vec![0; len];
            file.read_exact_at(&mut bytes, offset).map(|()| bytes)
        };
        self.io.run(read).await?
    }
}

fn damaged(what: &str) -> io::Error {
    let reason = format!("the file of a quarantined replica's log: {what}");
    io::Error::new(io::ErrorKind::InvalidData, reason)
}
