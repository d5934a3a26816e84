//! Helpers that drive a `Queue` directly in unit tests, without Raft.
//!
//! Each helper applies one command as its own batch, at a time that the test chooses.

use bytes::Bytes;
use prost::Message as _;

use super::Queue;
use crate::command::CommandBatch;
use crate::command::queue::{
    ConfigureQueue, DeliveredMessage, QueueAnswer, QueueCommand, QueueOp, QueueReply,
    ReceiveMessages, SendEntry, SendMessages,
};

/// Creates a standard queue with this retention, whose clock is at 1 s.
pub(super) fn queue(retention_ms: u64) -> Queue {
    let mut queue = Queue::new();
    configure(&mut queue, 1_000, retention_ms);
    queue
}

/// Changes the queue's retention.
pub(super) fn configure(queue: &mut Queue, now_ms: u64, retention_ms: u64) {
    let configure = ConfigureQueue {
        version: queue.config_version() + 1,
        fifo: queue.is_fifo(),
        retention_ms,
        ..ConfigureQueue::default()
    };
    apply(queue, now_ms, QueueOp::Configure(configure));
}

/// Applies a batch of one command, and returns its answer.
pub(super) fn apply(queue: &mut Queue, now_ms: u64, op: QueueOp) -> QueueAnswer {
    let command = QueueCommand { invocation: Bytes::new(), op: Some(op) };
    let mut replies = queue.apply_batch(&CommandBatch {
        now_ms,
        seed: now_ms,
        commands: vec![command.encode_to_vec().into()],
    });
    let reply = replies.pop().expect("a reply for each command");
    let answer = reply.message::<QueueReply>().and_then(|reply| reply.answer.clone());
    answer.unwrap_or_else(|| panic!("{reply:?}"))
}

/// Sends this number of identical messages.
pub(super) fn send(queue: &mut Queue, now_ms: u64, messages: usize) {
    let entry = SendEntry { body: "m".into(), ..SendEntry::default() };
    let entries = vec![entry; messages];
    apply(queue, now_ms, QueueOp::Send(SendMessages { entries }));
}

pub(super) fn receive(
    queue: &mut Queue,
    now_ms: u64,
    max: u32,
    visibility_ms: u64,
) -> Vec<DeliveredMessage> {
    let receive = ReceiveMessages { max, visibility_ms, ..ReceiveMessages::default() };
    match apply(queue, now_ms, QueueOp::Receive(receive)) {
        QueueAnswer::Received(received) => received.messages,
        other => panic!("{other:?}"),
    }
}
