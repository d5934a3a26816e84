//! SNS workloads, the facts derived from their calls, and the rules that check those facts. Topics
//! deliver to queues, which use the clients of [`super::sqs`].

use super::published::TOPICS;
use super::{Service, Wire};

mod facts;
mod messages;
mod rules;
mod workloads;

/// The service.
pub(super) const SNS: Service = Service {
    name: TOPICS,
    wire: Wire::Form {
        version: "2010-03-31",
        maps: &[("Attributes", "key", "value"), ("MessageAttributes", "Name", "Value")],
    },
    workloads: workloads::WORKLOADS,
    judge: rules::judge,
    tell: messages::tell,
};
