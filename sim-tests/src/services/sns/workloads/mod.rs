//! SNS workloads. Each is a file with a [`Workload`] and a line in [`WORKLOADS`], and owns its
//! topic and subscribed queues. `topic.rs`, `publish.rs` and `finish.rs` are the building blocks.

use crate::now::now;
use crate::services::sqs::SimQueue;
use crate::services::{RunningWorkload, Workload, WorkloadContext, pause};

mod changing;
mod fan_out;
mod fifo_topic;
mod finish;
mod made_again;
mod publish;
mod topic;

use topic::SimTopic;

/// All of them. Runs are drawn by their order.
pub(super) const WORKLOADS: &[&Workload] =
    &[&fan_out::FAN_OUT, &fifo_topic::FIFO_TOPIC, &changing::CHANGING, &made_again::MADE_AGAIN];
