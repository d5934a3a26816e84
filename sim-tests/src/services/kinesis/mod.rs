//! Kinesis workloads, the facts derived from their calls, and the rules that check those facts.

use super::{SimService, WireRequest};

mod facts;
mod records;
mod rules;
mod workloads;

/// The service.
pub(super) const KINESIS: SimService = SimService {
    name: "kinesis",
    wire: WireRequest::Json { version: "1.1", target: "Kinesis_20131202" },
    workloads: workloads::WORKLOADS,
    judge: rules::judge,
    describe_history: records::describe_history,
};
