//! The delivery loop for a topic or another sender: receives messages, sends them, and commits the
//! outcomes.

use std::time::Duration;

use futures::future::{BoxFuture, FutureExt};
use futures::stream::{FuturesUnordered, StreamExt};
use node_core::http_client::RESPONSE_BODY_BYTES_MAX;
use node_core::workers::frame::{BudgetReservation, WorkerBudget, WorkerTurn, after};
use prost::Message;
use raft::command::catalog::ResourceKey;
use raft::group::Group;
use tokio::time::Instant;

use super::EndpointWorker;
use super::attempt::{AttemptDisposition, DeliveryAttempt};
use super::commands::{RECEIVE_MAX, read, receive, settle};

/// Maximum messages per group that are being sent or waiting for their call.
const UNDER_WAY_MAX: usize = 1_024;
/// Above this count, the remaining capacity is reserved for endpoints that answer promptly.
const CROWDED: usize = 256;
/// The most that a message counts against the budget: SNS's size limit plus the endpoint's
/// response.
const MESSAGE_BYTES_MAX: usize = (1 << 20) + RESPONSE_BODY_BYTES_MAX;
/// Maximum idle time while messages are waiting.
const PAUSE: Duration = Duration::from_secs(1);
/// The pause after everything is sent. The next check determines when a message is due again.
const DONE_PAUSE: Duration = Duration::from_millis(1);

type InFlight<'a> = FuturesUnordered<BoxFuture<'a, AttemptDisposition>>;

impl EndpointWorker {
    /// Sends messages until no endpoint can take one or leadership is lost. Returns the delay
    /// before the next check.
    pub(super) async fn serve(&self, turn: &WorkerTurn, sender: &ResourceKey) -> Duration {
        let (id, budget) = (turn.group, turn.budget());
        let mut in_flight = InFlight::new();
        let mut paused_until = Instant::now();
        // The reservation outlives an iteration, so that it keeps its place in the budget's queue.
        let mut reserving = None;
        while let Some(group) = self.groups.get(id).filter(|group| group.leadership().leads) {
            let mut applied = group.replica().applied();
            applied.mark_unchanged();
            let (memory, now) = (self.endpoint_states.of(id), Instant::now());
            let is_crowded = budget.is_scarce() || in_flight.len() >= CROWDED;
            let busy = memory.lanes.busy(now, is_crowded);
            let has_more = turn.guard().pause(id).is_none() && has_visible(&group, &busy);
            if !has_more && in_flight.is_empty() {
                return if has_visible(&group, &[]) { PAUSE } else { DONE_PAUSE };
            }
            let has_room = in_flight.len() < UNDER_WAY_MAX && now >= paused_until;
            if !(has_more && has_room) {
                reserving = None;
            }
            // The group has pending messages, so it must not be parked.
            group.note_use();
            tokio::select! {
                // Each receive is followed by a settlement, so neither starves the other.
                biased;
                (max, mut held) = reserving.get_or_insert_with(|| reserve(budget).boxed()),
                    if has_more && has_room =>
                {
                    reserving = None;
                    let messages = receive(&group, max, busy).await;
                    if messages.is_empty() {
                        // The visible messages had expired, or the in-flight limit has been reached
                        // since.
                        paused_until = after(Instant::now(), PAUSE);
                    }
                    for message in messages {
                        let share = held.split(message.encoded_len() + RESPONSE_BODY_BYTES_MAX);
                        let attempt = DeliveryAttempt::new(self, turn, sender, memory.clone(), message);
                        in_flight.push(attempt.run(share).boxed());
                    }
                    drop(held);
                    settle(&group, ready(&mut in_flight)).await;
                }
                Some(done) = in_flight.next(), if !in_flight.is_empty() => {
                    let mut all = vec![done];
                    all.extend(ready(&mut in_flight));
                    settle(&group, all).await;
                }
                changed = applied.changed(), if has_room => if changed.is_err() { break },
                () = tokio::time::sleep(PAUSE) => {}
            }
        }
        DONE_PAUSE
    }
}

/// Reserves budget for a receive, and returns how many messages it may take. A receive has no
/// per-endpoint limit, so it takes only one message while the budget is scarce.
async fn reserve(budget: &WorkerBudget) -> (u32, BudgetReservation) {
    let max = if budget.is_scarce() { 1 } else { RECEIVE_MAX };
    (max, budget.reserve(max as usize * MESSAGE_BYTES_MAX).await)
}

/// Whether there is a message for a subscription that is not busy.
fn has_visible(group: &Group, busy: &[String]) -> bool {
    read(group, |queue, now| queue.has_visible_except(busy, now)).unwrap_or_default()
}

/// Collects the attempts that have already finished.
fn ready(in_flight: &mut InFlight<'_>) -> Vec<AttemptDisposition> {
    let done = std::iter::from_fn(|| in_flight.next().now_or_never().flatten());
    done.collect()
}
