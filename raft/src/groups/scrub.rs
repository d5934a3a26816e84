//! The scrubber slowly reads the WAL, the checkpoints and all live payloads, to find damage while
//! good copies remain.
//!
//! Data that no client reads could otherwise rot on every replica unnoticed. The scrubber finds the
//! payloads through the checkpoints, not the machines, so parked groups stay closed. It repairs no
//! payload itself: its failed reads report the damage as all reads do (`repair.rs`).

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::Instant;

use super::Groups;
use crate::env::Disk;
use crate::machine::StoredPayload;
use crate::peers::ByteThrottle;
use crate::store::{CheckpointError, PayloadFileContents, PayloadLocation, read_repaired};
use crate::types::GroupId;
use crate::wal::ScrubPosition;

/// The approximate size of one read.
const READ_BYTES: u64 = 1 << 20;
/// A lookup of a group or a chunk counts as this many bytes, so the rate limit also bounds the
/// calls to the disk.
const LOOKUP_BYTES: usize = 32 << 10;
/// The position is saved between files, at most this often.
const SAVE_INTERVAL: Duration = Duration::from_secs(10);
/// The pause while the node does not know the time.
const CLOCK_PAUSE: Duration = Duration::from_secs(1);

/// The pace of the scrubber.
#[derive(Clone, Copy, Debug)]
pub struct ScrubOptions {
    /// The rate limit on the scrubber's reads. 0 turns the scrubber off.
    pub bytes_per_second: u64,
    /// The pause between two passes.
    pub pause: Duration,
}

impl Default for ScrubOptions {
    fn default() -> ScrubOptions {
        ScrubOptions {
            // At this rate, a terabyte takes 33 hours.
            bytes_per_second: 8 << 20,
            pause: Duration::from_secs(24 * 3_600),
        }
    }
}

/// The point at which a restarted node resumes scrubbing. Its file is not synced, because losing it
/// only repeats work.
#[derive(Clone, Copy, Default)]
struct ScrubProgress {
    group: u64,
    file: u64,
    /// When the last pass ended; 0 during a pass.
    ended_ms: u64,
}

impl Groups {
    /// Scrubs the node's files until it is cancelled. Returns at once if it is turned off.
    pub async fn scrub(&self, data_dir: &Path, options: ScrubOptions) {
        if options.bytes_per_second == 0 {
            return;
        }
        let (env, path) = (&self.deps.env, data_dir.join("scrub"));
        let (disk, file) = (env.disk.clone(), path.clone());
        let saved = env.io.run(move || ScrubProgress::load(&*disk, &file)).await;
        let mut position = saved.ok().flatten().unwrap_or_default();
        let throttle = ByteThrottle::new(options.bytes_per_second);
        while env.clock.stamp().is_none() {
            tokio::time::sleep(CLOCK_PAUSE).await;
        }
        let paused = Duration::from_millis(env.clock.now().0.saturating_sub(position.ended_ms));
        self.pause_scrubber(options.pause.saturating_sub(paused), &throttle).await;
        loop {
            self.scrub_log(&throttle).await;
            match self.scrub_from(position, &path, &throttle).await {
                Ok(()) => drop(self.repairs.scrub_passes.fetch_add(1, Ordering::Relaxed)),
                Err(error) => tracing::warn!(%error, "the scrubber cannot list the payload files"),
            }
            position = ScrubProgress { ended_ms: env.clock.now().0, ..ScrubProgress::default() };
            self.save(position, &path).await;
            self.pause_scrubber(options.pause, &throttle).await;
        }
    }

    /// Waits for `pause`, but scrubs the WAL whenever a repair suggests that it is damaged.
    async fn pause_scrubber(&self, pause: Duration, throttle: &ByteThrottle) {
        let mut over = std::pin::pin!(tokio::time::sleep(pause));
        loop {
            tokio::select! {
                // The next pass reads the log anyway.
                biased;
                () = &mut over => return,
                () = self.repairs.log_suspect.notified() => self.scrub_log(throttle).await,
            }
        }
    }

    /// Reads the whole WAL, which retires any segment in which the read finds damage.
    async fn scrub_log(&self, throttle: &ByteThrottle) {
        let mut position = ScrubPosition::default();
        loop {
            let wal = self.deps.wal.clone();
            let Ok(Some((bytes, next))) = self.deps.env.io.run(move || wal.scrub(position)).await
            else {
                return;
            };
            throttle.acquire(bytes as usize).await;
            position = next;
        }
    }

    /// Verifies a group's checkpoint. An open replica replaces a damaged one from its memory. A
    /// parked replica is woken, and replaces it while it opens.
    async fn scrub_checkpoint(
        &self,
        id: GroupId,
        throttle: &ByteThrottle,
    ) -> Result<(), CheckpointError> {
        let store = &self.deps.checkpointer;
        let reason = match store.run(id, move |store| Ok(store.verify(id))).await? {
            Ok(bytes) => {
                throttle.acquire(LOOKUP_BYTES.max(bytes as usize)).await;
                return Ok(());
            }
            Err(reason) => reason,
        };
        if let Some(group) = self.get(id) {
            store.set_aside(id, reason).await?;
            group.rewrite_checkpoint().await;
        } else {
            self.request_wake(id);
        }
        Ok(())
    }

    async fn scrub_from(
        &self,
        from: ScrubProgress,
        path: &Path,
        throttle: &ByteThrottle,
    ) -> Result<(), CheckpointError> {
        let (store, mut saved) = (&self.deps.checkpointer, Instant::now());
        let mut groups = store.groups().await?;
        groups.retain(|id| id.0 >= from.group);
        for id in groups {
            self.scrub_checkpoint(id, throttle).await?;
            // Later files wait for the next pass: a group may grow faster than it is scrubbed.
            let mut files = self.list_files(id).await?;
            files.retain(|file| (id.0, *file) >= (from.group, from.file));
            for file in files {
                if saved.elapsed() >= SAVE_INTERVAL {
                    self.save(ScrubProgress { group: id.0, file, ended_ms: 0 }, path).await;
                    saved = Instant::now();
                }
                if let Err(error) = self.scrub_file(id, file, throttle).await {
                    tracing::warn!(group = %id, file, %error, "cannot scrub a payload file");
                    // Loading the replica replaces a checkpoint whose file cannot be opened.
                    self.request_wake(id);
                }
            }
        }
        Ok(())
    }

    /// The numbers of a group's payload files. Missing ones are reported as damage.
    async fn list_files(&self, id: GroupId) -> Result<BTreeSet<u64>, CheckpointError> {
        let store = &self.deps.checkpointer;
        let list = store.run(id, move |store| store.list_files(id)).await?;
        for file in list.lost {
            tracing::warn!(group = %id, file, "a payload file is missing");
            let location = PayloadLocation { group: id, file, at: 0 };
            store.damage().report(location, io::ErrorKind::NotFound.into());
        }
        Ok(list.present)
    }

    async fn scrub_file(&self, id: GroupId, file: u64, throttle: &ByteThrottle) -> io::Result<()> {
        let contents = self.deps.checkpointer.run(id, move |store| store.contents(id, file));
        let Some(contents) = contents.await.map_err(io::Error::other)?.map(Arc::new) else {
            return Ok(());
        };
        let (io, shared) = (&self.deps.env.io, contents.clone());
        io.run(move || shared.uncache()).await?;
        for chunk in 0..contents.chunk_count() {
            throttle.acquire(LOOKUP_BYTES).await;
            self.scrub_chunk(contents.clone(), chunk, throttle).await?;
        }
        io.run(move || contents.uncache()).await
    }

    /// Reads one chunk's list and payloads. It waits for each repair but ignores the outcome,
    /// because the repair task logs and retries failures.
    async fn scrub_chunk(
        &self,
        contents: Arc<PayloadFileContents>,
        chunk: usize,
        throttle: &ByteThrottle,
    ) -> io::Result<()> {
        let (io, shared) = (&self.deps.env.io, contents.clone());
        let _ = read_repaired(io, move || shared.check_metadata(chunk)).await;
        let payloads = io.run(move || contents.payloads(chunk)).await?;
        let mut payloads = payloads.unwrap_or_default().into_iter();
        while payloads.len() > 0 {
            let (mut batch, mut bytes) = (Vec::new(), 0);
            while bytes < READ_BYTES
                && let Some((_, stored)) = payloads.next()
            {
                bytes += stored.range().end - stored.range().start;
                batch.push(stored);
            }
            throttle.acquire(bytes as usize).await;
            let _ = read_repaired(io, move || StoredPayload::check(&batch)).await;
            self.repairs.scrubbed_bytes.fetch_add(bytes, Ordering::Relaxed);
        }
        Ok(())
    }

    async fn save(&self, position: ScrubProgress, path: &Path) {
        let (disk, path) = (self.deps.env.disk.clone(), path.to_owned());
        let write = move || disk.open(&path, true)?.write_all_at(&position.encode(), 0);
        if let Ok(Err(error)) = self.deps.env.io.run(write).await {
            tracing::warn!(%error, "cannot save the scrubber's position");
        }
    }
}

impl ScrubProgress {
    /// Encodes the three numbers and their CRC-32C, little-endian.
    fn encode(self) -> Vec<u8> {
        let mut bytes = [self.group, self.file, self.ended_ms].map(u64::to_le_bytes).concat();
        bytes.extend(crc32c::crc32c(&bytes).to_le_bytes());
        bytes
    }

    fn load(disk: &dyn Disk, path: &Path) -> Option<ScrubProgress> {
        let mut bytes = ScrubProgress::default().encode();
        disk.open(path, false).ok()?.read_exact_at(&mut bytes, 0).ok()?;
        let [group, file, ended_ms] = bytes.as_chunks().0.first_chunk()?.map(u64::from_le_bytes);
        Some(ScrubProgress { group, file, ended_ms }).filter(|position| position.encode() == bytes)
    }
}
