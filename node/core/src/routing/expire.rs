//! Ticks a queue partition: proposes a command that only advances its time.
//!
//! A state machine has no clock, and learns the time from its log entries. So an idle partition
//! needs an entry to drop expired messages, or to reveal those whose delay or timeout has ended.
//! The expiry worker and receives (`long_polls.rs`) both tick partitions.

use std::time::Duration;

use bytes::Bytes;
use prost::Message;
use raft::command::queue::{ExpireMessages, QueueCommand, QueueOp};
use raft::group::Group;
use raft::machine::queue::Queue;

/// The timeout for one tick.
const TICK_TIMEOUT: Duration = Duration::from_secs(5);

/// Makes a partition process up to one batch of time-driven work, and returns whether it did any.
/// A failure is not retried here: the next check, or the next leader, ticks again.
pub(crate) async fn tick(group: &Group) -> bool {
    let timed_events = || {
        let replica = group.replica();
        replica.read(|machine| machine.as_queue().map_or(0, Queue::timed_events))
    };
    let before = timed_events();
    let command =
        QueueCommand { invocation: Bytes::new(), op: Some(QueueOp::Expire(ExpireMessages {})) };
    let proposed = group.propose(command.encode_to_vec().into());
    let answered = tokio::time::timeout(TICK_TIMEOUT, proposed).await;
    matches!(answered, Ok(Ok(_))) && timed_events() > before
}
