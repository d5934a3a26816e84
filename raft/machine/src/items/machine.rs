//! Items as a kind of state machine.

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::{ITEM_BYTES, Items, key};
use crate::base::idempotency;
use crate::command::Batch;
use crate::command::items::{ItemsCommand, ItemsOp};
use crate::level::Level;
use crate::{
    Delta, Later, MachineKind, ParkedMessages, Reply, Row, ScanCursor, Skip, StateMachine,
    WindowStats,
};

impl StateMachine for Items {
    fn kind(&self) -> MachineKind {
        MachineKind::Items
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
        let op = ItemsCommand::decode(command.clone())
            .ok()
            .and_then(|command| command.op);
        op.is_some_and(|op| match op {
            // With another version it is a conflict, or the retry of a write that was done.
            ItemsOp::Put(put) => {
                let item = key(&put.key).and_then(|key| self.get(&key));
                item.map_or(0, |item| item.version) == put.version
            }
            // A write without a limit settles a transaction, which even a delete may have to do.
            ItemsOp::Write(write) => {
                let key = idempotency::key(&write.invocation);
                write.bytes_max != u64::MAX
                    && write.writes.iter().any(|write| write.value.is_some())
                    && key.is_none_or(|key| self.invocations.get(&key).is_none())
            }
            ItemsOp::Remove(_) | ItemsOp::Read(_) | ItemsOp::List(_) | ItemsOp::SetLevel(_) => {
                false
            }
        })
    }

    fn stored_bytes(&self) -> u64 {
        self.value_bytes + ITEM_BYTES * self.by_number.len() as u64
    }

    /// Conditional writes name versions, and page tokens name item numbers.
    fn skip_numbers(&mut self, skip: Skip) {
        self.version += skip.numbers();
        self.last += skip.numbers();
    }

    fn cut(&mut self) -> (Delta, Later) {
        (self.take_changes(), Later::default())
    }

    fn cut_some(&mut self, rows_max: usize) -> Option<Delta> {
        if self.invocations.new_entries() > rows_max {
            let mut delta = Delta::default();
            self.invocations.take_some(rows_max, &mut delta);
            return Some(delta);
        }
        (self.touched.len() > rows_max).then(|| self.take_some(rows_max))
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

    /// Items do nothing by themselves.
    fn parked_messages(&self, _now: Millis) -> Option<ParkedMessages> {
        Some(ParkedMessages::default())
    }

    fn memory_bytes(&self) -> u64 {
        self.value_bytes + ITEM_BYTES * self.by_number.len() as u64 + self.remembered().bytes
    }
}
