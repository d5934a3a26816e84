//! Produces a consistent snapshot of a state that keeps changing, without copying the state.
//!
//! Each checkpoint takes a *delta*: the rows that changed since the previous one. The sender first
//! scans the rows in parts, with entries applied in between. Then it sends the deltas that
//! checkpoints have taken meanwhile. These shrink as it catches up. A small delta *seals* the
//! snapshot, which then equals the state at that checkpoint.
//!
//! So only changes are copied, and the replica never blocks. The log must be kept only from the
//! sealing delta on. `serve.rs` drives the sender with the receiver's requests.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::Notify;
use tokio::time::Instant;

use super::omit::{OMITTED_BYTES, PayloadOmissions};
use crate::group::replica::LocalState;
use crate::group::types::SnapshotMeta;
use crate::machine::row::numbered_key;
use crate::machine::{Delta, RowValue, ScanCursor, StateRow, StoredPayload, tables};
use crate::peers::pb;
use crate::peers::snapshot::BACKUP;
use crate::planted::{PlantedBug, planted};
use crate::types::NodeId;

/// A sender without requests for this long is dropped.
const IDLE_MAX: Duration = Duration::from_secs(120);
/// After the last chunk, the receiver may take this long to install.
const INSTALL_MAX: Duration = Duration::from_secs(600);

/// A delta of at most this many rows and chunks is small enough to seal the snapshot.
const SMALL_DELTA_ROWS: usize = 4_096;
const SMALL_DELTA_CHUNKS: usize = 16;
/// After this many larger deltas, the next one seals the snapshot anyway, because the state changes
/// faster than it can be sent.
const DELTAS_MAX: usize = 12;

/// One outgoing snapshot transfer.
pub(crate) struct SnapshotSender {
    pub(crate) id: u64,
    pub(crate) to: NodeId,
    core: Mutex<SenderState>,
    /// Locked while the next chunk is built.
    pub(crate) progress: tokio::sync::Mutex<SenderProgress>,
    /// Notified when a delta arrives, or the transfer fails.
    pub(crate) delta_added: Notify,
}

struct SenderState {
    cursor: ScanCursor,
    /// The deltas that are not merged into the transfer's progress yet, in order.
    deltas: Vec<Delta>,
    /// The payloads of those deltas that have since been written to files.
    stored: Vec<Vec<(u64, StoredPayload)>>,
    /// Whether the scan and all deltas so far have been sent.
    is_caught_up: bool,
    /// The number of deltas since the scan ended.
    delta_count: usize,
    bytes_max: usize,
    /// The metadata of the state that the snapshot equals, once it is sealed.
    sealed: Option<SnapshotMeta>,
    /// Whether the last chunk was handed out.
    has_sent_all: bool,
    /// The first log entry that the receiver needs. It is known once the snapshot is sealed.
    first_needed: u64,
    has_failed: bool,
    used: Instant,
}

impl SnapshotSender {
    /// Starts a transfer with chunks of about `bytes_max`. Call it under the state's lock.
    pub(crate) fn begin(
        id: u64,
        to: NodeId,
        bytes_max: usize,
        state: &LocalState,
    ) -> SnapshotSender {
        SnapshotSender {
            id,
            to,
            core: Mutex::new(SenderState {
                cursor: state.machine.scan(),
                deltas: Vec::new(),
                stored: Vec::new(),
                is_caught_up: false,
                delta_count: 0,
                bytes_max,
                sealed: None,
                has_sent_all: false,
                first_needed: 0,
                has_failed: false,
                used: Instant::now(),
            }),
            progress: tokio::sync::Mutex::default(),
            delta_added: Notify::new(),
        }
    }

    /// Whether the receiver has stopped asking.
    pub(crate) fn is_idle(&self) -> bool {
        let core = self.core.lock();
        let timeout = if core.has_sent_all { INSTALL_MAX } else { IDLE_MAX };
        core.used.elapsed() > timeout
    }

    /// Notes a request from the receiver.
    pub(crate) fn touch(&self) {
        self.core.lock().used = Instant::now();
    }

    /// The time of the last request.
    pub(crate) fn used(&self) -> Instant {
        self.core.lock().used
    }

    /// Fails the transfer, which must then restart.
    pub(crate) fn fail(&self) {
        self.core.lock().has_failed = true;
        self.delta_added.notify_waiters();
    }

    /// Whether the transfer must restart.
    pub(crate) fn has_failed(&self) -> bool {
        self.core.lock().has_failed
    }

    /// Whether the last chunk was handed out.
    pub(crate) fn has_sent_all(&self) -> bool {
        self.core.lock().has_sent_all
    }

    /// The snapshot's metadata, once it is complete.
    pub(crate) fn sealed(&self) -> Option<SnapshotMeta> {
        self.core.lock().sealed.clone()
    }

    /// The first entry that the receiver needs, once that is known. A backup needs none.
    pub(crate) fn first_needed(&self) -> Option<u64> {
        let core = self.core.lock();
        (core.sealed.is_some() && self.to != BACKUP).then_some(core.first_needed)
    }

    /// Whether the receiver has advanced past the snapshot.
    pub(crate) fn has_advanced(&self) -> bool {
        let core = self.core.lock();
        core.sealed.as_ref().is_some_and(|meta| core.first_needed > next_after(meta))
    }

    /// Records that the receiver has all entries before `next`.
    pub(crate) fn reached(&self, next: u64) {
        let mut core = self.core.lock();
        core.first_needed = core.first_needed.max(next);
    }

    /// Queues a checkpoint's delta for sending, and seals the snapshot if it can. Call it under the
    /// state's lock.
    pub(crate) fn add_delta(&self, meta: &SnapshotMeta, delta: &Delta) {
        let mut core = self.core.lock();
        if core.sealed.is_some() || core.has_failed {
            return;
        }
        if delta.clear {
            // The rows sent so far are obsolete, and the new state is small.
            core.has_failed = true;
        } else {
            if !planted(PlantedBug::TransferUnfollowed) {
                core.deltas.push(delta.clone());
            }
            if core.is_caught_up && core.is_small(delta) || core.delta_count >= DELTAS_MAX {
                core.seal(meta.clone());
            }
            core.delta_count += usize::from(core.cursor.is_done());
            core.is_caught_up = false;
        }
        drop(core);
        self.delta_added.notify_waiters();
    }

    /// Records that these payloads are now in files, so that the queued deltas need not keep them
    /// in memory.
    pub(crate) fn stored(&self, stored: &[(u64, StoredPayload)]) {
        let mut core = self.core.lock();
        if !core.has_sent_all && !core.has_failed {
            core.stored.push(stored.to_vec());
        }
        drop(core);
        // The merge cannot wait for a request: the receiver may be gone, such as an interrupted
        // backup.
        if let Ok(mut progress) = self.progress.try_lock() {
            self.merge_deltas(&mut progress);
        }
    }

    /// Reads the next rows of the scan, under the state's lock. `is_checkpointed` means that a
    /// durable checkpoint equals the state, so the snapshot can be sealed without another delta.
    pub(crate) fn read(&self, state: &LocalState, is_checkpointed: bool) -> Vec<RowUpdate> {
        let mut core = self.core.lock();
        let bytes_max = core.bytes_max;
        let rows = state.machine.next_rows(&mut core.cursor, bytes_max);
        if core.is_caught_up && core.sealed.is_none() && is_checkpointed {
            core.seal(state.meta());
        }
        let updates = rows.into_iter().map(|row| (row.key, Some(row.value)));
        updates.collect()
    }

    /// Merges new deltas into `progress`. Call it often, so that their payloads can leave memory.
    pub(crate) fn merge_deltas(&self, progress: &mut SenderProgress) {
        let (deltas, stored) = {
            let mut core = self.core.lock();
            (std::mem::take(&mut core.deltas), std::mem::take(&mut core.stored))
        };
        progress.merge(deltas, stored);
    }

    /// Takes the next changes, once all rows were read. Returns the metadata if the snapshot is
    /// complete and fully sent.
    pub(crate) fn take_changes(&self, progress: &mut SenderProgress) -> Option<SnapshotMeta> {
        self.merge_deltas(progress);
        let bytes_max = self.core.lock().bytes_max;
        progress.take_changes(bytes_max);
        let mut core = self.core.lock();
        if !progress.pending_rows.is_empty() || !core.deltas.is_empty() {
            return None;
        }
        core.is_caught_up = core.cursor.is_done();
        let meta = core.sealed.clone()?;
        core.has_sent_all = true;
        Some(meta)
    }
}

impl SenderState {
    fn is_small(&self, delta: &Delta) -> bool {
        let rows = delta.puts.len() + delta.deletes.len();
        let bytes = || delta.puts.iter().map(StateRow::approximate_bytes).sum::<usize>();
        rows <= SMALL_DELTA_ROWS && bytes() <= SMALL_DELTA_CHUNKS * self.bytes_max
    }

    fn seal(&mut self, meta: SnapshotMeta) {
        self.first_needed = next_after(&meta);
        self.sealed = Some(meta);
    }
}

fn next_after(meta: &SnapshotMeta) -> u64 {
    meta.last_log_id.map_or(0, |id| id.index + 1)
}

#[cfg(test)]
mod tests;

/// The latest version of a key: a row, or its deletion.
pub(crate) type RowUpdate = (Bytes, Option<RowValue>);

/// The progress of one transfer.
#[derive(Default)]
pub(crate) struct SenderProgress {
    /// The last chunk, which may be asked for again.
    pub(crate) last: Option<pb::SnapshotChunk>,
    /// Rows for the next chunks. They are removed only once a chunk is built, because that may be
    /// cancelled.
    pub(crate) pending_rows: VecDeque<RowUpdate>,
    pub(super) omissions: PayloadOmissions,
    /// The unsent changes of all deltas, with only the latest value of each key.
    changed: BTreeMap<Bytes, Option<RowValue>>,
}

impl SenderProgress {
    /// Merges deltas in order, and replaces payloads in memory by their locations in files.
    pub(crate) fn merge(&mut self, deltas: Vec<Delta>, stored: Vec<Vec<(u64, StoredPayload)>>) {
        for delta in deltas {
            let gone = delta.deletes.into_iter().map(|key| (key, None));
            let puts = delta.puts.into_iter().map(|row| (row.key, Some(row.value)));
            self.changed.extend(gone.chain(puts));
        }
        for (sequence, stored) in stored.into_iter().flatten() {
            let key = numbered_key(tables::MESSAGES, sequence);
            if let Some(Some(RowValue::Message(message))) = self.changed.get_mut(&key) {
                message.evict_payload(stored);
            }
        }
    }

    /// Moves about `bytes_max` of the changes to the rows for the next chunks.
    pub(crate) fn take_changes(&mut self, bytes_max: usize) {
        let mut bytes = 0;
        while bytes < bytes_max
            && let Some(update) = self.changed.pop_first()
        {
            bytes += approximate_bytes(&update);
            self.pending_rows.push_back(update);
        }
    }

    /// Returns the rows for the next chunk, about `bytes_max` of them, without removing them.
    pub(crate) fn first(&self, bytes_max: usize) -> Vec<RowUpdate> {
        let mut bytes = 0;
        let first = self.pending_rows.iter().take_while(|update| {
            let fits = bytes < bytes_max;
            bytes += if self.omissions.omits(update) {
                OMITTED_BYTES
            } else {
                approximate_bytes(update)
            };
            fits
        });
        first.cloned().collect()
    }
}

fn approximate_bytes((key, value): &RowUpdate) -> usize {
    let value = value.as_ref().map_or(0, RowValue::approximate_bytes);
    key.len().saturating_add(value)
}
