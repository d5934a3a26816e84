//! The write-ahead log (WAL) that all Raft groups of a node share.
//!
//! Votes and entries are durable here before they are acknowledged. With one log, one sync serves
//! all groups: everything queued during a sync shares the next one.
//!
//! - [`Wal::open`] locks the directory, replays it and truncates a torn tail. It takes what damaged
//!   segments said from their outlines, and [`GroupLog::damaged`] names the entries that are lost.
//! - [`Wal::group`] returns the handle through which a group appends, votes, truncates, purges and
//!   reads.
//! - [`Wal::pressure`] names the groups that should purge to free the oldest segments.
//! - [`Wal::space`] reports a full disk. Writes then wait and do not fail.
//! - [`Wal::link`] lets the store keep a segment.
//! - [`Wal::tick`] seals an idle log.
//! - [`Wal::until_failed`] reports a failed write or sync, which ends the log.
//!
//! The log does not interpret entries, decide when to purge, or retry.
//!
//! A write goes from `group_log.rs` (cache, queue) through `writer` (batch, sync, callbacks) to
//! `segment.rs`. `format.rs` defines the bytes. Recovery goes through `discovery.rs`, `scan.rs` and
//! `replay.rs`. `live_segments.rs` tracks which segments are needed.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use raft_env::{Env, Waker};
use raft_types::GroupId;
use tokio::sync::oneshot;

mod cache_window;
mod capacity;
mod commit_hint;
mod damage;
mod directory;
mod discovery;
mod entries;
mod error;
mod format;
mod group_index;
mod group_log;
mod links;
mod live_segments;
mod manifest;
mod options;
mod outline;
mod replay;
mod retention;
mod scan;
mod segment;
mod shared;
mod space;
mod spares;
mod stats;
mod writer;

pub use damage::ScrubPosition;
use directory::Directory;
pub use error::WalError;
use format::SEGMENT_HEADER_BYTES;
use group_index::{GroupIndex, GroupIndexState};
pub use group_log::GroupLog;
pub use group_log::Run;
pub use links::Extent;
pub use options::WalOptions;
pub use retention::Retention;
pub use shared::Done;
use shared::{Action, Op, Shared};
pub use space::LogSpace;
pub use stats::{BatchObserver, BatchStats, WalBatches, WalStats};
use writer::Writer;

/// The log of a node; clones share it. The writer ends with the last of its handles.
#[derive(Clone)]
pub struct Wal {
    shared: Arc<Shared>,
    waker: Waker,
    /// Wakes the worker that preallocates spares.
    allocator: Waker,
}

impl Wal {
    /// Locks the directory `path`, creating it if needed, and replays the log. Blocks on the disk.
    pub fn open(env: &Env, path: &Path, mut options: WalOptions) -> Result<Wal, WalError> {
        let allowed = WalOptions::SEGMENT_BYTES_MIN..=WalOptions::SEGMENT_BYTES_MAX;
        options.segment_bytes = options
            .segment_bytes
            .next_multiple_of(SEGMENT_HEADER_BYTES)
            .clamp(*allowed.start(), *allowed.end());
        let recover = || {
            let (mut directory, segments) = Directory::open(env, path, options.segment_bytes)?;
            replay::replay(&mut directory, segments, &env.cipher, options.discards_damage)
                .map(|found| (directory, found))
        };
        let (directory, recovered) = match recover() {
            Err(error) if options.discards_damage && error.is_damage() => {
                tracing::error!(%error, "setting the damaged log aside");
                Directory::discard_all(env, path)?;
                recover()?
            }
            recovered => recovered?,
        };
        let groups = recovered.groups.into_iter();
        let groups = groups.map(|(id, state)| (id, GroupIndex::new(id, state)));
        let segments = recovered.segments.into_iter();
        let segments = segments.map(|segment| (segment.sequence(), segment));
        let shared = Arc::new(Shared::new(
            options,
            env.cipher.clone(),
            groups.collect(),
            segments.collect(),
            &directory,
        ));
        shared.seals.sealed(directory.manifest.sealed());
        let mut allocator = directory.allocator();
        let headroom = shared.options.headroom_bytes;
        let allocator = env.workers.run("wal-spares", Box::new(move || allocator.step(headroom)));
        allocator.wake();
        let mut writer = Writer::new(
            shared.clone(),
            directory,
            recovered.live,
            recovered.tail,
            allocator.clone(),
        );
        let waker = env.workers.run("wal", Box::new(move || writer.step()));
        Ok(Wal { shared, waker, allocator })
    }

    /// The log of a group, empty if it is not known yet.
    pub fn group(&self, id: GroupId) -> GroupLog {
        let known = self.shared.groups.read().get(&id).cloned();
        let group = known.unwrap_or_else(|| {
            let mut groups = self.shared.groups.write();
            let new = || GroupIndex::new(id, GroupIndexState::default());
            groups.entry(id).or_insert_with(new).clone()
        });
        self.handle(group)
    }

    /// The log of a group, if it is known.
    pub fn find(&self, id: GroupId) -> Option<GroupLog> {
        self.shared.groups.read().get(&id).cloned().map(|group| self.handle(group))
    }

    /// The groups that are known: those with anything in the log, and those asked for by
    /// [`Wal::group`].
    pub fn groups(&self) -> Vec<GroupId> {
        self.shared.groups.read().keys().copied().collect()
    }

    /// Whether a group is known, and has never had an entry here.
    pub fn has_empty_log(&self, id: GroupId) -> bool {
        let group = self.shared.groups.read().get(&id).cloned();
        group.is_some_and(|group| group.state.lock().entries.end() == 0)
    }

    /// Durably deletes a group's log. Existing handles stop working, and a new one starts empty.
    pub async fn forget(&self, id: GroupId) -> Result<(), WalError> {
        let (done, forgotten) = oneshot::channel();
        {
            let mut groups = self.shared.groups.write();
            let Some(group) = groups.remove(&id) else {
                return Ok(());
            };
            self.handle(group).forget(answer(done))?;
        }
        outcome(forgotten).await
    }

    /// Totals since the log was opened.
    pub fn stats(&self) -> WalStats {
        let queued = self.shared.queued_bytes() as u64;
        self.shared.counters.snapshot(queued)
    }

    /// How large its batches were and how long they took.
    pub fn batches(&self) -> WalBatches {
        self.shared.counters.batches()
    }

    /// The failure that ended the log, if one did.
    pub fn failed(&self) -> Option<WalError> {
        let ended = self.shared.check().err()?;
        (!matches!(ended, WalError::Closed)).then_some(ended)
    }

    /// Waits until the log ends: with the failure, or with [`WalError::Closed`].
    pub async fn until_failed(&self) -> WalError {
        self.shared.ended.cancelled().await;
        self.shared.check().err().unwrap_or(WalError::Closed)
    }

    /// Call this about once a second. It has the outline written, seals the last batch of an idle
    /// log, and retries if the disk was full.
    ///
    /// # Errors
    /// If the log has ended.
    pub fn tick(&self) -> Result<(), WalError> {
        self.shared.is_outline_due.store(true, Ordering::Relaxed);
        if self.shared.seals.are_due() {
            self.shared.push(self.for_no_group(Action::Seal, None))?;
            self.waker.wake();
        }
        self.allocator.wake();
        if self.space() != LogSpace::Ample || self.shared.spares.failure().is_some() {
            self.waker.wake();
        }
        Ok(())
    }

    /// Flushes the queue, closes the log and unlocks the directory.
    pub async fn close(&self) -> Result<(), WalError> {
        let (done, closed) = oneshot::channel();
        let done = Some(answer(done));
        self.shared.push(self.for_no_group(Action::Close, done))?;
        self.waker.wake();
        outcome(closed).await
    }

    fn for_no_group(&self, action: Action, done: Option<Done>) -> Op {
        let group = GroupIndex::new(GroupId(u64::MAX), GroupIndexState::default());
        Op { group, action, done }
    }

    fn handle(&self, group: Arc<GroupIndex>) -> GroupLog {
        GroupLog { shared: self.shared.clone(), group, waker: self.waker.clone() }
    }
}

fn answer(sender: oneshot::Sender<Result<(), WalError>>) -> Done {
    // The caller may have stopped waiting.
    Box::new(move |result| drop(sender.send(result)))
}

async fn outcome(receiver: oneshot::Receiver<Result<(), WalError>>) -> Result<(), WalError> {
    receiver.await.unwrap_or(Err(WalError::Closed))
}
