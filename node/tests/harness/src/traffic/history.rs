//! What clients saw: the raw material of the checks.
//!
//! Times are measured from the start of the test on one clock, that of the test process. An
//! interval `[began, ended]` holds the moment at which the cluster did its part of a call, nothing
//! more is known.

use std::time::Duration;

/// One call of SendMessage, the SDK's own retries included.
#[derive(Clone, Debug)]
pub struct Send {
    /// Unique over the whole test, so that only the cluster or the SDK can double it.
    pub body: String,
    /// FIFO only.
    pub group: Option<String>,
    /// Absent if the call failed after all retries: then the message may exist or not.
    pub acknowledged: Option<Acknowledged>,
}

/// What the cluster answered to a send.
#[derive(Clone, Debug, PartialEq)]
pub struct Acknowledged {
    pub message_id: String,
    /// FIFO only.
    pub sequence: Option<u128>,
}

/// One message in the reply of one call of ReceiveMessage.
#[derive(Clone, Debug)]
pub struct Delivery {
    pub body: String,
    pub message_id: String,
    /// Which call; deliveries of one call have the same.
    pub call: usize,
    pub began: Duration,
    pub ended: Duration,
    /// FIFO only.
    pub group: Option<String>,
}

/// One message that was deleted with success, or that a client tried to delete in vain.
#[derive(Clone, Debug)]
pub struct Delete {
    pub message_id: String,
    pub began: Duration,
    /// Absent if the call failed after all retries.
    pub acknowledged: Option<Duration>,
}

/// All that happened to one queue.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// For each group in the order in which its producer made the calls, one after the other.
    pub sends: Vec<Send>,
    /// In the order in which the replies came; within a reply in its order.
    pub deliveries: Vec<Delivery>,
    pub deletes: Vec<Delete>,
    /// The visibility timeout of the queue.
    pub visibility: Duration,
}
