//! Executes receives at the leader of an open queue partition, and lets them wait for messages.
//!
//! Idle consumers must not fill the log, so a receive is proposed only if there is something to
//! receive. Otherwise it joins the partition's waiters. One task for each partition wakes them,
//! oldest first, when a message arrives, becomes visible again, or ends its delay.
//!
//! Waiting receives are not replicated. When the leader changes, they return to their router, which
//! retries at the new leader for the remaining time.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use prost::Message;
use raft::command::queue::{
    QueueAnswer, QueueCommand, QueueOp, QueueOutcome, QueueReply, ReceiveMessages, ReceivedMessages,
};
use raft::group::{Group, Leadership, ProposeError};
use raft::machine::queue::{LEAVING_MAX, Queue};
use raft::machine::{Machine, MachineReply};
use raft::planted::{PlantedBug, planted};
use raft::types::GroupId;
use tokio::sync::{Notify, oneshot};
use tokio::time::Instant;

use super::expire::tick;
use super::local::CommandOutcome;
use crate::metrics::{MetricsPage, POLLS_WAITING};

/// The most ticks (`expire.rs`) that run before one receive. They cover 16 million messages.
const TICKS_MAX: usize = 4_096;

/// How long a notified receiver has to take its message before the next waiter is notified.
const TURN_TIMEOUT: Duration = Duration::from_millis(30);

/// The waiting receives of the partitions that this node leads.
pub struct LongPolls {
    max: usize,
    waiting: AtomicUsize,
    partitions: Mutex<BTreeMap<GroupId, Arc<PolledPartition>>>,
}

#[derive(Default)]
struct PolledPartition {
    state: Mutex<Waiters>,
    /// Notified when a waiter arrives.
    changed: Notify,
    /// Held by the receive that ticks the partition to catch up with time.
    catching_up: tokio::sync::Mutex<()>,
}

#[derive(Default)]
struct Waiters {
    queue: VecDeque<Waiter>,
    /// Whether the task that wakes the waiters is running.
    is_driven: bool,
}

struct Waiter {
    /// The most messages that the receive takes.
    messages_max: usize,
    /// The queue's partition count, as the waiter knows it.
    partitions: u32,
    wake: oneshot::Sender<()>,
}

impl LongPolls {
    /// Creates an empty set that allows at most `max` waiters.
    pub fn new(max: usize) -> Arc<LongPolls> {
        Arc::new(LongPolls { max, waiting: AtomicUsize::new(0), partitions: Mutex::default() })
    }

    /// How many receives are waiting on this node.
    pub fn waiting(&self) -> usize {
        self.waiting.load(Ordering::Relaxed)
    }

    /// Adds the number of waiting receives to a page of metrics.
    pub fn collect(&self, page: &mut MetricsPage) {
        page.gauge(&POLLS_WAITING, [], self.waiting());
    }

    /// Forgets a group that was deleted or parked.
    pub fn forget(&self, group: GroupId) {
        self.partitions.lock().remove(&group);
    }

    /// Receives from a partition that this node leads, waiting up to `wait` for a message. A
    /// receive of zero messages takes nothing, and only waits for one to be available.
    pub async fn receive(
        self: Arc<Self>,
        group: Arc<Group>,
        command: Bytes,
        wait: Duration,
    ) -> Result<CommandOutcome, ProposeError> {
        let mut waited = Duration::ZERO;
        let reply = self.receive_within(group, command, wait, &mut waited).await?;
        Ok(CommandOutcome { reply, waited })
    }

    /// Like `receive`, but adds the time spent waiting for a message to `waited`.
    async fn receive_within(
        self: Arc<Self>,
        group: Arc<Group>,
        command: Bytes,
        wait: Duration,
        waited: &mut Duration,
    ) -> Result<MachineReply, ProposeError> {
        let deadline = Instant::now() + wait;
        let Ok(QueueCommand { invocation, op: Some(QueueOp::Receive(receive)) }) =
            QueueCommand::decode(command.clone())
        else {
            // The command is not a receive, so the state machine answers it.
            return group.propose(command).await;
        };
        let mut turn = None;
        loop {
            self.catch_up_with_time(&group).await;
            // A node that has just started may not know the time, and so not which messages are
            // visible.
            let is_current = group.leads_with_lease() && group.knows_time();
            if self.would_receive(&group, &invocation, &receive) {
                if receive.max == 0 {
                    hold_turn(turn, &group);
                    return Ok(empty_reply());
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
                    // This receive moved as many dead letters as one command may. A message, or
                    // more dead letters, may follow them.
                    continue;
                }
                if Instant::now() >= deadline {
                    return Ok(self.empty_or_rejected_reply(&group, wait));
                }
                if is_rejected(&reply) && knows_attempt(&group, &receive) {
                    // The retry needs room for all of the attempt's messages. With room for only
                    // some of them, this loop would spin.
                    return Ok(self.empty_or_rejected_reply(&group, wait));
                }
            }
            drop(turn.take());
            keep_open_for_messages(&group);
            if !wait.is_zero() && partitions_of(&group) > receive.partitions {
                // The new partitions may have messages, and the caller would not poll them.
                return Ok(rejected(QueueOutcome::QueueGrew));
            }
            let seen = group.leadership();
            if !seen.leads || !is_current || !group.leads_with_lease() {
                return Err(ProposeError::NotLeader(seen.leader.filter(|_| !seen.leads)));
            }
            if receive.again {
                return Ok(empty_reply());
            }
            if Instant::now() >= deadline {
                return Ok(self.empty_or_rejected_reply(&group, wait));
            }
            // The turn is held during the next round, while this receive tries to take its message.
            turn = self.next_turn(&group, &receive, seen, deadline, waited).await?;
        }
    }

    /// Ticks the partition before a receive, if more than one batch of time-driven work is due.
    /// Otherwise the receive could miss messages that are visible again, or queued behind expired
    /// ones. One receive ticks at a time, and the others wait for it.
    pub async fn catch_up_with_time(&self, group: &Group) {
        let is_due = || group.leads_with_lease() && self.has_timed_backlog(group);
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

    /// Whether more than one batch of time-driven work is due.
    pub fn has_timed_backlog(&self, group: &Group) -> bool {
        group.replica().read(|machine| {
            let (queue, now) = (machine.as_queue(), group.time(machine));
            queue.is_some_and(|queue| {
                queue.expired_may_exceed_batch(now) || queue.timers_may_exceed_batch(now)
            })
        })
    }

    /// Whether a receive would get a non-empty reply.
    fn would_receive(&self, group: &Group, invocation: &[u8], receive: &ReceiveMessages) -> bool {
        // The first attempt may not be applied yet. Proposing the retry orders it behind that
        // attempt.
        if receive.again && group.has_unanswered() && !planted(PlantedBug::AttemptOvertaken) {
            return true;
        }
        group.replica().read(|machine| {
            machine.as_queue().is_none_or(|queue| {
                let now = group.time(machine);
                // Messages that stay visible are not in flight.
                let has_room = receive.visibility_ms == 0 || !queue.is_full(now);
                let has_new = !receive.again && has_room && queue.has_visible(now);
                // A receive of zero messages only waits for a notification. Its caller has already
                // requested any cached reply.
                let is_known = receive.max > 0
                    && ((!invocation.is_empty() && queue.knows_invocation(invocation))
                        || queue.knows_attempt(&receive.attempt));
                has_new || is_known
            })
        })
    }

    /// The reply to a receive that finds nothing. If the cause is the in-flight limit, SQS rejects
    /// a short poll on a standard queue. It does not reject long polls, or any receive on a FIFO
    /// queue.
    fn empty_or_rejected_reply(&self, group: &Group, wait: Duration) -> MachineReply {
        let rejects = wait.is_zero()
            && group.replica().read(|machine| {
                let (queue, now) = (machine.as_queue(), group.time(machine));
                queue.is_some_and(|queue| {
                    !queue.is_fifo() && queue.is_full(now) && queue.has_visible(now)
                })
            });
        if rejects { rejected(QueueOutcome::TooManyInFlight) } else { empty_reply() }
    }

    /// Waits until there seems to be a message, and returns this receive's turn to take it. Returns
    /// no turn if the leader changes or the deadline passes. Adds the time to `waited`.
    async fn next_turn(
        self: &Arc<Self>,
        group: &Arc<Group>,
        receive: &ReceiveMessages,
        seen: Leadership,
        deadline: Instant,
        waited: &mut Duration,
    ) -> Result<Option<WaiterTurn>, ProposeError> {
        let waiting = self.wait(group, receive)?;
        let begun = Instant::now();
        let turn = tokio::select! {
            // Prefer a message to the timeout.
            biased;
            turn = waiting => Some(turn),
            () = group.leadership_changed(seen) => None,
            () = tokio::time::sleep_until(deadline) => None,
        };
        *waited += begun.elapsed();
        Ok(turn)
    }

    /// Joins the partition's waiters. The future ends when there seems to be a message.
    fn wait(
        self: &Arc<Self>,
        group: &Arc<Group>,
        receive: &ReceiveMessages,
    ) -> Result<impl Future<Output = WaiterTurn>, ProposeError> {
        let slot = self.reserve_slot()?;
        let partition = self.partitions.lock().entry(group.id()).or_default().clone();
        let (wake, woken) = oneshot::channel();
        {
            let mut state = partition.state.lock();
            state.queue.push_back(Waiter {
                messages_max: receive.max.max(1) as usize,
                partitions: receive.partitions,
                wake,
            });
            if !state.is_driven {
                state.is_driven = true;
                tokio::spawn(self.clone().drive(group.clone(), partition.clone()));
            }
        }
        partition.changed.notify_one();
        Ok(async move {
            let _slot = slot;
            // The waking task drops a waiter that must check again, so an error also ends the wait.
            let _ = woken.await;
            WaiterTurn(partition)
        })
    }

    /// Wakes waiters as messages become receivable, as long as there are waiters.
    async fn drive(self: Arc<Self>, group: Arc<Group>, partition: Arc<PolledPartition>) {
        let mut applied = group.replica().applied();
        loop {
            applied.mark_unchanged();
            // Waiters must retry at another node. The replica may have been closed.
            if !group.leadership().leads {
                break;
            }
            let partitions = partitions_of(&group);
            let (visible, pause) = group.replica().read(|machine| {
                let Some(queue) = machine.as_queue() else {
                    return (0, None);
                };
                let now = group.time(machine);
                let visible = queue.visible_count(now).min(queue.in_flight_capacity(now));
                let next = queue.next_change(now);
                (visible, next.map(|at| at.0.saturating_sub(now.0).max(1)))
            });
            {
                let mut state = partition.state.lock();
                state.queue.retain(|waiter| !waiter.wake.is_closed());
                // Dropping a waiter wakes it. It then tells its caller that the queue has grown.
                state.queue.retain(|waiter| waiter.partitions >= partitions);
                let mut left = visible;
                while left > 0
                    && let Some(waiter) = state.queue.pop_front()
                {
                    left = left.saturating_sub(waiter.messages_max as u64);
                    // A waiter that just gave up leaves its messages to the next round.
                    let _ = waiter.wake.send(());
                }
                if state.queue.is_empty() {
                    state.is_driven = false;
                    return;
                }
            }
            let pause = pause.map_or(Duration::from_secs(60), Duration::from_millis);
            tokio::select! {
                // All three branches only trigger another check.
                biased;
                changed = applied.changed() => if changed.is_err() { break },
                () = partition.changed.notified() => {}
                () = tokio::time::sleep(pause) => {}
            }
        }
        let mut state = partition.state.lock();
        state.queue.clear();
        state.is_driven = false;
    }

    /// Reserves a slot for one more waiter.
    ///
    /// # Errors
    /// [`ProposeError::Busy`] if no slot is free.
    pub(super) fn reserve_slot(self: &Arc<Self>) -> Result<WaiterSlot, ProposeError> {
        let taken = self.waiting.fetch_add(1, Ordering::Relaxed);
        let slot = WaiterSlot(self.clone());
        if taken >= self.max { Err(ProposeError::Busy) } else { Ok(slot) }
    }
}

/// The reply to a receive that finds nothing.
pub(super) fn empty_reply() -> MachineReply {
    MachineReply::of(QueueReply {
        answer: Some(QueueAnswer::Received(ReceivedMessages::default())),
    })
}

fn rejected(outcome: QueueOutcome) -> MachineReply {
    MachineReply::of(QueueReply { answer: Some(QueueAnswer::Rejected(outcome.into())) })
}

/// Counts an empty receive as use if the partition has invisible messages. If the partition were
/// parked, the next receive would only open it again.
fn keep_open_for_messages(group: &Group) {
    if group.replica().read(Machine::message_bytes) > 0 {
        group.note_use();
    }
}

fn outbox_count(group: &Group) -> u64 {
    group.replica().read(|machine| machine.as_queue().map_or(0, Queue::outbox_count))
}

fn partitions_of(group: &Group) -> u32 {
    group.replica().read(|machine| machine.as_queue().map_or(0, Queue::partitions))
}

fn knows_attempt(group: &Group, receive: &ReceiveMessages) -> bool {
    group.replica().read(|machine| {
        let queue = machine.as_queue();
        queue.is_some_and(|queue| queue.knows_attempt(&receive.attempt))
    })
}

fn is_rejected(reply: &MachineReply) -> bool {
    matches!(answer_of(reply), Some(QueueAnswer::Rejected(_)))
}

fn is_empty(reply: &MachineReply) -> bool {
    match answer_of(reply) {
        Some(QueueAnswer::Received(received)) => received.messages.is_empty(),
        Some(QueueAnswer::Rejected(outcome)) => {
            *outcome == i32::from(QueueOutcome::TooManyInFlight)
        }
        _ => false,
    }
}

fn answer_of(reply: &MachineReply) -> Option<&QueueAnswer> {
    reply.message::<QueueReply>()?.answer.as_ref()
}

/// Holds the turn briefly for a notified receiver, which takes the message in a separate call.
/// Otherwise the next waiter would be notified of the same message.
fn hold_turn(turn: Option<WaiterTurn>, group: &Group) {
    let Some(turn) = turn else {
        return;
    };
    let mut applied = group.replica().applied();
    applied.mark_unchanged();
    tokio::spawn(async move {
        // The other waiters are checked again either way.
        let _ = tokio::time::timeout(TURN_TIMEOUT, applied.changed()).await;
        drop(turn);
    });
}

/// A woken waiter's turn to take a message. When it is dropped, the other waiters are checked
/// again.
struct WaiterTurn(Arc<PolledPartition>);

impl Drop for WaiterTurn {
    fn drop(&mut self) {
        self.0.changed.notify_one();
    }
}

/// A slot among the waiting receives, released on drop.
pub(super) struct WaiterSlot(Arc<LongPolls>);

impl Drop for WaiterSlot {
    fn drop(&mut self) {
        self.0.waiting.fetch_sub(1, Ordering::Relaxed);
    }
}
