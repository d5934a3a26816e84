//! The DynamoDB lease table. Workers take leases from each other with conditional writes, as the
//! Kinesis Client Library does.

use super::{SimService, StoryLines, WireRequest};

mod facts;
mod rules;
mod workload;

/// The service.
pub(super) const DYNAMODB: SimService = SimService {
    name: "dynamodb",
    wire: WireRequest::Json { version: "1.0", target: "DynamoDB_20120810" },
    workloads: &[&workload::LEASES],
    judge: rules::judge,
    // Each violation names all calls that it is about.
    describe_history: |_, _, _| StoryLines::new(),
};
