//! The sender's side of a snapshot: answers a peer's or a backup's requests, one chunk at a time.
//!
//! The receiver pulls numbered chunks. It may repeat its last request, so a transfer survives a
//! broken connection. This file validates the requests, gets the rows from the transfer's `sender`,
//! reads their payloads, and applies the node's rate limit. The last chunk carries the snapshot's
//! header.
//!
//! The group keeps changing during a transfer. So the rows are followed by *deltas*, the rows that
//! each later checkpoint finds changed. The snapshot is *sealed* once its last log index is fixed.
//! A receiver may list the payloads that it already *holds*, and those are omitted (`omit.rs`). It
//! may also report that it downloads payloads *elsewhere*, from a follower (`download.rs`).

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use openraft::async_runtime::WatchReceiver;
use tokio::time::Instant;
use tonic::Status;

use super::omit::{OMITTED_BYTES, PayloadOmissions, omitted_row};
use super::sender::{RowUpdate, SenderProgress, SnapshotSender};
use crate::feature_level::FeatureLevel;
use crate::group::types::SnapshotMeta;
use crate::group::{Group, wire};
use crate::machine::{Machine, StateRow};
use crate::peers::pb;
use crate::store::{self, CheckpointError};
use crate::types::NodeId;

/// The time that a leader may take to confirm its leadership.
const CONFIRM_TIMEOUT: Duration = Duration::from_secs(2);
/// A receiver that waits for the next delta gets an empty chunk after this long, so that it can
/// treat silence as a failure.
const DELTA_WAIT: Duration = Duration::from_secs(1);
/// The interval at which a waiting transfer requests a checkpoint, which takes the next delta. A
/// request has no effect while a checkpoint is being written.
const CHECKPOINT_RETRY: Duration = Duration::from_millis(50);

impl Group {
    /// Makes the chunk that a node asks for.
    pub(crate) async fn next_chunk(
        &self,
        request: &pb::SnapshotRequest,
    ) -> Result<pb::SnapshotChunk, Status> {
        let (level, known) = (self.replica.read(Machine::level), FeatureLevel(request.level));
        if level > known {
            return Err(Status::failed_precondition(format!(
                "the state of {} has level {level}, and node {} knows levels up to {known}",
                self.id, request.from
            )));
        }
        if request.cancel {
            self.replica.senders().cancel(request.snapshot_id);
            return Ok(pb::SnapshotChunk::default());
        }
        if request.elsewhere {
            self.replica.senders().note_follower_download(NodeId(request.from));
            return Ok(pb::SnapshotChunk::default());
        }
        let sender = if request.snapshot_id == 0 {
            let sender = self.start_sender(request).await?;
            self.replica.note_update();
            sender
        } else {
            let sender = self.replica.senders().find(request.snapshot_id);
            sender.ok_or_else(|| restart_error("this node no longer sends that snapshot"))?
        };
        let falls_short =
            |meta: SnapshotMeta| meta.last_log_id.is_none_or(|id| id.index < request.at_least);
        if sender.sealed().is_some_and(falls_short) {
            return Err(restart_error("the snapshot is older than requested"));
        }
        self.chunk_of(&sender, request.number).await
    }

    /// Makes the next chunk of a transfer, or repeats its last one.
    async fn chunk_of(
        &self,
        sender: &SnapshotSender,
        number: u64,
    ) -> Result<pb::SnapshotChunk, Status> {
        sender.touch();
        let mut progress = sender.progress.lock().await;
        let next = match &progress.last {
            Some(last) if last.number == number => return Ok(last.clone()),
            last => last.as_ref().map_or(0, |last| last.number + 1),
        };
        if number != next {
            return Err(restart_error("the requested chunk is out of order"));
        }
        let mut chunk =
            pb::SnapshotChunk { snapshot_id: sender.id, number: next, ..Default::default() };
        if progress.pending_rows.is_empty() {
            chunk.header = self.take_rows(sender, &mut progress).await?;
        }
        let updates = progress.first(self.deps.snapshots.chunk_bytes);
        let count = updates.len();
        let (omitted, updates): (Vec<_>, _) =
            updates.into_iter().partition(|update| progress.omissions.omits(update));
        chunk.rows = self.encode(updates).await?;
        chunk.rows.extend(omitted.into_iter().map(omitted_row));
        let row_bytes =
            |row: &pb::SnapshotRow| row.key.len() + row.value.as_ref().map_or(0, Bytes::len);
        let bytes = chunk.rows.iter().map(row_bytes).sum();
        self.deps.throttle.acquire(bytes).await;
        sender.touch();
        let progress = &mut *progress;
        let lacking_bytes = progress.omissions.count(progress.pending_rows.drain(..count));
        // The applied index is read after the rows, so that it covers them.
        chunk.applied = self.replica.view(|state| state.applied.as_ref().map(wire::log_id_to_pb));
        chunk.omits = progress.omissions.held.is_some();
        chunk.lacking_bytes = lacking_bytes;
        progress.last = Some(chunk.clone());
        Ok(chunk)
    }

    async fn start_sender(
        &self,
        request: &pb::SnapshotRequest,
    ) -> Result<Arc<SnapshotSender>, Status> {
        if request.latest {
            let confirmed = tokio::time::timeout(CONFIRM_TIMEOUT, self.confirm_leadership()).await;
            let confirmed = confirmed
                .map_err(|_| Status::deadline_exceeded("no majority has confirmed this leader"))?;
            confirmed.map_err(|e| Status::failed_precondition(e.to_string()))?;
        }
        let held = match &request.held {
            Some(held) => self.accept_held(held).await?,
            None => None,
        };
        let omissions = PayloadOmissions::new(held, self.replica.read(Machine::stored_bytes));
        let id = self.deps.env.random.next_u64().max(1);
        let sender = self.replica.view(|state| {
            let applied = state.applied.as_ref();
            if applied.is_none_or(|applied| applied.index < request.at_least) {
                return Err(Status::failed_precondition("this replica has not applied that far"));
            }
            Ok(self.replica.senders().begin(
                id,
                NodeId(request.from),
                self.deps.snapshots.chunk_bytes,
                state,
            ))
        })?;
        sender.progress.lock().await.omissions = omissions;
        Ok(sender)
    }

    /// Puts the next rows into `progress`, or none after a timeout. Returns the header once the
    /// snapshot is sealed and fully sent.
    async fn take_rows(
        &self,
        sender: &SnapshotSender,
        progress: &mut SenderProgress,
    ) -> Result<Option<Bytes>, Status> {
        let begun = Instant::now();
        loop {
            let delta_added = sender.delta_added.notified();
            sender.merge_deltas(progress);
            let read = self.replica.view(|state| {
                let is_checkpointed = self.replica.is_checkpointed(state);
                sender.read(state, is_checkpointed)
            });
            let are_omitted =
                !read.is_empty() && read.iter().all(|row| progress.omissions.omits(row));
            progress.pending_rows.extend(read);
            let finished =
                if progress.pending_rows.is_empty() { sender.take_changes(progress) } else { None };
            // This check comes last, so that it sees any failure or replacement since the read.
            if sender.has_failed() || self.replica.has_ended() {
                return Err(restart_error("the state was replaced"));
            }
            if let Some(meta) = finished {
                // Levels only rise, so this level is never below that of the rows.
                let level = self.replica.read(Machine::level);
                return Ok(Some(wire::encode_header(&meta, level)));
            }
            let has_room =
                progress.pending_rows.len() * OMITTED_BYTES < self.deps.snapshots.chunk_bytes;
            if are_omitted && has_room && begun.elapsed() < DELTA_WAIT {
                tokio::task::yield_now().await;
                continue;
            }
            if !progress.pending_rows.is_empty() || begun.elapsed() > DELTA_WAIT {
                return Ok(None);
            }
            let requested = self.checkpoint().await;
            requested.map_err(|e| Status::unavailable(e.to_string()))?;
            let _ = tokio::time::timeout(CHECKPOINT_RETRY, delta_added).await;
        }
    }

    async fn encode(&self, updates: Vec<RowUpdate>) -> Result<Vec<pb::SnapshotRow>, Status> {
        let (mut rows, mut puts) = (Vec::new(), Vec::new());
        for (key, value) in updates {
            match value {
                Some(value) => puts.push(StateRow { key, value }),
                None => rows.push(pb::SnapshotRow { key, ..Default::default() }),
            }
        }
        let puts = store::encode_rows(&self.deps.env.io, puts).await;
        let puts = puts.map_err(|error| match error {
            CheckpointError::Reading(_) => restart_error("a damaged payload was dropped meanwhile"),
            error => Status::data_loss(error.to_string()),
        })?;
        let puts = puts.into_iter().map(|(key, value)| pb::SnapshotRow {
            key,
            value: Some(value),
            omitted: false,
        });
        rows.extend(puts);
        Ok(rows)
    }

    /// Keeps this node from sending a queue's outbox for a while, so that a backup can finish.
    /// The pause is not replicated, and ends by itself.
    pub fn pause_outbox(&self, duration: Duration) {
        *self.replica.senders().outbox_pause.lock() = Some(Instant::now() + duration);
    }

    /// Whether a pause of [`Group::pause_outbox`] still lasts.
    pub fn is_outbox_paused(&self) -> bool {
        self.replica.senders().outbox_pause.lock().is_some_and(|end| Instant::now() < end)
    }

    /// Drops finished and idle transfers.
    pub(crate) fn tick_senders(&self) {
        let senders = self.replica.senders();
        if senders.is_empty() {
            return;
        }
        let metrics = self.raft.metrics();
        let replication = metrics.borrow_watched().replication.clone();
        let followers = replication.iter().flatten();
        let followers =
            followers.map(|(node, matched)| (*node, matched.as_ref().map_or(0, |id| id.index + 1)));
        senders.tick(&followers.collect(), self.replica.checkpointed());
    }
}

fn restart_error(reason: &str) -> Status {
    Status::not_found(reason)
}
