//! The DynamoDB lease table. Workers take leases from each other with conditional writes, as the
//! Kinesis Client Library does.

use super::{Lines, Service, Wire};

mod facts;
mod rules;
mod workload;

/// The service.
pub(super) const DYNAMODB: Service = Service {
    name: "dynamodb",
    wire: Wire::Json { version: "1.0", target: "DynamoDB_20120810" },
    workloads: &[&workload::LEASES],
    judge: rules::judge,
    // Each violation names all calls that it is about.
    tell: |_, _, _| Lines::new(),
};
