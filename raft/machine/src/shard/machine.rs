//! A shard as a kind of state machine.

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::Shard;
use crate::base::idempotency;
use crate::base::payload::Stored;
use crate::command::Batch;
use crate::command::shard::{ShardCommand, ShardOp};
use crate::level::Level;
use crate::{
    Delta, Later, MachineKind, ParkedMessages, Reply, Row, ScanCursor, Skip, StateMachine,
    WindowStats,
};

impl StateMachine for Shard {
    fn kind(&self) -> MachineKind {
        MachineKind::Shard
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn level(&self) -> Level {
        self.level
    }

    fn apply(&mut self, batch: &Batch) -> Vec<Reply> {
        self.apply_batch(batch)
    }

    fn adds_bytes(&self, command: &Bytes) -> bool {
        let Ok(ShardCommand { invocation, op }) = ShardCommand::decode(command.clone()) else {
            return false;
        };
        let key = idempotency::key(&invocation);
        op.is_some_and(|op| match op {
            ShardOp::Put(_) => key.is_none_or(|key| self.invocations.get(&key).is_none()),
            ShardOp::Recall(_)
            | ShardOp::Close(_)
            | ShardOp::Expire(_)
            | ShardOp::Configure(_)
            | ShardOp::Read(_)
            | ShardOp::SetLevel(_) => false,
        })
    }

    fn stored_bytes(&self) -> u64 {
        self.message_bytes()
    }

    /// Sequence numbers, iterators and consumers' checkpoints contain record indexes. A block has
    /// consecutive indexes, so the open one is sealed first. A closed shard has missed no record.
    fn skip_numbers(&mut self, skip: Skip) {
        if self.is_closed {
            return;
        }
        if self.open.summary().count > 0 {
            let (summary, payload) = self.open.seal();
            self.blocks.push(summary, payload);
        }
        self.open.skip(skip.numbers());
    }

    fn cut(&mut self) -> (Delta, Later) {
        (self.take_changes(), Later::default())
    }

    /// Of all that a shard has, only remembered calls are many.
    fn cut_some(&mut self, rows_max: usize) -> Option<Delta> {
        if self.invocations.new_entries() <= rows_max {
            return None;
        }
        let mut delta = Delta::default();
        self.invocations.take_some(rows_max, &mut delta);
        Some(delta)
    }

    fn rows(&self) -> Vec<Row> {
        self.all_rows()
    }

    fn scan(&self) -> ScanCursor {
        self.cursor()
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row> {
        self.read_rows(cursor, bytes_max)
    }

    fn remembered(&self) -> WindowStats {
        self.invocations.stats()
    }

    fn parked_messages(&self, now: Millis) -> Option<ParkedMessages> {
        self.kept_records(now)
    }

    /// Readers are at the end of a shard, not at its front: see [`super::blocks`]. A front of 0
    /// says that the node has no room for either.
    fn release(&mut self, stored: Vec<(u64, Stored)>, front: u64) {
        if front == 0 {
            self.blocks.give_up_tail();
        }
        self.blocks.release(stored);
    }

    fn message_bytes(&self) -> u64 {
        self.bytes()
    }

    fn memory_bytes(&self) -> u64 {
        self.blocks.memory_bytes() + self.open.memory_bytes() + self.remembered().bytes
    }
}
