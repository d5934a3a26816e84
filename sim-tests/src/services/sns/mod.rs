//! SNS workloads, the facts derived from their calls, and the rules that check those facts. Topics
//! deliver to queues, which use the clients of [`super::sqs`].

use super::published::TOPICS;
use super::{SimService, WireRequest};

mod facts;
mod messages;
mod rules;
mod workloads;

/// The service.
pub(super) const SNS: SimService = SimService {
    name: TOPICS,
    wire: WireRequest::Form {
        version: "2010-03-31",
        maps: &[("Attributes", "key", "value"), ("MessageAttributes", "Name", "Value")],
    },
    workloads: workloads::WORKLOADS,
    judge: rules::judge,
    describe_history: messages::describe_history,
};
