//! Items as a kind of state machine.

use super::{ITEM_BYTES, Items};
use crate::command::Batch;
use crate::level::Level;
use crate::machine::kind::StateMachine;
use crate::machine::{
    Delta, Later, MachineKind, ParkedMessages, Reply, Row, ScanCursor, WindowStats,
};
use crate::types::Millis;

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
