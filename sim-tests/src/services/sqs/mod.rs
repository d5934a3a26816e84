//! SQS workloads, the facts derived from their calls, and the rules that check those facts.

use super::{SimService, WireRequest};

pub mod facts;
pub(super) mod messages;
pub mod rules;
pub mod workloads;

pub use workloads::{SimQueue, seldom};
pub(super) use workloads::{
    consumers, create_again, delete_batch, delete_queue, drain, fifo, received,
};

/// The service.
pub(super) const SQS: SimService = SimService {
    name: "sqs",
    wire: WireRequest::Json { version: "1.0", target: "AmazonSQS" },
    workloads: workloads::WORKLOADS,
    judge: rules::judge,
    describe_history: messages::describe_history,
};
