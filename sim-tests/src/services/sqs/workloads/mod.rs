//! SQS workloads. Each is a file with a [`Workload`] and a line in [`WORKLOADS`], and owns its
//! queues. `produce.rs`, `consume.rs` and `queue.rs` are the building blocks.

use crate::now::now;
use crate::services::{RunningWorkload, Workload, WorkloadContext, pause};

mod attempts;
mod attributes;
mod consume;
mod dead_letters;
mod dedup;
mod delays;
mod fifo;
mod growth;
mod late_retries;
mod long_polls;
mod move_tasks;
mod name_reuse;
mod one_group;
mod own_writes;
mod parked;
mod partitions;
mod poison;
mod produce;
mod purge;
mod queue;
mod retention;
mod short_lived;
mod standard;
mod tenants;
mod visibility;

pub(in crate::services) use consume::{consumers, delete_batch, drain, received};
pub(in crate::services) use name_reuse::{create as create_again, delete as delete_queue};
pub use parked::seldom;
pub use queue::SimQueue;
pub(in crate::services) use queue::fifo;

/// All of them. Runs are drawn by their order.
pub const WORKLOADS: &[&Workload] = &[
    &standard::STANDARD,
    &fifo::FIFO,
    &short_lived::SHORT_LIVED,
    &own_writes::OWN_WRITES,
    &one_group::ONE_GROUP,
    &visibility::VISIBILITY,
    &dedup::DEDUP,
    &delays::DELAYS,
    &long_polls::LONG_POLLS,
    &retention::RETENTION,
    &purge::PURGE,
    &name_reuse::NAME_REUSE,
    &attributes::ATTRIBUTES,
    &growth::GROWTH,
    &dead_letters::DEAD_LETTERS,
    &move_tasks::MOVE_TASKS,
    &attempts::ATTEMPTS,
    &tenants::TENANTS,
    &partitions::PARTITIONS,
    &late_retries::LATE_RETRIES,
    &poison::POISON,
    &parked::PARKED,
];
