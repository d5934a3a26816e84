//! Has a partition drop what is too old, and make visible whose delay or timeout has ended,
//! although nobody sends it a command.

use std::time::Duration;

use bytes::Bytes;
use prost::Message;
use raft::command::queue::{Expire, QueueCommand, QueueOp};
use raft::group::Group;
use raft::machine::queue::Queue;

/// Nobody waits longer for a tick.
const TICK_TIMEOUT: Duration = Duration::from_secs(5);

/// Has a partition work off what time has brought, as much as one batch may. Returns whether that
/// was anything. If it was not, another leader, or the next look, does.
pub(crate) async fn tick(group: &Group) -> bool {
    let brought = || {
        let replica = group.replica();
        replica.read(|machine| machine.as_queue().map_or(0, Queue::timed_events))
    };
    let before = brought();
    let command = QueueCommand {
        invocation: Bytes::new(),
        op: Some(QueueOp::Expire(Expire {})),
    };
    let proposed = group.propose(command.encode_to_vec().into());
    let answered = tokio::time::timeout(TICK_TIMEOUT, proposed).await;
    matches!(answered, Ok(Ok(_))) && brought() > before
}
