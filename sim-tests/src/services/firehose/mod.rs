//! Firehose: records from all three sources, and the objects that they end up in.

use super::{Lines, Service, Wire};

mod rule;
mod workload;

/// The service.
pub(super) const FIREHOSE: Service = Service {
    name: "firehose",
    wire: Wire::Json { version: "1.1", target: "Firehose_20150804" },
    workloads: &[&workload::DELIVERY],
    judge: rule::judge,
    tell: |_, _, _| Lines::new(),
};
