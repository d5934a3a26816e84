//! Keeps the state of a node's snapshot downloads, and *stages* their rows: writes them to the
//! store beside the current checkpoint, which they replace only when complete.
//!
//! A node downloads one snapshot per group at a time, and a limited number in all. The state of an
//! interrupted download is kept for two minutes. The download resumes if the same sender still has
//! the transfer, and otherwise reuses its payloads. `download.rs` makes the requests.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{OwnedMutexGuard, OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;
use tonic::Status;

use super::room::SnapshotSpaceCheck;
use crate::group::open::GroupDeps;
use crate::machine::{Delta, StateRow};
use crate::peers::pb;
use crate::store::{CheckpointError, Checkpointer};
use crate::types::{GroupId, NodeId};

/// The limit on concurrent downloads of offered snapshots. Each holds some rows in memory.
const SLOTS: usize = 8;
/// The memory that a waiting row takes beside its key and value.
const ROW_BYTES: usize = 128;
/// An interrupted download is kept for this long.
const RESUME_TIMEOUT: Duration = Duration::from_secs(120);

/// The progress of one download. Its task may be cancelled at any await.
#[derive(Default)]
pub(crate) struct SnapshotFetch {
    pub(super) transfer: IncomingTransfer,
    /// The staged payloads come from entries up to this one. If it is `None`, they must not be
    /// reused.
    pub(super) as_of: Option<pb::LogId>,
    /// Whether some staged payloads share the files of the current checkpoint.
    pub(crate) borrows: bool,
    /// Set after reusing the checkpoint's payloads has failed, so that the next transfer sends all.
    pub(super) needs_all: bool,
    /// The time of the last activity, if the store may have staged rows.
    used: Option<Instant>,
}

/// The progress of the transfer from one sender.
#[derive(Default)]
pub(super) struct IncomingTransfer {
    /// The sender, if the transfer can be resumed.
    pub(super) from: Option<NodeId>,
    /// The id that the other node gave to the snapshot; 0 before its first chunk.
    pub(super) snapshot_id: u64,
    /// The number of the next chunk.
    pub(super) next: u64,
    /// Rows that the store may not have yet: the latest value of each key, and whether its payload
    /// is omitted.
    waiting: BTreeMap<Bytes, (Option<Bytes>, bool)>,
    pub(super) waiting_bytes: usize,
    /// The bytes received so far. `omitted` counts the payloads that were not sent.
    pub(super) bytes: u64,
    pub(super) omitted: u64,
}

/// A staged snapshot. No other can replace it while this value lives.
pub(crate) struct FetchedSnapshot {
    /// The applied index, membership and feature level, encoded as in a checkpoint.
    pub(crate) header: Bytes,
    pub(crate) hold: FetchGuard,
}

impl SnapshotFetch {
    /// Forgets the sender. The next transfer can keep the staged payloads.
    pub(super) fn end_transfer(&mut self) {
        self.transfer = IncomingTransfer::default();
    }

    /// Makes sure that no later transfer builds on what is staged.
    pub(crate) fn drop_payloads(&mut self) {
        *self = SnapshotFetch {
            needs_all: self.needs_all,
            used: Some(Instant::now()),
            ..SnapshotFetch::default()
        };
    }

    /// Empties the staged snapshot for a new transfer. With `keeps`, the staged payloads remain.
    pub(super) async fn restart(
        &mut self,
        deps: &GroupDeps,
        group: GroupId,
        keeps: bool,
    ) -> Result<(), Status> {
        self.end_transfer();
        let staged = if keeps {
            deps.checkpointer.run(group, move |store| store.restage(group)).await
        } else {
            self.drop_payloads();
            deps.checkpointer.stage(group, Delta::whole(Vec::new())).await
        };
        staged.map_err(|error| self.failed(group, &error))
    }

    /// Buffers the rows of a chunk. Returns the snapshot's header if this was the last chunk.
    pub(super) fn buffer_chunk(
        &mut self,
        chunk: pb::SnapshotChunk,
    ) -> Result<Option<Bytes>, Status> {
        let transfer = &mut self.transfer;
        let is_known =
            chunk.snapshot_id != 0 && [0, chunk.snapshot_id].contains(&transfer.snapshot_id);
        if chunk.number != transfer.next || !is_known {
            self.end_transfer();
            return Err(Status::internal("received a different chunk than requested"));
        }
        (self.used, self.as_of) = (Some(Instant::now()), chunk.applied);
        transfer.snapshot_id = chunk.snapshot_id;
        transfer.next += 1;
        for row in chunk.rows {
            let bytes = row.key.len() + row.value.as_ref().map_or(0, Bytes::len);
            transfer.bytes += bytes as u64;
            transfer.omitted += u64::from(row.omitted);
            transfer.waiting_bytes += bytes + ROW_BYTES;
            transfer.waiting.insert(row.key, (row.value, row.omitted));
        }
        Ok(chunk.header)
    }

    /// Stages the waiting rows. They stay until the store confirms them; staging them twice is
    /// harmless.
    pub(super) async fn stage_buffered(
        &mut self,
        deps: &GroupDeps,
        group: GroupId,
    ) -> Result<(), Status> {
        let (mut part, mut omitted) = (Delta::default(), Vec::new());
        for (key, row) in &self.transfer.waiting {
            match row.clone() {
                (Some(history), true) => omitted.push((key.clone(), history)),
                (Some(value), false) => part.puts.push(StateRow::from((key.clone(), value))),
                (None, _) => part.deletes.push(key.clone()),
            }
        }
        let staged = async {
            if !omitted.is_empty() {
                deps.checkpointer
                    .run(group, move |store| store.stage_omitted(group, omitted))
                    .await?;
            }
            deps.checkpointer.stage(group, part).await
        };
        staged.await.map_err(|error| self.failed(group, &error))?;
        self.transfer.waiting.clear();
        self.transfer.waiting_bytes = 0;
        Ok(())
    }

    fn failed(&mut self, group: GroupId, error: &CheckpointError) -> Status {
        tracing::warn!(%group, %error, "a received snapshot cannot be assembled");
        self.needs_all |= error.affects_one_group();
        self.drop_payloads();
        Status::aborted(error.to_string())
    }
}

/// The snapshots that a node is downloading.
#[derive(Clone)]
pub(crate) struct SnapshotFetches {
    of: Arc<Mutex<BTreeMap<GroupId, Arc<tokio::sync::Mutex<SnapshotFetch>>>>>,
    slots: Arc<Semaphore>,
    pub(crate) room: Arc<SnapshotSpaceCheck>,
}

/// The exclusive right to download a group's snapshot.
pub(crate) type FetchGuard = OwnedMutexGuard<SnapshotFetch>;

impl Default for SnapshotFetches {
    fn default() -> SnapshotFetches {
        SnapshotFetches {
            of: Arc::default(),
            slots: Arc::new(Semaphore::new(SLOTS)),
            room: Arc::default(),
        }
    }
}

impl SnapshotFetches {
    fn of(&self, group: GroupId) -> Arc<tokio::sync::Mutex<SnapshotFetch>> {
        self.of.lock().entry(group).or_default().clone()
    }

    /// Takes the right to download a group's snapshot. Returns `None` if a download is running.
    pub(crate) fn hold(&self, group: GroupId) -> Option<FetchGuard> {
        self.of(group).try_lock_owned().ok()
    }

    /// Waits for a free slot. The catalog and resumed downloads need none.
    pub(crate) async fn slot(
        &self,
        group: GroupId,
        from: NodeId,
    ) -> Result<Option<OwnedSemaphorePermit>, Status> {
        if group == GroupId::CATALOG || self.resumable_sender(group) == Some(from) {
            return Ok(None);
        }
        let slot = self.slots.clone().acquire_owned().await;
        slot.map(Some).map_err(|e| Status::unavailable(e.to_string()))
    }

    /// The sender of a partial download.
    pub(crate) fn resumable_sender(&self, group: GroupId) -> Option<NodeId> {
        let fetch = self.of.lock().get(&group).cloned()?;
        fetch.try_lock().ok()?.transfer.from
    }

    /// Removes a group's partial download, once it is not running.
    pub(crate) async fn forget(&self, group: GroupId) {
        let fetch = self.of.lock().get(&group).cloned();
        if let Some(fetch) = fetch {
            *fetch.lock().await = SnapshotFetch::default();
        }
        self.of.lock().remove(&group);
        self.room.forget(group);
    }

    /// Removes abandoned downloads.
    pub(crate) async fn sweep(&self, checkpointer: &Checkpointer) -> Result<(), CheckpointError> {
        let all: Vec<_> =
            self.of.lock().iter().map(|(group, fetch)| (*group, fetch.clone())).collect();
        for (group, fetch) in all {
            if let Ok(mut fetch) = fetch.try_lock()
                && fetch.used.is_some_and(|used| used.elapsed() > RESUME_TIMEOUT)
            {
                *fetch = SnapshotFetch::default();
                checkpointer.unstage(group).await?;
            }
        }
        Ok(())
    }
}
