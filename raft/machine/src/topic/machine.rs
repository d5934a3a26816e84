//! A topic as a kind of state machine.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;

use super::Topic;
use crate::base::payload::Stored;
use crate::command::Batch;
use crate::command::topic::{TopicCommand, TopicOp};
use crate::level::Level;
use crate::{
    Delta, Later, MachineKind, ParkedMessages, Reply, Row, ScanCursor, Skip, StateMachine, Wake,
    WindowStats,
};

impl StateMachine for Topic {
    fn kind(&self) -> MachineKind {
        MachineKind::Topic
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
        let Ok(TopicCommand { invocation, op }) = TopicCommand::decode(command.clone()) else {
            return false;
        };
        op.is_some_and(|op| match op {
            TopicOp::Publish(_) | TopicOp::Subscribe(_) => !self.knows_invocation(&invocation),
            TopicOp::Advance(_)
            | TopicOp::Confirm(_)
            | TopicOp::SetSubscription(_)
            | TopicOp::Unsubscribe(_)
            | TopicOp::List(_)
            | TopicOp::Configure(_)
            | TopicOp::CatchUp(_)
            | TopicOp::SetLevel(_) => false,
        })
    }

    fn stored_bytes(&self) -> u64 {
        self.message_bytes()
    }

    fn skip_numbers(&mut self, skip: Skip) {
        self.recover(skip);
    }

    fn cut(&mut self) -> (Delta, Later) {
        (self.take_changes(), Later::default())
    }

    fn cut_some(&mut self, rows_max: usize) -> Option<Delta> {
        if self.log.new_messages() <= rows_max {
            return None;
        }
        let mut delta = Delta::default();
        self.log.take_some(rows_max, &mut delta);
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

    /// A topic whose subscribers have everything has nothing to do.
    fn parked_messages(&self, now: Millis) -> Option<ParkedMessages> {
        self.archived_messages(now)
    }

    fn take_wakes(&mut self) -> BTreeSet<Wake> {
        std::mem::take(&mut self.wakes)
    }

    fn release(&mut self, stored: Vec<(u64, Stored)>, front: u64) {
        self.log.release(stored, front);
    }

    fn message_bytes(&self) -> u64 {
        self.log.bytes()
    }

    fn memory_bytes(&self) -> u64 {
        let windows = self.remembered().bytes + self.deduplication.stats().bytes;
        self.log.memory_bytes() + self.subscriptions.memory_bytes + windows
    }
}
