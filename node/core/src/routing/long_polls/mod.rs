//! Receives at a queue partition's leader: a log entry only when there is something to receive, and
//! long polls that wake when a message arrives, is visible again, or its delay ends.
//!
//! Waiting receives are not state: when the leader changes they go back to their router, which
//! asks the next leader for the rest of the time.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use prost::Message;
use raft::command::queue::{Outcome, QueueCommand, QueueOp};
use raft::group::{Group, ProposeError};
use raft::machine::Reply;
use raft::machine::queue::LEAVING_MAX;
use raft::types::GroupId;
use tokio::sync::{Notify, oneshot};
use tokio::time::Instant;

use super::expire::tick;
use super::local::Done;
use crate::metrics::{POLLS_WAITING, Page};

mod look;
mod turns;

pub(super) use look::nothing;
use look::{
    is_empty, is_refused, keep_open_for_messages, knows_attempt, outbox_count, partitions_of,
    refused,
};
use turns::hold;

/// Ticks that a receive has proposed at most before it is proposed itself: 16 million messages.
const TICKS_MAX: usize = 4_096;

/// The waiting receives of the partitions that this node leads.
pub struct Polls {
    max: usize,
    waiting: AtomicUsize,
    partitions: Mutex<BTreeMap<GroupId, Arc<Partition>>>,
}

#[derive(Default)]
struct Partition {
    state: Mutex<Waiters>,
    /// A waiter came.
    changed: Notify,
    /// Held by who has it work off what time has brought.
    catching_up: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct Waiters {
    queue: VecDeque<Waiter>,
    /// Whether the task that wakes them runs.
    driven: bool,
}

struct Waiter {
    wants: usize,
    /// How many partitions of the queue it knows.
    partitions: u32,
    wake: oneshot::Sender<()>,
}

impl Polls {
    /// Nobody waits yet; at most `max` may.
    pub fn new(max: usize) -> Arc<Polls> {
        Arc::new(Polls {
            max,
            waiting: AtomicUsize::new(0),
            partitions: Mutex::default(),
        })
    }

    /// How many receives are waiting on this node.
    pub fn waiting(&self) -> usize {
        self.waiting.load(Ordering::Relaxed)
    }

    /// Adds the number of waiting receives to a page.
    pub fn collect(&self, page: &mut Page) {
        page.gauge(&POLLS_WAITING, [], self.waiting());
    }

    /// The group was deleted, or is parked.
    pub fn forget(&self, group: GroupId) {
        self.partitions.lock().remove(&group);
    }

    /// Receives from a partition that this node leads, waiting up to `wait` for a message. A
    /// receive of no message at all takes none, and only ends when there is one.
    pub async fn receive(
        self: Arc<Self>,
        group: Arc<Group>,
        command: Bytes,
        wait: Duration,
    ) -> Result<Done, ProposeError> {
        let mut waited = Duration::ZERO;
        let reply = self.receive_within(group, command, wait, &mut waited).await?;
        Ok(Done { reply, waited })
    }

    /// The same; adds to `waited` the time in which there was nothing to receive.
    async fn receive_within(
        self: Arc<Self>,
        group: Arc<Group>,
        command: Bytes,
        wait: Duration,
        waited: &mut Duration,
    ) -> Result<Reply, ProposeError> {
        let deadline = Instant::now() + wait;
        let Ok(QueueCommand {
            invocation,
            op: Some(QueueOp::Receive(receive)),
        }) = QueueCommand::decode(command.clone())
        else {
            // The machine says what it thinks of it.
            return group.propose(command).await;
        };
        let mut turn = None;
        loop {
            self.catch_up_with_time(&group).await;
            // A node that has just started, and does not know the time yet, does not know what is
            // visible.
            let is_current = group.leads_with_lease() && group.knows_time();
            if self.has_something(&group, &invocation, &receive) {
                if receive.max == 0 {
                    hold(turn, &group);
                    return Ok(nothing());
                }
                group.note_use();
                let before = outbox_count(&group);
                let reply = group.propose(command.clone()).await?;
                if receive.again {
                    return Ok(reply);
                }
                if !is_empty(&reply) {
                    return Ok(reply);
                }
                if before + LEAVING_MAX as u64 <= outbox_count(&group) {
                    // There may be a message behind the dead letters that have left, or more of
                    // these.
                    continue;
                }
                if Instant::now() >= deadline {
                    return Ok(self.nothing(&group, wait));
                }
                if is_refused(&reply) && knows_attempt(&group, &receive) {
                    // It needs room for all that the attempt had. There may be some, and it would
                    // ask again and again.
                    return Ok(self.nothing(&group, wait));
                }
            }
            drop(turn.take());
            keep_open_for_messages(&group);
            if !wait.is_zero() && partitions_of(&group) > receive.partitions {
                // Messages may be in the new ones, and nobody else would tell of them.
                return Ok(refused(Outcome::QueueGrew));
            }
            let seen = group.leadership();
            if !seen.leads || !is_current || !group.leads_with_lease() {
                return Err(ProposeError::NotLeader(seen.leader.filter(|_| !seen.leads)));
            }
            if receive.again {
                return Ok(nothing());
            }
            if Instant::now() >= deadline {
                return Ok(self.nothing(&group, wait));
            }
            // Held while this receive takes its turn, in the next round.
            turn = self.next_turn(&group, &receive, seen, deadline, waited).await?;
        }
    }

    /// If time has brought more than one batch works off, has that done before anything is
    /// received: what is behind messages that are too old, or is visible again, is to be found by
    /// every receive. One receive does so for all.
    pub async fn catch_up_with_time(&self, group: &Group) {
        let is_due = || group.leads_with_lease() && self.is_behind(group);
        if !is_due() {
            return;
        }
        let partition = self.partitions.lock().entry(group.id()).or_default().clone();
        let _turn = partition.catching_up.lock().await;
        for _ in 0..TICKS_MAX {
            if !is_due() || !tick(group).await {
                return;
            }
        }
    }

    /// Whether time has brought more than one batch works off.
    pub fn is_behind(&self, group: &Group) -> bool {
        group.replica().read(|machine| {
            let (queue, now) = (machine.as_queue(), group.time(machine));
            queue.is_some_and(|queue| queue.has_much_expired(now) || queue.has_much_due(now))
        })
    }
}
