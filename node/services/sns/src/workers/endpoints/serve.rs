//! Serves the endpoints of a topic, or of another sender: receives messages, has them sent, and
//! settles what became of them.

use std::time::Duration;

use futures::future::{BoxFuture, FutureExt};
use futures::stream::{FuturesUnordered, StreamExt};
use node_core::http_client::ANSWER_BYTES_MAX;
use node_core::workers::frame::{Budget, Held, Turn, after};
use prost::Message;
use raft::command::catalog::ResourceKey;
use raft::group::Group;
use tokio::time::Instant;

use super::Endpoints;
use super::attempt::{Attempt, Settled};
use super::commands::{RECEIVE_MAX, read, receive, settle};

/// Messages of a group that are sent, or wait for their call, at a time.
const UNDER_WAY_MAX: usize = 1_024;
/// Beyond this many, the rest is kept for endpoints that answer promptly.
const CROWDED: usize = 256;
/// What a message counts against the budget at most: SNS's limit, and the endpoint's answer.
const MESSAGE_BYTES_MAX: usize = (1 << 20) + ANSWER_BYTES_MAX;
/// The longest pause in which nothing happens while messages wait.
const PAUSE: Duration = Duration::from_secs(1);
/// The pause after all is sent. The next look finds out when a message is due again.
const DONE_PAUSE: Duration = Duration::from_millis(1);

type InFlight<'a> = FuturesUnordered<BoxFuture<'a, Settled>>;

impl Endpoints {
    /// Sends messages until no endpoint can get one, or another node leads. Returns the pause
    /// before the next look.
    pub(super) async fn serve(&self, turn: &Turn, sender: &ResourceKey) -> Duration {
        let (id, budget) = (turn.group, turn.budget());
        let mut under_way = InFlight::new();
        let mut rests_until = Instant::now();
        // It outlives an iteration, so that it keeps its place in the budget's queue.
        let mut reserving = None;
        while let Some(group) = self.groups.get(id).filter(|group| group.leadership().leads) {
            let mut applied = group.replica().applied();
            applied.mark_unchanged();
            let (memory, now) = (self.memories.of(id), Instant::now());
            let is_crowded = budget.is_scarce() || under_way.len() >= CROWDED;
            let busy = memory.lanes.busy(now, is_crowded);
            let has_more = turn.guard().pause(id).is_none() && has_visible(&group, &busy);
            if !has_more && under_way.is_empty() {
                return if has_visible(&group, &[]) {
                    PAUSE
                } else {
                    DONE_PAUSE
                };
            }
            let has_room = under_way.len() < UNDER_WAY_MAX && now >= rests_until;
            if !(has_more && has_room) {
                reserving = None;
            }
            // Its messages wait for somebody, and so it must not be parked.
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
                        // Those that were there were too old, or too many are in flight since.
                        rests_until = after(Instant::now(), PAUSE);
                    }
                    for message in messages {
                        let share = held.split(message.encoded_len() + ANSWER_BYTES_MAX);
                        let attempt = Attempt::new(self, turn, sender, memory.clone(), message);
                        under_way.push(attempt.run(share).boxed());
                    }
                    drop(held);
                    settle(&group, ready(&mut under_way)).await;
                }
                Some(done) = under_way.next(), if !under_way.is_empty() => {
                    let mut all = vec![done];
                    all.extend(ready(&mut under_way));
                    settle(&group, all).await;
                }
                changed = applied.changed(), if has_room => if changed.is_err() { break },
                () = tokio::time::sleep(PAUSE) => {}
            }
        }
        DONE_PAUSE
    }
}

/// Waits for room for a receive, and says how many messages it may take. A receive cannot be
/// limited for each endpoint, so it takes only one while room is scarce.
async fn reserve(budget: &Budget) -> (u32, Held) {
    let max = if budget.is_scarce() { 1 } else { RECEIVE_MAX };
    (max, budget.reserve(max as usize * MESSAGE_BYTES_MAX).await)
}

/// Whether there is a message for a subscription that is not busy.
fn has_visible(group: &Group, busy: &[String]) -> bool {
    read(group, |queue, now| queue.has_visible_except(busy, now)).unwrap_or_default()
}

/// What is done already.
fn ready(under_way: &mut InFlight<'_>) -> Vec<Settled> {
    let done = std::iter::from_fn(|| under_way.next().now_or_never().flatten());
    done.collect()
}
