//! Commands to the queue that has a topic's deliveries. Nobody but its leader's worker receives
//! messages there.

use std::time::Duration;

use bytes::Bytes;
use prost::Message;
use raft::command::queue::{
    ChangeVisibility, Delete, Delivered, QueueAnswer, QueueCommand, QueueOp, QueueReply, Receipt,
    Receive, VisibilityEntry,
};
use raft::group::Group;
use raft::machine::queue::Queue;
use raft::types::Millis;

use super::attempt::Settled;

/// Messages that are received at a time, at most.
pub(super) const RECEIVE_MAX: u32 = 10;
/// For how long a message is invisible while it is sent: it waits up to 12 seconds for its call,
/// which takes up to 30. If its leader ends before, the next one makes it visible
/// ([`free_unanswered`]).
const VISIBILITY: Duration = Duration::from_secs(45);
const VISIBILITY_MS: u64 = VISIBILITY.as_millis() as u64;
/// How long a command may wait for its commit. The worker holds part of the node's budget
/// meanwhile, and a group without a majority must not keep that from the others.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(10);
/// Messages that one command makes visible.
const FREED_AT_ONCE: usize = 1_000;

/// Reads the queue, at the leader's time.
pub(super) fn read<T>(group: &Group, read: impl Fn(&Queue, Millis) -> T) -> Option<T> {
    let replica = group.replica();
    replica.read(|machine| Some(read(machine.as_queue()?, group.time(machine))))
}

/// Takes some messages; none if the group has another leader by now.
///
/// A queue has a limit of messages in flight, and those that wait for another attempt count. They
/// must not keep other endpoints waiting. So when the limit is reached, messages are received
/// without a timeout, which the limit allows, and are hidden before they are sent.
pub(super) async fn receive(group: &Group, max: u32, busy: Vec<String>) -> Vec<Delivered> {
    let is_full = read(group, Queue::is_full).unwrap_or_default();
    let receive = QueueOp::Receive(Receive {
        max,
        visibility_ms: if is_full { 0 } else { VISIBILITY_MS },
        passed_over: busy,
        ..Receive::default()
    });
    let Some(QueueAnswer::Received(received)) = propose(group, receive).await else {
        return Vec::new();
    };
    let messages = received.messages;
    if is_full && !messages.is_empty() {
        let receipts = messages.iter().filter_map(|message| message.receipt);
        if !change_visibility(group, receipts, VISIBILITY_MS).await {
            return Vec::new();
        }
    }
    messages
}

/// Makes visible what an earlier leader was sending when its leadership ended. What waits for
/// another attempt goes on waiting, and so does what was received beyond the limit: that was hidden
/// in the same way. Says whether it is done.
pub(super) async fn free_unanswered(group: &Group) -> bool {
    let unanswered = read(group, |queue, now| queue.unanswered(now, Millis(VISIBILITY_MS)));
    for receipts in unanswered.unwrap_or_default().chunks(FREED_AT_ONCE) {
        if !change_visibility(group, receipts.iter().copied(), 0).await {
            return false;
        }
    }
    true
}

async fn change_visibility(
    group: &Group,
    receipts: impl Iterator<Item = Receipt>,
    visibility_ms: u64,
) -> bool {
    let entries = receipts.map(|receipt| VisibilityEntry {
        receipt: Some(receipt),
        visibility_ms,
    });
    let entries = entries.collect();
    let change = QueueOp::ChangeVisibility(ChangeVisibility { entries });
    propose(group, change).await.is_some()
}

/// Notes what became of messages. If that fails, they are sent again.
pub(super) async fn settle(group: &Group, settled: Vec<Settled>) {
    let (mut receipts, mut entries) = (Vec::new(), Vec::new());
    for settled in settled {
        match settled {
            Settled::Done(receipt) => receipts.push(receipt),
            Settled::Later(entry) => entries.push(entry),
        }
    }
    let delete = async {
        if !receipts.is_empty() {
            propose(group, QueueOp::Delete(Delete { receipts })).await;
        }
    };
    let change = async {
        if !entries.is_empty() {
            propose(group, QueueOp::ChangeVisibility(ChangeVisibility { entries })).await;
        }
    };
    futures::join!(delete, change);
}

async fn propose(group: &Group, op: QueueOp) -> Option<QueueAnswer> {
    let command = QueueCommand {
        invocation: Bytes::new(),
        op: Some(op),
    };
    let reply = group.propose(command.encode_to_vec().into());
    let reply = tokio::time::timeout(COMMIT_TIMEOUT, reply).await.ok()?;
    reply.ok()?.into_message::<QueueReply>()?.answer
}

#[cfg(test)]
mod tests;
