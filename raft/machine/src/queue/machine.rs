//! Connects a queue partition to the engine, by implementing `StateMachine`.
//!
//! The engine applies batches, takes checkpoints and evicts payloads through this trait. Most
//! methods delegate to the other files of this module. This file itself classifies the commands
//! that use disk or memory, which a full node must be able to reject.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::Queue;
use crate::base::garbage::RemovedData;
use crate::base::payload::StoredPayload;
use crate::command::CommandBatch;
use crate::command::queue::{QueueCommand, QueueOp};
use crate::feature_level::FeatureLevel;
use crate::{
    DeferredRows, Delta, LogPolicy, MachineKind, MachineReply, ParkedMessages, RecoverySkip,
    ScanCursor, StateMachine, StateRow, WindowStats, WorkerWake,
};

impl StateMachine for Queue {
    fn kind(&self) -> MachineKind {
        MachineKind::Queue
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn log_policy(&self) -> LogPolicy {
        LogPolicy {
            wants_checkpoint: self.wants_checkpoint(),
            has_backlog: true,
            ..LogPolicy::default()
        }
    }

    fn level(&self) -> FeatureLevel {
        self.level
    }

    fn apply(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        let left_before = self.outbox_count();
        let replies = self.apply_batch(batch);
        if self.outbox_count() > left_before {
            self.wakes.insert(WorkerWake::Outbox);
        }
        replies
    }

    fn adds_bytes(&self, command: &Bytes) -> bool {
        let Ok(QueueCommand { invocation, op }) = QueueCommand::decode(command.clone()) else {
            return false;
        };
        op.is_some_and(|op| match op {
            QueueOp::Send(_) | QueueOp::Accept(_) | QueueOp::Claim(_) => {
                !self.knows_invocation(&invocation)
            }
            QueueOp::Select(select) => {
                select.entries.iter().any(|entry| entry.edit.is_some())
                    && !self.knows_invocation(&invocation)
            }
            QueueOp::Receive(_)
            | QueueOp::Describe(_)
            | QueueOp::Delete(_)
            | QueueOp::ChangeVisibility(_)
            | QueueOp::UndoReceive(_)
            | QueueOp::Purge(_)
            | QueueOp::Configure(_)
            | QueueOp::Acknowledge(_)
            | QueueOp::Move(_)
            | QueueOp::Fence(_)
            | QueueOp::SetLevel(_)
            | QueueOp::Expire(_) => false,
        })
    }

    fn adds_reply(&self, command: &Bytes) -> bool {
        let command = QueueCommand::decode(command.clone()).unwrap_or_default();
        let is_cached = match command.op {
            Some(QueueOp::Receive(_) | QueueOp::ChangeVisibility(_) | QueueOp::Fence(_)) => true,
            Some(QueueOp::Purge(purge)) => !purge.forced,
            _ => false,
        };
        is_cached && !command.invocation.is_empty() && !self.knows_invocation(&command.invocation)
    }

    fn stored_bytes(&self) -> u64 {
        self.message_bytes()
    }

    /// Raises the counters whose values clients and other groups may remember. Receipt handles and
    /// FIFO sequence numbers contain sequences, and other partitions store the outbox's numbers.
    ///
    /// A damaged survivor has placeholders for the lost messages that other rows refer to. They
    /// are removed here, before the new epoch can deliver them.
    fn skip_numbers(&mut self, skip: RecoverySkip) {
        self.next_sequence += skip.numbers();
        self.backlog.outbox.skip(skip.numbers());
        let lost = self.backlog.iter().filter(|(_, it)| it.payload().is_known_placeholder());
        for sequence in lost.map(|(sequence, _)| sequence).collect::<Vec<_>>() {
            self.backlog.remove(sequence);
        }
    }

    fn take_delta_deferred(&mut self) -> (Delta, DeferredRows) {
        self.take_final_delta()
    }

    fn rows(&self) -> Vec<StateRow> {
        self.all_rows()
    }

    fn scan(&self) -> ScanCursor {
        self.cursor()
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<StateRow> {
        self.read_rows(cursor, bytes_max)
    }

    fn reply_cache_stats(&self) -> WindowStats {
        self.invocations.stats()
    }

    fn parked_messages(&self, now: Millis) -> Option<ParkedMessages> {
        self.messages_to_park(now)
    }

    fn take_wakes(&mut self) -> BTreeSet<WorkerWake> {
        std::mem::take(&mut self.wakes)
    }

    fn take_partial_delta(&mut self, rows_max: usize) -> Option<Delta> {
        self.take_delta_portion(rows_max)
    }

    fn evict_payloads(&mut self, stored: Vec<(u64, StoredPayload)>, front: u64) {
        self.evict_payloads(stored, front);
    }

    fn take_garbage(&mut self) -> Option<RemovedData> {
        let garbage = std::mem::take(&mut self.garbage);
        (!garbage.is_empty()).then_some(garbage)
    }

    fn message_bytes(&self) -> u64 {
        self.approximate_bytes()
    }

    fn memory_bytes(&self) -> u64 {
        self.bytes_in_memory()
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{apply, queue, receive, send};
    use super::*;
    use crate::base::skip::STEP;
    use crate::command::queue::{DeleteMessages, QueueOp};
    use raft_types::GroupId;

    #[test]
    fn a_recovery_reuses_no_receipt_and_no_outbox_number() {
        let [mut lost, mut survivor] = [(); 2].map(|()| queue(60_000));
        send(&mut lost, 1_000, 1);
        let receipts = Vec::from_iter(receive(&mut lost, 1_000, 1, 0)[0].receipt);
        survivor.skip_numbers(RecoverySkip::ONCE);
        send(&mut survivor, 1_000, 1);
        receive(&mut survivor, 1_000, 1, 0);
        apply(&mut survivor, 1_000, QueueOp::Delete(DeleteMessages { receipts }));
        assert_eq!(survivor.backlog.len(), 1, "an old receipt deleted a new message");
        assert!(survivor.messages_to_park(survivor.now()).is_some());
        survivor.backlog.move_to_outbox(STEP + 1, GroupId(2), 0);
        assert!(survivor.messages_to_park(survivor.now()).is_none());
        assert_eq!(survivor.outbox(1, 1).0[0].number, STEP + 1);
    }
}
