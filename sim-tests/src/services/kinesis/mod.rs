//! Kinesis workloads, the facts derived from their calls, and the rules that check those facts.

use super::{Service, Wire};

mod facts;
mod records;
mod rules;
mod workloads;

/// The service.
pub(super) const KINESIS: Service = Service {
    name: "kinesis",
    wire: Wire::Json { version: "1.1", target: "Kinesis_20131202" },
    workloads: workloads::WORKLOADS,
    judge: rules::judge,
    tell: records::tell,
};
