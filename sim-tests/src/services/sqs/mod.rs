//! SQS workloads, the facts derived from their calls, and the rules that check those facts.

use super::{Service, Wire};

pub mod facts;
pub(super) mod messages;
pub mod rules;
pub mod workloads;

pub use workloads::{Queue, seldom};
pub(super) use workloads::{
    consumers, create_again, delete_batch, delete_queue, drain, fifo, received,
};

/// The service.
pub(super) const SQS: Service = Service {
    name: "sqs",
    wire: Wire::Json { version: "1.0", target: "AmazonSQS" },
    workloads: workloads::WORKLOADS,
    judge: rules::judge,
    tell: messages::tell,
};
