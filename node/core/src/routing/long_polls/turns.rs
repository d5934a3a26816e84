//! Waiting receives take turns: one is woken for each message that there is.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use raft::command::queue::Receive;
use raft::group::{Group, Leadership, ProposeError};
use tokio::sync::oneshot;
use tokio::time::Instant;

use super::look::partitions_of;
use super::{Partition, Polls, Waiter};

/// How long taking a message takes, after having been told of it.
const TURN: Duration = Duration::from_millis(30);

impl Polls {
    /// Waits until there seems to be a message, which gives the receive its turn, or for another
    /// reason to look again. Adds the time to `waited`.
    pub(super) async fn next_turn(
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
}

/// Who was told of a message, to take it by another call, keeps its turn for a moment: else the
/// next one would be told of the same message.
pub(super) fn hold(turn: Option<Turn>, group: &Group) {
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
pub(super) struct Turn(Arc<Partition>);

impl Drop for Turn {
    fn drop(&mut self) {
        self.0.changed.notify_one();
    }
}

/// A place among the waiting receives, given back when dropped.
pub(in crate::routing) struct Place(Arc<Polls>);

impl Polls {
    /// A place for one more.
    ///
    /// # Errors
    /// [`ProposeError::Busy`] if there is none.
    pub(in crate::routing) fn place(self: &Arc<Self>) -> Result<Place, ProposeError> {
        let taken = self.waiting.fetch_add(1, Ordering::Relaxed);
        let place = Place(self.clone());
        if taken >= self.max {
            Err(ProposeError::Busy)
        } else {
            Ok(place)
        }
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        self.0.waiting.fetch_sub(1, Ordering::Relaxed);
    }
}
