//! Commands to a topic's delivery queue. Only the worker on the queue's leader receives from it.

use std::time::Duration;

use bytes::Bytes;
use prost::Message;
use raft::command::queue::{
    ChangeVisibility, DeleteMessages, DeliveredMessage, DeliveryReceipt, QueueAnswer, QueueCommand,
    QueueOp, QueueReply, ReceiveMessages, UndoReceive, VisibilityEntry,
};
use raft::group::Group;
use raft::machine::queue::Queue;
use raft::types::Millis;

use super::attempt::AttemptDisposition;

/// Maximum messages per receive.
pub(super) const RECEIVE_MAX: u32 = 10;
/// The visibility timeout during a delivery: up to 12 seconds of waiting, plus up to 30 for the
/// call. After a failover, the new leader makes the message visible ([`release_unanswered`]).
const VISIBILITY: Duration = Duration::from_secs(45);
const VISIBILITY_MS: u64 = VISIBILITY.as_millis() as u64;
/// How long a command may wait for its commit. The worker holds part of the node's budget
/// meanwhile, and a group without a majority must not keep that from the others.
const COMMIT_TIMEOUT: Duration = Duration::from_secs(10);
/// Maximum messages that one command makes visible.
const FREED_AT_ONCE: usize = 1_000;

/// Reads the queue, at the leader's time.
pub(super) fn read<T>(group: &Group, read: impl Fn(&Queue, Millis) -> T) -> Option<T> {
    let replica = group.replica();
    replica.read(|machine| Some(read(machine.as_queue()?, group.time(machine))))
}

/// Receives messages. Returns none if leadership was lost.
///
/// Messages that await a retry count toward the queue's in-flight limit, but must not block other
/// endpoints. At the limit, messages are therefore received without a visibility timeout, which the
/// limit allows. They are then hidden before they are sent.
pub(super) async fn receive(group: &Group, max: u32, busy: Vec<String>) -> Vec<DeliveredMessage> {
    let is_full = read(group, Queue::is_full).unwrap_or_default();
    let receive = QueueOp::Receive(ReceiveMessages {
        max,
        visibility_ms: if is_full { 0 } else { VISIBILITY_MS },
        skipped_groups: busy,
        ..ReceiveMessages::default()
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

/// Makes the messages visible that the previous leader was still sending. Messages that await a
/// retry stay hidden. So do those received beyond the limit, which were hidden the same way.
/// Returns whether it succeeded.
pub(super) async fn release_unanswered(group: &Group) -> bool {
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
    receipts: impl Iterator<Item = DeliveryReceipt>,
    visibility_ms: u64,
) -> bool {
    let entries = receipts.map(|receipt| VisibilityEntry { receipt: Some(receipt), visibility_ms });
    let entries = entries.collect();
    let change = QueueOp::ChangeVisibility(ChangeVisibility { entries });
    propose(group, change).await.is_some()
}

/// Commits the outcomes of attempts. If that fails, the messages are sent again.
pub(super) async fn settle(group: &Group, settled: Vec<AttemptDisposition>) {
    let (mut receipts, mut entries) = (Vec::new(), Vec::new());
    let mut undo = UndoReceive::default();
    for settled in settled {
        match settled {
            AttemptDisposition::Done(receipt) => receipts.push(receipt),
            AttemptDisposition::Later(entry) => entries.push(entry),
            AttemptDisposition::Undone(entry) => undo.entries.push(entry),
        }
    }
    let delete = async {
        if !receipts.is_empty() {
            propose(group, QueueOp::Delete(DeleteMessages { receipts })).await;
        }
    };
    let change = async {
        if !entries.is_empty() {
            propose(group, QueueOp::ChangeVisibility(ChangeVisibility { entries })).await;
        }
    };
    let undo = async {
        if !undo.entries.is_empty() {
            propose(group, QueueOp::UndoReceive(undo)).await;
        }
    };
    futures::join!(delete, change, undo);
}

async fn propose(group: &Group, op: QueueOp) -> Option<QueueAnswer> {
    let command = QueueCommand { invocation: Bytes::new(), op: Some(op) };
    let reply = group.propose(command.encode_to_vec().into());
    let reply = tokio::time::timeout(COMMIT_TIMEOUT, reply).await.ok()?;
    reply.ok()?.into_message::<QueueReply>()?.answer
}

#[cfg(test)]
mod tests;
