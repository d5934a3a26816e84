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
use raft::command::queue::{
    Outcome, QueueAnswer, QueueCommand, QueueOp, QueueReply, Receive, Received,
};
use raft::group::{Group, Leadership, ProposeError};
use raft::machine::queue::{LEAVING_MAX, Queue};
use raft::machine::{Machine, Reply};
use raft::planted::{Bug, planted};
use raft::types::GroupId;
use tokio::sync::{Notify, oneshot};
use tokio::time::Instant;

use super::expire::tick;
use super::local::Done;
use crate::metrics::{POLLS_WAITING, Page};

/// Ticks that a receive has proposed at most before it is proposed itself: 16 million messages.
const TICKS_MAX: usize = 4_096;

/// How long taking a message takes, after having been told of it.
const TURN: Duration = Duration::from_millis(30);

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
                if is_rejected(&reply) && knows_attempt(&group, &receive) {
                    // It needs room for all that the attempt had. There may be some, and it would
                    // ask again and again.
                    return Ok(self.nothing(&group, wait));
                }
            }
            drop(turn.take());
            keep_open_for_messages(&group);
            if !wait.is_zero() && partitions_of(&group) > receive.partitions {
                // Messages may be in the new ones, and nobody else would tell of them.
                return Ok(rejected(Outcome::QueueGrew));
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

    /// Whether a receive would be answered with more than nothing.
    fn has_something(&self, group: &Group, invocation: &[u8], receive: &Receive) -> bool {
        // The first try may be on its way through the log; the answer follows behind it.
        if receive.again && group.has_unanswered() && !planted(Bug::AttemptOvertaken) {
            return true;
        }
        group.replica().read(|machine| {
            machine.as_queue().is_none_or(|queue| {
                let now = group.time(machine);
                // What stays visible is not in flight.
                let has_room = receive.visibility_ms == 0 || !queue.is_full(now);
                let has_new = !receive.again && has_room && queue.has_visible(now);
                // Who only wants to be told has asked for what is known before.
                let is_known = receive.max > 0
                    && ((!invocation.is_empty() && queue.knows_invocation(invocation))
                        || queue.knows_attempt(&receive.attempt));
                has_new || is_known
            })
        })
    }

    /// The answer to a receive for which there is nothing. SQS: if that is because too many
    /// messages are in flight, a receive that does not wait is rejected on a standard queue; one
    /// that waited is not, nor is any on a FIFO queue.
    fn nothing(&self, group: &Group, wait: Duration) -> Reply {
        let rejects = wait.is_zero()
            && group.replica().read(|machine| {
                let (queue, now) = (machine.as_queue(), group.time(machine));
                queue.is_some_and(|queue| {
                    !queue.is_fifo() && queue.is_full(now) && queue.has_visible(now)
                })
            });
        if rejects {
            rejected(Outcome::TooManyInFlight)
        } else {
            nothing()
        }
    }

    /// Waits until there seems to be a message, which gives the receive its turn, or for another
    /// reason to look again. Adds the time to `waited`.
    async fn next_turn(
        self: &Arc<Self>,
        group: &Arc<Group>,
        receive: &Receive,
        seen: Leadership,
        deadline: Instant,
        waited: &mut Duration,
    ) -> Result<Option<Turn>, ProposeError> {
        let waiting = self.wait(group, receive)?;
        let begun = Instant::now();
        let turn = tokio::select! {
            // A message is worth more than the end of the wait.
            biased;
            turn = waiting => Some(turn),
            () = group.leadership_changed(seen) => None,
            () = tokio::time::sleep_until(deadline) => None,
        };
        *waited += begun.elapsed();
        Ok(turn)
    }

    /// Joins the partition's waiters; the future ends when there seems to be a message.
    fn wait(
        self: &Arc<Self>,
        group: &Arc<Group>,
        receive: &Receive,
    ) -> Result<impl Future<Output = Turn>, ProposeError> {
        let place = self.place()?;
        let partition = self.partitions.lock().entry(group.id()).or_default().clone();
        let (wake, woken) = oneshot::channel();
        {
            let mut state = partition.state.lock();
            state.queue.push_back(Waiter {
                wants: receive.max.max(1) as usize,
                partitions: receive.partitions,
                wake,
            });
            if !state.driven {
                state.driven = true;
                tokio::spawn(self.clone().drive(group.clone(), partition.clone()));
            }
        }
        partition.changed.notify_one();
        Ok(async move {
            let _place = place;
            // The driver ends only together with its waiters: an error means "look again", too.
            let _ = woken.await;
            Turn(partition)
        })
    }

    /// Wakes waiters as messages become receivable, as long as there are waiters.
    async fn drive(self: Arc<Self>, group: Arc<Group>, partition: Arc<Partition>) {
        let mut applied = group.replica().applied();
        loop {
            applied.mark_unchanged();
            // Whoever waits must ask elsewhere. The replica may have been closed.
            if !group.leadership().leads {
                break;
            }
            let partitions = partitions_of(&group);
            let (visible, pause) = group.replica().read(|machine| {
                let Some(queue) = machine.as_queue() else {
                    return (0, None);
                };
                let now = group.time(machine);
                let visible = queue.visible_count(now).min(queue.room(now));
                let next = queue.next_change(now);
                (visible, next.map(|at| at.0.saturating_sub(now.0).max(1)))
            });
            {
                let mut state = partition.state.lock();
                state.queue.retain(|waiter| !waiter.wake.is_closed());
                // Those who do not know that the queue has grown give up their places.
                state.queue.retain(|waiter| waiter.partitions >= partitions);
                let mut left = visible;
                while left > 0
                    && let Some(waiter) = state.queue.pop_front()
                {
                    left = left.saturating_sub(waiter.wants as u64);
                    // One that just gave up leaves its messages to the next round.
                    let _ = waiter.wake.send(());
                }
                if state.queue.is_empty() {
                    state.driven = false;
                    return;
                }
            }
            let pause = pause.map_or(Duration::from_secs(60), Duration::from_millis);
            tokio::select! {
                // All three only make it look again.
                biased;
                changed = applied.changed() => if changed.is_err() { break },
                () = partition.changed.notified() => {}
                () = tokio::time::sleep(pause) => {}
            }
        }
        let mut state = partition.state.lock();
        state.queue.clear();
        state.driven = false;
    }

    /// A place for one more.
    ///
    /// # Errors
    /// [`ProposeError::Busy`] if there is none.
    pub(super) fn place(self: &Arc<Self>) -> Result<Place, ProposeError> {
        let taken = self.waiting.fetch_add(1, Ordering::Relaxed);
        let place = Place(self.clone());
        if taken >= self.max {
            Err(ProposeError::Busy)
        } else {
            Ok(place)
        }
    }
}

/// The answer to a receive for which there is nothing.
pub(super) fn nothing() -> Reply {
    Reply::of(QueueReply {
        answer: Some(QueueAnswer::Received(Received::default())),
    })
}

fn rejected(outcome: Outcome) -> Reply {
    Reply::of(QueueReply {
        answer: Some(QueueAnswer::Rejected(outcome.into())),
    })
}

/// A receive that got nothing counts as use if the partition has invisible messages. If it were
/// parked, the next receive would open it again.
fn keep_open_for_messages(group: &Group) {
    if group.replica().read(Machine::message_bytes) > 0 {
        group.note_use();
    }
}

fn outbox_count(group: &Group) -> u64 {
    group
        .replica()
        .read(|machine| machine.as_queue().map_or(0, Queue::outbox_count))
}

fn partitions_of(group: &Group) -> u32 {
    group
        .replica()
        .read(|machine| machine.as_queue().map_or(0, Queue::partitions))
}

fn knows_attempt(group: &Group, receive: &Receive) -> bool {
    group.replica().read(|machine| {
        let queue = machine.as_queue();
        queue.is_some_and(|queue| queue.knows_attempt(&receive.attempt))
    })
}

fn is_rejected(reply: &Reply) -> bool {
    matches!(answer_of(reply), Some(QueueAnswer::Rejected(_)))
}

fn is_empty(reply: &Reply) -> bool {
    match answer_of(reply) {
        Some(QueueAnswer::Received(received)) => received.messages.is_empty(),
        Some(QueueAnswer::Rejected(outcome)) => *outcome == i32::from(Outcome::TooManyInFlight),
        _ => false,
    }
}

fn answer_of(reply: &Reply) -> Option<&QueueAnswer> {
    reply.message::<QueueReply>()?.answer.as_ref()
}

/// Who was told of a message, to take it by another call, keeps its turn for a moment: else the
/// next one would be told of the same message.
fn hold(turn: Option<Turn>, group: &Group) {
    let Some(turn) = turn else {
        return;
    };
    let mut applied = group.replica().applied();
    applied.mark_unchanged();
    tokio::spawn(async move {
        // Whether something has changed or not, the others are looked at again.
        let _ = tokio::time::timeout(TURN, applied.changed()).await;
        drop(turn);
    });
}

/// A waiter's turn. When it is over, however that came about, the others are looked at again.
struct Turn(Arc<Partition>);

impl Drop for Turn {
    fn drop(&mut self) {
        self.0.changed.notify_one();
    }
}

/// A place among the waiting receives, given back when dropped.
pub(super) struct Place(Arc<Polls>);

impl Drop for Place {
    fn drop(&mut self) {
        self.0.waiting.fetch_sub(1, Ordering::Relaxed);
    }
}
