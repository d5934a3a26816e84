//! Tests the state machines with random commands, to reach cases that nobody would write by hand.
//!
//! A *history* is a sequence of command batches that follows from a seed, and the `*_history`
//! modules generate one for each machine. A failure names its seed, so it can be repeated. The
//! other modules compare a machine with a naive model (`model`, `shard_model`, `documents`), or
//! check SQS's guarantees (`rules`, `tenants`). The rest show that checkpoints, snapshots, files
//! and buckets change no reply (`rows`, `parts`, `blobs`, `tier`).

mod blobs;
mod catalog_history;
mod documents;
mod items_history;
mod model;
mod parts;
mod queue_history;
mod rows;
mod rules;
mod shard_history;
mod shard_model;
mod tenants;
mod tier;
mod topic_history;

/// The seeds that most tests run.
const SEEDS: std::ops::Range<u64> = 0..24;
