//! Names a message during one stay in a queue.
//!
//! A cluster reuses neither a group id nor a sequence. The queue's creation time tells clusters
//! apart. A handle is no secret, and grants nothing.

use std::fmt;

use node_sqs::view::QueueView;
use raft::types::GroupId;

#[derive(Clone, Copy)]
pub(crate) struct MessageHandle {
    pub(crate) created_ms: u64,
    pub(crate) group: GroupId,
    pub(crate) sequence: u64,
}

impl MessageHandle {
    pub(crate) fn new(queue: &QueueView, group: GroupId, sequence: u64) -> MessageHandle {
        MessageHandle { created_ms: queue.record.created_ms, group, sequence }
    }

    pub(crate) fn parse(text: &str) -> Option<MessageHandle> {
        let mut numbers = text.splitn(3, '-').map(|part| u64::from_str_radix(part, 16).ok());
        let handle = MessageHandle {
            sequence: numbers.next()??,
            group: GroupId(numbers.next()??),
            created_ms: numbers.next()??,
        };
        (handle.to_string() == text).then_some(handle)
    }
}

/// The time comes last, so that a handle without its end selects nothing.
impl fmt::Display for MessageHandle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}-{:x}-{:x}", self.sequence, self.group.0, self.created_ms)
    }
}
