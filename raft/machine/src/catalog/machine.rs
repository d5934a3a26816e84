//! The catalog as a kind of state machine.

use std::collections::BTreeSet;

use bytes::Bytes;
use raft_types::Millis;

use super::Catalog;
use crate::command::Batch;
use crate::level::Level;
use crate::{
    Delta, Later, MachineKind, ParkedMessages, Reply, Row, ScanCursor, Skip, StateMachine, Wake,
    WindowStats,
};

/// Estimated memory of a group's record, with its key and its lists of nodes.
const GROUP_BYTES: u64 = 512;

impl StateMachine for Catalog {
    fn kind(&self) -> MachineKind {
        MachineKind::Catalog
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn level(&self) -> Level {
        self.cluster.level
    }

    fn apply(&mut self, batch: &Batch) -> Vec<Reply> {
        self.apply_batch(batch)
    }

    /// The catalog is never throttled. Consumers create their queues when they start, and deletes
    /// are how a full cluster gets room.
    fn adds_bytes(&self, _command: &Bytes) -> bool {
        false
    }

    fn stored_bytes(&self) -> u64 {
        0
    }

    /// The catalog raises its group ids and versions with a command, at every level: see
    /// `cluster/enter_epoch.rs`.
    fn skip_numbers(&mut self, _skip: Skip) {}

    fn cut(&mut self) -> (Delta, Later) {
        (self.take_delta(), Later::default())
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

    /// Its group is never parked.
    fn parked_messages(&self, _now: Millis) -> Option<ParkedMessages> {
        None
    }

    fn remembered(&self) -> WindowStats {
        self.invocations.stats()
    }

    fn memory_bytes(&self) -> u64 {
        let groups = self.cluster.groups.len() as u64 * GROUP_BYTES;
        self.resources.totals.memory_bytes + groups + self.remembered().bytes
    }

    fn take_wakes(&mut self) -> BTreeSet<Wake> {
        std::mem::take(&mut self.cluster.changes.wakes)
    }
}
