//! Runs reads as tasks on the simulated host, because its disk is tied to its thread. A slow disk
//! adds a delay before each read.

use std::io;
use std::sync::Arc;

use raft::env::{Blocking, Job};

use super::Dials;

pub(super) struct TaskReaders(pub(super) Arc<Dials>);

impl Blocking for TaskReaders {
    fn run(&self, job: Job) -> io::Result<()> {
        let delay = self.0.disk_delay();
        tokio::spawn(async move {
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
            }
            job();
        });
        Ok(())
    }
}
