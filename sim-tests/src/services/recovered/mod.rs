//! Topics that an operator recovers while they have subscribers (`deploy/docs/recovery.md`).
//!
//! A recovery loses acknowledged messages and repeats others, which the rules of SNS and SQS
//! forbid. So these calls have a service name of their own, and only `rule.rs` judges them.

use super::sns::SNS;
use super::sqs::SQS;
use super::{SimService, StoryLines};

mod operator;
mod rule;
mod workload;

/// The calls to the topic.
pub(super) const RECOVERED: SimService = SimService {
    name: "recovered",
    wire: SNS.wire,
    workloads: &[&workload::RECOVERY],
    judge: rule::judge,
    describe_history: |_, _, _| StoryLines::new(),
};

/// The calls to its queues.
const QUEUES: SimService = SimService { wire: SQS.wire, ..RECOVERED };

/// The start of each message that is published once the recovery is complete.
const AFTER: &str = "after";
