//! Runs a node's blocking loops as tasks. The simulated disk is tied to the host's thread and
//! responds immediately. A slow disk adds a delay before each round.

use std::sync::Arc;

use raft::env::{WorkerWaker, Workers};
use tokio::sync::Notify;

use super::HostFaults;

pub(super) struct TaskWorkers(pub(super) Arc<HostFaults>);

impl Workers for TaskWorkers {
    fn run(&self, _: &str, mut step: Box<dyn FnMut() + Send>) -> WorkerWaker {
        let woken = Arc::new(Notify::new());
        let seen = Arc::downgrade(&woken);
        let faults = self.0.clone();
        tokio::spawn(async move {
            while let Some(woken) = seen.upgrade() {
                let notified = woken.clone().notified_owned();
                // Only wakers keep it from now on: dropped, they end the task.
                drop(woken);
                notified.await;
                if !faults.disk_delay().is_zero() {
                    tokio::time::sleep(faults.disk_delay()).await;
                }
                step();
            }
        });
        WorkerWaker(Arc::new(move || woken.notify_one()))
    }
}
