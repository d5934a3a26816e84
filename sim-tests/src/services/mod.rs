//! Client workloads and client-visible rules. Each service has a directory and a line in
//! [`SERVICES`]. Shared code is next to the directories.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::LazyLock;
use std::time::Duration;

use crate::history::{CallHistory, CallResource};
use crate::rules::Violation;

mod analytics;
mod client;
mod cloudwatch;
mod finding;
mod firehose;
mod iam;
mod kinesis;
mod lambda;
mod leases;
mod operator;
mod published;
mod recovered;
mod redrive;
mod s3;
mod sns;
pub mod sqs;
mod video;
mod wire;
mod workload;
mod year;

pub use client::{CallStyle, ClientAnswer, ClientRequest, WorkloadClient};
pub(crate) use finding::ROUNDING;
pub use finding::RuleAllowance;
pub(crate) use finding::RuleFinding;
pub use wire::WireRequest;
pub(crate) use workload::pause;
pub use workload::{RunSetting, RunningWorkload, Workload, WorkloadContext};
pub(crate) use year::YEAR;

/// A service, as its clients know it.
pub struct SimService {
    /// Its name in histories.
    pub name: &'static str,
    /// How its requests and replies are written.
    pub wire: WireRequest,
    /// What clients do with it.
    pub workloads: &'static [&'static Workload],
    /// All violations of its rules in a history.
    pub judge: fn(&CallHistory, &RuleAllowance) -> Vec<Violation>,
    /// What a history says about that which a violation is about, and in that time about its
    /// surroundings.
    pub describe_history: fn(&CallHistory, &Violation, &RangeInclusive<Duration>) -> StoryLines,
}

impl SimService {
    /// Its resource with this label.
    pub fn resource(&self, label: &str) -> CallResource {
        CallResource { service: self.name.to_owned(), label: label.to_owned() }
    }
}

/// Lines of a story by the beginning of their call, its number, and their place in the call.
pub type StoryLines = BTreeMap<(Duration, usize, usize), String>;

/// All services.
pub const SERVICES: &[SimService] = &[
    sqs::SQS,
    sns::SNS,
    kinesis::KINESIS,
    leases::DYNAMODB,
    recovered::RECOVERED,
    iam::IAM,
    s3::S3,
    firehose::FIREHOSE,
    cloudwatch::CLOUDWATCH,
    lambda::LAMBDA,
    redrive::ADMIN,
    analytics::ANALYTICS,
    video::VIDEO,
    year::TIERED,
];

/// The workloads of all services, and last the operator, who knows none of them.
pub static WORKLOADS: LazyLock<Vec<&'static Workload>> = LazyLock::new(|| {
    let all = SERVICES.iter().flat_map(|service| service.workloads);
    all.copied().chain([&operator::OPERATOR]).collect()
});

/// Violations beyond these say nothing new.
const VIOLATIONS_MAX: usize = 20;

/// Every violation of any service's rules, wherever the history is from.
pub fn judge(history: &CallHistory, allowance: &RuleAllowance) -> Vec<Violation> {
    let services = SERVICES.iter();
    services.flat_map(|service| (service.judge)(history, allowance)).take(VIOLATIONS_MAX).collect()
}

/// What the service of a violation says about it.
pub(crate) fn describe_history(
    history: &CallHistory,
    violation: &Violation,
    around: &RangeInclusive<Duration>,
) -> StoryLines {
    let Some(resource) = &violation.resource else {
        return StoryLines::new();
    };
    let service = SERVICES.iter().find(|service| service.name == resource.service);
    service.map_or_else(StoryLines::new, |service| {
        (service.describe_history)(history, violation, around)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::history::{CallOutcome, RecordedCall};

    /// A rejection without a reason, of a service that calls something `x`.
    fn rejected(service: &str) -> CallHistory {
        let resource = CallResource { service: service.to_owned(), label: "x".to_owned() };
        CallHistory(vec![RecordedCall {
            number: 0,
            client: "c0".to_owned(),
            resource,
            operation: "SendMessage",
            began: Duration::ZERO,
            ended: Duration::ZERO,
            attempts: 1,
            input: json!({"MessageBody": "a"}),
            outcome: CallOutcome::Rejected(json!({"__type": "AccessDenied"})),
        }])
    }

    #[test]
    fn rules_look_at_calls_of_their_service() {
        let found = judge(&rejected("sqs"), &RuleAllowance::default());
        assert_eq!(found[0].to_string(), "rejected: sqs/x: rejected with AccessDenied");
        assert_eq!(judge(&rejected("another"), &RuleAllowance::default()), []);
    }

    #[test]
    fn a_violation_is_explained_by_its_service() {
        let history = rejected("sqs");
        let around = Duration::ZERO..=Duration::ZERO;
        let mut violation = judge(&history, &RuleAllowance::default()).remove(0);
        assert_eq!(describe_history(&history, &violation, &around).len(), 1);
        violation.resource =
            Some(CallResource { service: "another".to_owned(), label: "x".to_owned() });
        assert!(describe_history(&history, &violation, &around).is_empty());
    }
}
