//! Ticks an idle partition, so that it drops expired messages and reveals those whose delay or
//! timeout has ended.

use std::time::Duration;

use bytes::Bytes;
use prost::Message;
use raft::command::queue::{Expire, QueueCommand, QueueOp};
use raft::group::Group;
use raft::machine::queue::Queue;

/// The timeout for one tick.
const TICK_TIMEOUT: Duration = Duration::from_secs(5);

/// Makes a partition process up to one batch of time-driven work. Returns whether it did any. If
/// not, another leader or the next check will.
pub(crate) async fn tick(group: &Group) -> bool {
    let brought = || {
        let replica = group.replica();
        replica.read(|machine| machine.as_queue().map_or(0, Queue::timed_events))
    };
    let before = brought();
    let command = QueueCommand { invocation: Bytes::new(), op: Some(QueueOp::Expire(Expire {})) };
    let proposed = group.propose(command.encode_to_vec().into());
    let answered = tokio::time::timeout(TICK_TIMEOUT, proposed).await;
    matches!(answered, Ok(Ok(_))) && brought() > before
}
