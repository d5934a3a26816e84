//! A partition's part in a move task (`StartMessageMoveTask`), which empties a dead-letter queue.
//!
//! The catalog holds the task. The leader reads the `movable` messages and proposes a
//! `MoveMessages` that names their targets, which puts them into the outbox. The partition counts
//! each arrival in its replicated state, so the progress is exact. A task moves only messages that
//! were here at its start.

use bytes::Bytes;
use prost::Message as _;
use raft_types::GroupId;

use super::delivery_order::DeliveryOrder;
use super::{PendingDeliveries, Queue};
use crate::base::message::MessageState;
use crate::base::row::{Delta, LoadError, StateRow, single_key};
use crate::command::queue::{MoveMessages, QueueAnswer, QueueOutcome, QueueOutcomes};
use crate::tables;

/// The progress of the latest move task.
#[derive(Default)]
pub(super) struct MoveState {
    latest: MovesRecord,
    changed: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
struct MovesRecord {
    #[prost(uint64, tag = "1")]
    task: u64,
    /// The first sequence that the task does not move.
    #[prost(uint64, tag = "2")]
    end: u64,
    #[prost(uint64, tag = "3")]
    to_move: u64,
    #[prost(uint64, tag = "4")]
    moved: u64,
    /// Whether the task has stopped adding messages to the outbox.
    #[prost(bool, tag = "5")]
    closed: bool,
}

/// A partition's progress in a move task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MoveProgress {
    /// The number of ready messages at the task's start.
    pub to_move: u64,
    /// The number of messages that their targets have acknowledged.
    pub moved: u64,
    /// The number of the task's messages in the outbox.
    pub in_transit: usize,
    /// Whether any ready message is left for the task.
    pub has_remaining: bool,
    /// Whether the task has stopped adding messages to the outbox. Once none is in transit either,
    /// the counts are final, even on a follower.
    pub closed: bool,
}

impl MoveState {
    /// Counts an acknowledged message. `task` is 0 if no move task sent it.
    pub(super) fn record_arrival(&mut self, task: u64) {
        if task != 0 && task == self.latest.task {
            self.latest.moved += 1;
            self.changed = true;
        }
    }

    fn row(&self) -> Option<StateRow> {
        let began = self.latest.task != 0;
        began.then(|| StateRow::encoded(single_key(tables::MOVES), &self.latest))
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.row());
    }

    pub(super) fn take_delta(&mut self, delta: &mut Delta) {
        if std::mem::take(&mut self.changed) {
            delta.puts.extend(self.row());
        }
    }

    pub(super) fn load(value: Bytes) -> Result<MoveState, LoadError> {
        let latest = MovesRecord::decode(value)
            .map_err(|error| LoadError::undecodable(tables::MOVES, error))?;
        Ok(MoveState { latest, changed: false })
    }
}

impl Queue {
    pub(super) fn move_messages(&mut self, command: MoveMessages) -> QueueAnswer {
        if command.task > self.moves.latest.task {
            self.moves.latest = MovesRecord {
                task: command.task,
                end: self.next_sequence,
                to_move: (self.backlog.ready() - self.stale_counts().ready) as u64,
                moved: 0,
                closed: false,
            };
            self.moves.changed = true;
        }
        if command.task == self.moves.latest.task && !self.moves.latest.closed {
            for moved in command.messages {
                if moved.sequence < self.moves.latest.end && self.may_move(moved.sequence) {
                    self.backlog.move_to_outbox(
                        moved.sequence,
                        GroupId(moved.target),
                        command.task,
                    );
                }
            }
            self.moves.latest.closed = command.close;
            self.moves.changed |= command.close;
        }
        QueueAnswer::Outcomes(QueueOutcomes { outcomes: vec![QueueOutcome::Done.into()] })
    }

    /// Returns whether a message may move now without breaking the order. It must be ready, and on
    /// a FIFO queue it must be the first of its group.
    fn may_move(&self, sequence: u64) -> bool {
        self.get_unexpired(sequence).is_some_and(|message| match &self.backlog.order {
            DeliveryOrder::Standard(_) => message.state() == MessageState::Ready,
            DeliveryOrder::Fifo(groups) => {
                let group = groups.get(message.payload().group());
                group.is_some_and(|group| {
                    group.is_open() && group.members().next() == Some(sequence)
                })
            }
        })
    }

    /// Returns a task's progress, or `None` unless it is the latest task on this partition.
    pub fn move_progress(&self, task: u64) -> Option<MoveProgress> {
        let latest = &self.moves.latest;
        (latest.task == task).then(|| MoveProgress {
            to_move: latest.to_move,
            moved: latest.moved,
            in_transit: self.backlog.outbox.in_transit_for_task(task),
            has_remaining: self.left_to_move().next().is_some(),
            closed: latest.closed,
        })
    }

    /// Returns the number of the latest move task, or 0 if there was none.
    pub fn latest_move(&self) -> u64 {
        self.moves.latest.task
    }

    /// Returns the first `max` messages that the latest task could move now, in order.
    pub fn movable(&self, max: usize) -> PendingDeliveries {
        let next: Vec<u64> = match &self.backlog.order {
            DeliveryOrder::Standard(_) => self.left_to_move().take(max).collect(),
            DeliveryOrder::Fifo(groups) => {
                let end = self.moves.latest.end;
                let is_ready = |sequence: u64| {
                    let message = self.get_unexpired(sequence);
                    sequence < end
                        && message.is_some_and(|message| message.state() == MessageState::Ready)
                };
                groups.pick(max, is_ready)
            }
        };
        let next = next.into_iter();
        let next =
            next.filter_map(|sequence| Some(self.backlog.get(sequence)?.delivered(sequence)));
        self.pending_deliveries(next.collect())
    }

    /// Returns the ready messages that were sent before the latest task began.
    fn left_to_move(&self) -> impl Iterator<Item = u64> {
        let end = self.moves.latest.end;
        let old = self.backlog.iter().take_while(move |(sequence, _)| *sequence < end);
        old.filter(|(_, message)| message.state() == MessageState::Ready && !self.is_stale(message))
            .map(|(sequence, _)| sequence)
    }
}
