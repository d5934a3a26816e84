//! CloudWatch and Auto Scaling. The workloads check their own results.

use super::{Lines, Service, Wire};

mod alarms;
mod gauges;

/// The service.
pub(super) const CLOUDWATCH: Service = Service {
    name: "cloudwatch",
    wire: Wire::Json { version: "1.0", target: "GraniteServiceVersion20100801" },
    workloads: &[&alarms::ALARMS],
    judge: |_, _| Vec::new(),
    tell: |_, _, _| Lines::new(),
};
