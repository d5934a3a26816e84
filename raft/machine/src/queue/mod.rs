//! The state machine of one partition of an SQS queue.
//!
//! # The problem
//!
//! A queue gives each message to a consumer, hides it for a visibility timeout, and delivers it
//! again unless the consumer deletes it. A failover must not reveal a hidden message or forget a
//! receipt handle. So a receive is a replicated command, like a send or a delete. Replicas must
//! stay identical, so the machine reads no clock: the leader stamps each batch with its time.
//!
//! # The data structure
//!
//! Each message gets a *sequence*, which rises by one in send order and jumps after a recovery.
//! A message is in exactly one of four states:
//!
//! ```text
//!   send with a delay             send
//!          |                       |
//!          v     timer ends        v         receive
//!       Delayed -------------->  Ready  --------------->  InFlight ---> deleted
//!                                 | ^   <---------------
//!     dead letter, move, redrive  | |      timer ends
//!                                 v | returned
//!                               Leaving ---> removed once the target partition has it
//! ```
//!
//! The `Backlog` holds the messages by sequence, and keeps these indexes in step with them:
//!
//! | Index | Answers | File |
//! |---|---|---|
//! | delivery order | what a receive gets next | `fair.rs`, or `message_groups.rs` for FIFO |
//! | timers | which delay or visibility timeout ends next | `timers/mod.rs` |
//! | ages | which messages have outlived the retention | `ages.rs` |
//! | outbox | what is in transit to another partition | `outbox.rs` |
//!
//! Three time windows recognise repeated requests: SDK retries (`cached_reply.rs`), FIFO
//! deduplication ids (`send.rs`), and receive attempt ids (`attempts.rs`).
//!
//! A batch first advances the clock, ends due timers and drops expired messages. Then its commands
//! run. Nothing changes between batches, so the queries in `view.rs` take the reader's time.
//!
//! # An example
//!
//! On a FIFO queue, messages 1 and 2 belong to message group `a`, and message 3 to group `b`.
//!
//! 1. At 10 s, a receive asks for one message with a timeout of 30 s. It gets message 1, with the
//!    receipt (sequence 1, delivery 1). The timers now hold (40 s, sequence 1).
//! 2. At 11 s, a second receive gets message 3. Message 2 must wait, because an earlier message of
//!    its group is in flight. The second consumer deletes message 3.
//! 3. The first consumer crashes. At 40 s the state does not change, because no batch arrives.
//! 4. At 45 s, a batch with a receive arrives. It first ends the timer, so message 1 is ready
//!    again. The receive gets it with the receipt (sequence 1, delivery 2).
//! 5. A delete with the old receipt is now rejected. A delete with the new one unlocks message 2.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use crate::base::clock::MachineClock;
use crate::base::dedup::{self, Deduplication};
use crate::base::garbage::RemovedData;
use crate::base::idempotency;
use crate::base::inbox::Inbox;
use crate::base::window::ExpiringWindow;
use crate::command::CommandBatch;
use crate::command::queue::{
    ConfigureQueue, DeliveredMessage, DeliveryReceipt, FenceSend, QueueAnswer, QueueCommand,
    QueueOp, QueueOutcomes, QueueReply, SetLevel,
};
use crate::feature_level::FeatureLevel;
use crate::{MachineReply, WorkerWake};

mod ages;
mod attempts;
mod backlog;
mod cached_reply;
mod delivery_order;
mod fair;
mod group_stats;
mod machine;
mod message_groups;
mod messages;
mod moves;
mod outbox;
mod pages;
mod parked;
mod peek;
mod purge;
mod receipts;
mod receive;
mod redelay;
mod retention;
mod rows;
mod selection;
mod send;
mod sequences;
#[cfg(test)]
mod testing;
mod timers;
mod view;

pub use group_stats::MessageGroupStats;
pub use message_groups::partition_of_group;
pub use moves::MoveProgress;
pub use outbox::{OutboxEntry, RedriveChanges};
pub use peek::{GroupLock, ListedMessage};
pub use receive::{LEAVING_MAX, PendingDeliveries};
pub use retention::EXPIRED_MAX;
pub use timers::DUE_MAX;
pub use view::{MessageCounts, QueueReplicaTotals, QueueStats};

use attempts::ReceiveAttempts;
use backlog::Backlog;
use cached_reply::CachedReply;
use moves::MoveState;
use redelay::Redelay;

/// The state of a queue partition.
pub struct Queue {
    clock: MachineClock,
    level: FeatureLevel,
    settings: QueueMachineSettings,
    next_sequence: u64,
    last_purge: Option<Millis>,
    /// Messages sent by this time expired under an earlier retention, and stay expired.
    saved_cutoff: Option<Millis>,
    /// When expiry last ran under the current settings. It is not saved, because each batch sets it
    /// before use.
    expiry_checked_at: Millis,
    /// A change of the queue's delay that has not yet reached all delayed messages.
    redelay: Option<Redelay>,
    backlog: Backlog,
    deduplication: Deduplication,
    attempts: ReceiveAttempts,
    invocations: ExpiringWindow<CachedReply>,
    inbox: Inbox,
    moves: MoveState,
    since_delta: rows::SinceDelta,
    totals: QueueReplicaTotals,
    /// Counts timer work since this replica opened. It is not part of the replicated state.
    timers_handled: u64,
    /// Purged data that waits for `take_garbage`, because freeing it here would delay the batch.
    garbage: RemovedData,
    /// The background workers to wake, until `take_wakes` collects them.
    wakes: BTreeSet<WorkerWake>,
}

/// The time and random seed of a batch. All its commands share them, on every replica.
#[derive(Clone, Copy)]
struct ApplyContext {
    now: Millis,
    seed: u64,
}

impl Queue {
    /// Creates an empty partition. It is a standard queue until it is configured.
    pub(crate) fn new() -> Queue {
        Queue {
            clock: MachineClock::default(),
            level: FeatureLevel::FIRST,
            settings: QueueMachineSettings::default(),
            next_sequence: 1,
            last_purge: None,
            saved_cutoff: None,
            expiry_checked_at: Millis::default(),
            redelay: None,
            backlog: Backlog::new(false),
            deduplication: Deduplication::empty(),
            attempts: ReceiveAttempts::empty(),
            invocations: ExpiringWindow::new(idempotency::LIMITS),
            inbox: Inbox::default(),
            moves: MoveState::default(),
            since_delta: rows::SinceDelta::default(),
            totals: QueueReplicaTotals::default(),
            timers_handled: 0,
            garbage: RemovedData::default(),
            wakes: BTreeSet::new(),
        }
    }

    fn apply_batch(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        self.expiry_checked_at = self.clock.now();
        let now = self.clock.advance(batch.now_ms);
        self.timers_handled += u64::from(self.windows_expire_at().is_some_and(|at| at <= now));
        self.invocations.expire(now);
        self.deduplication.expire(now);
        self.attempts.expire(now);
        self.end_timers(now);
        self.continue_redelay(now);
        if !self.begins_with_newer_settings(now, batch) {
            self.drop_expired(now);
            self.expiry_checked_at = now;
        }
        let context = ApplyContext { now, seed: batch.seed };
        let commands = batch.commands.iter();
        commands.map(|command| self.reply(context, command)).collect()
    }

    fn reply(&mut self, context: ApplyContext, command: &Bytes) -> MachineReply {
        match QueueCommand::decode(command.clone()) {
            Ok(QueueCommand { op: Some(QueueOp::Describe(describe)), .. }) => {
                self.describe(&describe)
            }
            Ok(QueueCommand { invocation, op: Some(op) }) => {
                let answer = self.apply_once(context, &invocation, op);
                match self.complete(answer) {
                    Ok(answer) => MachineReply::of(QueueReply { answer: Some(answer) }),
                    Err(unread) => MachineReply::Pending(Box::new(unread)),
                }
            }
            Ok(QueueCommand { op: None, .. }) | Err(_) => MachineReply::Unintelligible,
        }
    }

    /// Applies an operation. An SDK's retry has the same invocation id, and gets the cached reply.
    fn apply_once(&mut self, context: ApplyContext, invocation: &[u8], op: QueueOp) -> QueueAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return self.apply_op(context, op);
        };
        let cached = self.invocations.get(&key);
        if let Some(first) =
            cached.and_then(|first| first.replay(&op, |receipt| self.in_flight_delivery(receipt)))
        {
            self.invocations.renew(&key, context.now, idempotency::RENEWED_AFTER);
            return first;
        }
        // These operations are idempotent, so their replies need no room in the window.
        let should_cache =
            !matches!(op, QueueOp::Delete(_) | QueueOp::Configure(_) | QueueOp::SetLevel(_));
        let first = self.next_sequence;
        let answer = self.apply_op(context, op);
        let added = first..self.next_sequence;
        if should_cache && let Some(cached) = CachedReply::of(&answer, context, added) {
            self.invocations.record(key, context.now, &cached);
        }
        answer
    }

    /// Returns a receipt's delivery, if the message is still in flight under that receipt.
    fn in_flight_delivery(&self, receipt: &DeliveryReceipt) -> Option<DeliveredMessage> {
        let message = self.get_unexpired(receipt.sequence)?;
        let is_held = self.is_held_by(receipt);
        is_held.then(|| message.delivered(receipt.sequence))
    }

    fn apply_op(&mut self, context: ApplyContext, op: QueueOp) -> QueueAnswer {
        match op {
            QueueOp::Send(send) => self.send(context, send),
            QueueOp::Receive(receive) => self.receive(context, receive),
            QueueOp::Delete(delete) => self.delete(delete),
            QueueOp::ChangeVisibility(change) => self.change_visibility(context, change),
            QueueOp::UndoReceive(undo) => self.undo_receive(context, &undo),
            QueueOp::Purge(purge) => self.purge(context, &purge),
            QueueOp::Configure(configure) => self.configure(context, configure),
            QueueOp::Accept(accept) => self.accept(context, accept),
            QueueOp::Acknowledge(acknowledged) => self.acknowledge(&acknowledged),
            QueueOp::Move(command) => self.move_messages(command),
            QueueOp::Select(select) => self.select(context, select),
            QueueOp::Describe(_) => unreachable!("`reply` answers it"),
            QueueOp::Fence(FenceSend {}) => self.fence(),
            QueueOp::Claim(claim) => self.claim(context, &claim),
            QueueOp::SetLevel(set) => self.set_level(set),
            QueueOp::Expire(_) => self.expire(context),
        }
    }

    /// Estimates the memory of payloads, messages and time windows, in constant time.
    fn bytes_in_memory(&self) -> u64 {
        let windows = [self.invocations.stats(), self.deduplication.stats(), self.attempts.stats()];
        self.backlog.memory_bytes()
            + self.backlog.outbox.edited_bytes as u64
            + windows.iter().map(|window| window.bytes).sum::<u64>()
    }

    fn set_level(&mut self, command: SetLevel) -> QueueAnswer {
        self.level = self.level.max(FeatureLevel(command.to));
        QueueAnswer::Outcomes(QueueOutcomes::default())
    }

    /// Returns the feature level that all replicas of this partition have agreed on.
    pub fn level(&self) -> FeatureLevel {
        self.level
    }

    fn configure(&mut self, context: ApplyContext, command: ConfigureQueue) -> QueueAnswer {
        if command.version > self.settings.version {
            let was_fifo = self.settings.fifo;
            self.save_cutoff();
            self.settings = QueueMachineSettings {
                version: command.version,
                fifo: command.fifo,
                retention: Millis(command.retention_ms),
                deduplicate_by_group: command.deduplicate_by_group,
                partitions: command.partitions,
            };
            self.wakes.insert(WorkerWake::Settings);
            if was_fifo != command.fifo {
                let empty = Backlog::new(command.fifo);
                let backlog = std::mem::replace(&mut self.backlog, empty);
                self.backlog = backlog.into_kind(command.fifo);
            }
            self.drop_expired(context.now);
            self.expiry_checked_at = context.now;
            if let Some(delay_ms) = command.delay_ms.filter(|_| command.fifo) {
                self.redelay(context.now, Millis(delay_ms));
            }
        }
        QueueAnswer::Outcomes(QueueOutcomes::default())
    }
}

/// The queue attributes that the machine needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct QueueMachineSettings {
    /// The version of the catalog's record, or 0 before the first `Configure`.
    version: u64,
    fifo: bool,
    retention: Millis,
    deduplicate_by_group: bool,
    /// The number of partitions of the whole queue.
    partitions: u32,
}

impl Default for QueueMachineSettings {
    /// SQS's own defaults.
    fn default() -> QueueMachineSettings {
        QueueMachineSettings {
            version: 0,
            fifo: false,
            retention: Millis(4 * 24 * 60 * 60 * 1000),
            deduplicate_by_group: false,
            partitions: 1,
        }
    }
}
