//! Background workers. Each finds and does the work that is due in the groups that this node leads.
//!
//! At startup, the node and its services add their workers to [`Workers`], and the node spawns
//! them. All run in the [`frame`], which schedules them and catches their panics.

// Operators on times panic on overflow, and some spans come from foreign servers. Use
// `frame::after` and the saturating methods. `.clippy.toml` exempts plain integers.
#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

use futures::future::BoxFuture;

pub mod expiry;
pub mod frame;
pub mod partition_scaling;

use frame::{Sweep, Worker, WorkerFrame};

/// The workers that a node is about to start.
pub struct Workers {
    frame: WorkerFrame,
    /// The tasks are boxed, so that each worker is compiled in its own crate.
    tasks: Vec<BoxFuture<'static, ()>>,
}

impl Workers {
    /// An empty list of workers that will run in `frame`.
    pub fn new(frame: WorkerFrame) -> Workers {
        let tasks = Vec::new();
        Workers { frame, tasks }
    }

    /// Adds a worker that is driven by wakes from groups.
    pub fn add(&mut self, worker: impl Worker) {
        self.tasks.push(self.frame.clone().run(worker));
    }

    /// Adds a worker that has its own schedule.
    pub fn add_sweep(&mut self, sweep: impl Sweep) {
        self.tasks.push(Box::pin(self.frame.clone().sweep(sweep)));
    }

    /// The tasks to spawn, in the order in which they were added.
    pub fn into_tasks(self) -> Vec<BoxFuture<'static, ()>> {
        self.tasks
    }
}
