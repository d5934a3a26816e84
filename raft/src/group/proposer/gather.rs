//! The proposer's task: collects waiting commands into a batch, appends it to the log, and sends
//! the replies to the callers.
//!
//! Each entry costs messages and a sync on every replica, so one entry carries many commands. The
//! task stamps each batch with the time and a random seed, which keeps the state machines
//! deterministic. Replies that need payloads from files are completed here, after the entry is
//! applied.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use futures::stream::{FuturesUnordered, StreamExt};
use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ClientWriteError, Fatal, ForwardReason, RaftError};
use openraft::{Instant as _, RaftMetrics};
use tokio::sync::mpsc;
use tokio::time::Instant;

use super::{BatchCallers, Batcher, PendingReplies, Proposal};
use crate::command::{CommandBatch, raised_level};
use crate::feature_level::FeatureLevel;
use crate::group::replica::LocalReplica;
use crate::group::types::{BatchPayload, BatchReplies, StoredMembership, TypeConfig};
use crate::group::{ProposeError, RaftHandle};
use crate::machine::MachineReply;
use crate::planted::{PlantedBug, planted};
use crate::types::Millis;

/// The limits on one batch. The command that reaches the byte limit may exceed it.
const BATCH_COMMANDS_MAX: usize = 1024;
const BATCH_BYTES_MAX: usize = 1 << 20;
/// The limit on a group's batches in flight. The second batch hides the first one's latency.
const BATCHES_IN_FLIGHT_MAX: usize = 2;
/// A group sends a second batch only while its node has fewer than these in flight. On a busy node,
/// fewer and larger batches cost less.
const NODE_IN_FLIGHT_MAX: usize = 2;
/// Below this size, most of a batch's cost is fixed: messages, syncs and task switches.
const SMALL_BATCH_BYTES: usize = 256 << 10;
/// If small batches follow each other within this time, only a majority gets each of them at once
/// (`network/thrifty_replication.rs`), even with a single caller.
const BUSY_GAP_MAX: Duration = Duration::from_millis(5);
/// No new batch starts while this many replies of the group wait for payloads from disk.
const UNREAD_MAX: usize = 4096;
/// The number of one batch's replies whose payloads are read concurrently.
const CONCURRENT_READS: usize = 4;
/// An openraft leader accepts entries only if a majority has answered recently, so a quiet group
/// first needs a heartbeat. These are the number of attempts, and the timeout of each.
const HEARTBEAT_ATTEMPTS_MAX: u32 = 20;
const HEARTBEAT_TIMEOUT: Duration = Duration::from_millis(15);

impl Batcher {
    pub(super) async fn run(self, mut proposals: mpsc::Receiver<Proposal>) {
        let mut in_flight = FuturesUnordered::new();
        // Reads do not count as in flight, so that a slow disk does not delay the next batches.
        let mut reading = FuturesUnordered::new();
        let mut unread = 0;
        // Set if commands queue up although the batches are small. The group then saves fixed
        // costs: it keeps one batch in flight, and lingers. Large batches use the whole pipeline
        // instead.
        let mut is_crowded = false;
        let mut busy_until = Instant::now();
        loop {
            tokio::select! {
                // Finished batches first: their callers have waited longest.
                biased;
                Some(rest) = in_flight.next(), if !in_flight.is_empty() => {
                    let rest: PendingReplies = rest;
                    if !rest.is_empty() {
                        unread += rest.len();
                        reading.push(self.complete(rest));
                    }
                }
                Some(read) = reading.next(), if !reading.is_empty() => unread -= read,
                first = self.first(&mut proposals, is_crowded),
                    if self.may_begin(in_flight.len(), unread, is_crowded) => {
                    let Some(first) = first else { break };
                    let has_room = self.backpressure.log_has_space_for(first.command.len());
                    let Some(now) = self.env.clock.stamp().filter(|_| has_room) else {
                        // Another node may know the time and have room, and can lead instead.
                        first.reply_to.send(Err(ProposeError::NotLeader(None)));
                        continue;
                    };
                    let (batch, level, waiting) = self.gather(now, first, &mut proposals);
                    // The batch is empty if every command was rejected.
                    if !batch.commands.is_empty() {
                        let (is_small, begun) = (is_small(&batch), Instant::now());
                        is_crowded = is_small && waiting.len() > 1;
                        let is_thrifty = is_crowded || (is_small && begun < busy_until);
                        busy_until = begun + BUSY_GAP_MAX;
                        self.thrifty.set(is_thrifty.then(|| self.members()));
                        in_flight.push(self.write(batch, level, waiting));
                    }
                }
            }
        }
        while let Some(rest) = in_flight.next().await {
            reading.push(self.complete(rest));
        }
        while reading.next().await.is_some() {}
    }

    /// Waits for the first command of the next batch. The future is safe to cancel.
    async fn first(
        &self,
        proposals: &mut mpsc::Receiver<Proposal>,
        may_linger: bool,
    ) -> Option<Proposal> {
        if may_linger {
            self.meter.linger.until_due(|| proposals.len()).await;
        }
        proposals.recv().await
    }

    fn may_begin(&self, own: usize, unread: usize, is_crowded: bool) -> bool {
        if unread >= UNREAD_MAX {
            return false;
        }
        let has_room =
            own < BATCHES_IN_FLIGHT_MAX && self.node_counters.count() < NODE_IN_FLIGHT_MAX;
        own == 0 || (has_room && !is_crowded)
    }

    fn members(&self) -> Arc<StoredMembership> {
        self.raft.server_metrics().borrow_watched().membership_config.clone()
    }

    fn gather(
        &self,
        agreed: Millis,
        first: Proposal,
        proposals: &mut mpsc::Receiver<Proposal>,
    ) -> (CommandBatch, FeatureLevel, BatchCallers) {
        let mut commands = Vec::with_capacity(16);
        let mut waiting = BatchCallers::with_capacity(16);
        let (now, kind, mut level, prelude) = self.replica.read(|machine| {
            let prelude = self.prelude.as_ref().map(|prelude| prelude(machine));
            (
                self.replica.time(machine, agreed, &self.env),
                machine.kind(),
                machine.level(),
                prelude.unwrap_or_default(),
            )
        });
        // Returns the machine's feature level after a command, or `None` if this node lacks that
        // level.
        let level_after = |level: FeatureLevel, command: &[u8]| match raised_level(kind, command) {
            Some(to) => (to <= self.env.level).then_some(level.max(to)),
            None => Some(level),
        };
        for command in prelude {
            // A command for an unknown level is left to a later leader.
            if let Some(then) = level_after(level, &command) {
                level = then;
                commands.push(command);
            }
        }
        let mut bytes = 0;
        let mut next = Some(first);
        while let Some(Proposal { command, reply_to }) = next {
            match level_after(level, &command) {
                Some(then) => {
                    level = then;
                    bytes += command.len();
                    commands.push(command);
                    waiting.push(reply_to);
                }
                None => reply_to.send(Ok(MachineReply::Unintelligible)),
            }
            let full = bytes >= BATCH_BYTES_MAX || waiting.len() >= BATCH_COMMANDS_MAX;
            next = if full { None } else { proposals.try_recv().ok() };
        }
        self.meter.batches.fetch_add(1, Ordering::Relaxed);
        if !proposals.is_empty() {
            self.meter.full.fetch_add(1, Ordering::Relaxed);
        }
        let batch = CommandBatch { now_ms: now.0, seed: self.env.random.next_u64(), commands };
        let stamped = if planted(PlantedBug::LevelTooEarly) { FeatureLevel::FIRST } else { level };
        (batch, stamped, waiting)
    }

    /// Appends a batch, and sends the replies that are complete. Returns those that still need
    /// payloads from files.
    pub(super) async fn write(
        &self,
        batch: CommandBatch,
        level: FeatureLevel,
        waiting: BatchCallers,
    ) -> PendingReplies {
        let flight = self.node_counters.begin(waiting.len());
        let begun = Instant::now();
        let appended =
            append(&self.raft, &self.replica, BatchPayload::unencoded(batch, level)).await;
        drop(flight);
        let callers = self.meter.unanswered.load(Ordering::Relaxed);
        self.meter.linger.note_applied(callers, begun.elapsed());
        match appended {
            Ok(BatchReplies(mut replies)) => {
                // The prelude's replies come first, and have no callers.
                let own = replies.len() - waiting.len();
                let mut unread = Vec::new();
                for (reply_to, reply) in waiting.into_iter().zip(replies.drain(own..)) {
                    match reply {
                        MachineReply::Pending(reply) => unread.push((reply_to, reply)),
                        reply => reply_to.send(Ok(reply)),
                    }
                }
                unread
            }
            Err(error) => {
                for reply_to in waiting {
                    reply_to.send(Err(error.clone()));
                }
                PendingReplies::new()
            }
        }
    }

    /// Completes replies from files, unless their callers have left. Returns their number.
    pub(super) async fn complete(&self, unread: PendingReplies) -> usize {
        let count = unread.len();
        let each = futures::stream::iter(unread);
        each.for_each_concurrent(CONCURRENT_READS, async |(reply_to, reply)| {
            if !reply_to.is_closed() {
                let read = self.replica.read_files(&self.env.io, move || reply.read()).await;
                reply_to.send(read);
            }
        })
        .await;
        count
    }
}

fn is_small(batch: &CommandBatch) -> bool {
    let bytes: usize = batch.commands.iter().map(Bytes::len).sum();
    batch.commands.len() < BATCH_COMMANDS_MAX && bytes < SMALL_BATCH_BYTES
}

/// Appends a batch to the log of a group that this node leads. Returns the replies once the batch
/// is applied here.
pub(in crate::group) async fn append(
    raft: &RaftHandle,
    replica: &LocalReplica,
    payload: BatchPayload,
) -> Result<BatchReplies, ProposeError> {
    let write = |raft: RaftHandle| {
        let payload = payload.clone();
        async move { raft.client_write(payload).await }
    };
    if lacks_lease(raft) {
        // If this fails, the write below fails with the same error.
        let _ = renew_lease(raft).await;
    }
    match with_lease(raft, write).await {
        Ok(written) => Ok(written.data),
        // The next leader may still commit a discarded entry. The invocation id makes a retry safe.
        Err(RaftError::APIError(
            ClientWriteError::ForwardToLeader(forward)
            | ClientWriteError::LogEntryDiscarded(forward),
        )) => Err(ProposeError::NotLeader(forward.leader_id)),
        Err(_) if replica.has_ended() && replica.broken().is_some() => {
            Err(ProposeError::Quarantined)
        }
        Err(_) => Err(ProposeError::Stopped),
    }
}

type WriteError = RaftError<TypeConfig, ClientWriteError<TypeConfig>>;

/// Writes to the log as leader, renewing the lease first if needed.
pub(in crate::group) async fn with_lease<W, F: Future<Output = Result<W, WriteError>>>(
    raft: &RaftHandle,
    write: impl Fn(RaftHandle) -> F,
) -> Result<W, WriteError> {
    for _ in 0..HEARTBEAT_ATTEMPTS_MAX {
        let written = write(raft.clone()).await;
        let forward = match &written {
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(forward))) => forward,
            _ => return written,
        };
        let has_lease = !matches!(forward.reason, ForwardReason::LeaseExpired);
        if has_lease || renew_lease(raft).await.is_err() {
            return written;
        }
    }
    write(raft.clone()).await
}

/// Whether openraft's metrics show that it would reject a write for lack of a lease.
fn lacks_lease(raft: &RaftHandle) -> bool {
    let lease = Duration::from_millis(raft.config().election_timeout_max);
    let metrics = raft.metrics();
    let metrics = metrics.borrow_watched();
    let answered = metrics.last_quorum_acked;
    answered.is_some_and(|at| at.elapsed() >= lease)
        && metrics.membership_config.membership().voter_ids().nth(1).is_some()
}

/// Sends a heartbeat, and returns when a majority has answered or after a short timeout.
async fn renew_lease(raft: &RaftHandle) -> Result<(), Fatal<TypeConfig>> {
    let mut metrics = raft.metrics();
    let answered = |metrics: &RaftMetrics<TypeConfig>| metrics.last_quorum_acked;
    let before = answered(&metrics.borrow_watched());
    raft.trigger().heartbeat().await?;
    let renewed = async {
        while metrics.changed().await.is_ok() && answered(&metrics.borrow_watched()) == before {}
    };
    // Without a reply by now, the caller retries.
    let _ = tokio::time::timeout(HEARTBEAT_TIMEOUT, renewed).await;
    Ok(())
}
