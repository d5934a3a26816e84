//! Firehose: records from all three sources, and the objects that they end up in.

use super::{SimService, StoryLines, WireRequest};

mod rule;
mod workload;

/// The service.
pub(super) const FIREHOSE: SimService = SimService {
    name: "firehose",
    wire: WireRequest::Json { version: "1.1", target: "Firehose_20150804" },
    workloads: &[&workload::DELIVERY],
    judge: rule::judge,
    describe_history: |_, _, _| StoryLines::new(),
};
