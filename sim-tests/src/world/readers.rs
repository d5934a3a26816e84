//! Runs reads as tasks on the simulated host, because its disk is tied to its thread. A slow disk
//! adds a delay before each read.

use std::io;
use std::sync::Arc;

use raft::env::{BlockingJob, BlockingPool};

use super::HostFaults;

pub(super) struct TaskReaders(pub(super) Arc<HostFaults>);

impl BlockingPool for TaskReaders {
    fn run(&self, job: BlockingJob) -> io::Result<()> {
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
