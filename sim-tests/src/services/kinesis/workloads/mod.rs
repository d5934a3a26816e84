//! Kinesis workloads. Each is a file with a [`Workload`] and a line in [`WORKLOADS`], and owns its
//! stream. `stream.rs` has the calls. `producer.rs`, `reader.rs`, `fan_out.rs` and `reshard.rs` are
//! the building blocks.

use crate::now::now;
use crate::services::{CallStyle, RunningWorkload, Workload, WorkloadContext, pause};

mod fan_out;
mod idempotent;
mod producer;
mod reader;
mod reshard;
mod resharded;
mod stream;

pub(super) use idempotent::PREFIX;
pub(super) use producer::text_of;
use stream::{SimShard, SimStream};

/// All of them. Runs are drawn by their order.
pub(super) const WORKLOADS: &[&Workload] = &[&resharded::RESHARDED, &resharded::IDEMPOTENT];
