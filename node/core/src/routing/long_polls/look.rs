//! What a partition has for a receive, and what the receive is answered.

use std::time::Duration;

use raft::command::queue::{Outcome, QueueAnswer, QueueReply, Receive, Received};
use raft::group::Group;
use raft::machine::queue::Queue;
use raft::machine::{Machine, Reply};
use raft::planted::{Bug, planted};

use super::Polls;

impl Polls {
    /// Whether a receive would be answered with more than nothing.
    pub(super) fn has_something(
        &self,
        group: &Group,
        invocation: &[u8],
        receive: &Receive,
    ) -> bool {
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
    /// messages are in flight, a receive that does not wait is refused on a standard queue; one
    /// that waited is not, nor is any on a FIFO queue.
    pub(super) fn nothing(&self, group: &Group, wait: Duration) -> Reply {
        let refuses = wait.is_zero()
            && group.replica().read(|machine| {
                let (queue, now) = (machine.as_queue(), group.time(machine));
                queue.is_some_and(|queue| {
                    !queue.is_fifo() && queue.is_full(now) && queue.has_visible(now)
                })
            });
        if refuses {
            refused(Outcome::TooManyInFlight)
        } else {
            nothing()
        }
    }
}

/// The answer to a receive for which there is nothing.
pub(in crate::routing) fn nothing() -> Reply {
    Reply::of(QueueReply {
        answer: Some(QueueAnswer::Received(Received::default())),
    })
}

pub(super) fn refused(outcome: Outcome) -> Reply {
    Reply::of(QueueReply {
        answer: Some(QueueAnswer::Refused(outcome.into())),
    })
}

/// A receive that got nothing counts as use if the partition has invisible messages. If it were
/// parked, the next receive would open it again.
pub(super) fn keep_open_for_messages(group: &Group) {
    if group.replica().read(Machine::message_bytes) > 0 {
        group.note_use();
    }
}

pub(super) fn outbox_count(group: &Group) -> u64 {
    group
        .replica()
        .read(|machine| machine.as_queue().map_or(0, Queue::outbox_count))
}

pub(super) fn partitions_of(group: &Group) -> u32 {
    group
        .replica()
        .read(|machine| machine.as_queue().map_or(0, Queue::partitions))
}

pub(super) fn knows_attempt(group: &Group, receive: &Receive) -> bool {
    group.replica().read(|machine| {
        let queue = machine.as_queue();
        queue.is_some_and(|queue| queue.knows_attempt(&receive.attempt))
    })
}

pub(super) fn is_refused(reply: &Reply) -> bool {
    matches!(answer_of(reply), Some(QueueAnswer::Refused(_)))
}

pub(super) fn is_empty(reply: &Reply) -> bool {
    match answer_of(reply) {
        Some(QueueAnswer::Received(received)) => received.messages.is_empty(),
        Some(QueueAnswer::Refused(outcome)) => *outcome == i32::from(Outcome::TooManyInFlight),
        _ => false,
    }
}

fn answer_of(reply: &Reply) -> Option<&QueueAnswer> {
    reply.message::<QueueReply>()?.answer.as_ref()
}
