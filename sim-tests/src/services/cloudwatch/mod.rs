//! CloudWatch and Auto Scaling. The workloads check their own results.

use super::{SimService, StoryLines, WireRequest};

mod alarms;
mod gauges;

/// The service.
pub(super) const CLOUDWATCH: SimService = SimService {
    name: "cloudwatch",
    wire: WireRequest::Json { version: "1.0", target: "GraniteServiceVersion20100801" },
    workloads: &[&alarms::ALARMS],
    judge: |_, _| Vec::new(),
    describe_history: |_, _, _| StoryLines::new(),
};
