//! A simulated host's operating system. It reports only disk space, which a fault sets. Any value
//! from the real machine would make runs nondeterministic.

use std::path::Path;
use std::sync::Arc;

use raft::env::{DiskSpace, HostResources, ProcessUsage};

use super::HostFaults;

/// So large that no size of the log is fitted to it.
const DISK_BYTES: u64 = 1 << 40;
/// Beyond the hard watermark, which leaves 4 GiB of a large disk.
const NEARLY_FULL_FREE_BYTES: u64 = 1 << 30;

pub(super) struct SimHost(pub(super) Arc<HostFaults>);

impl HostResources for SimHost {
    fn process(&self) -> Option<ProcessUsage> {
        None
    }

    fn space(&self, _: &Path) -> Option<DiskSpace> {
        let free_bytes = match (self.0.disk_is_full(), self.0.disk_is_nearly_full()) {
            (true, _) => 0,
            (false, true) => NEARLY_FULL_FREE_BYTES,
            (false, false) => DISK_BYTES / 2,
        };
        Some(DiskSpace { total_bytes: DISK_BYTES, free_bytes })
    }

    fn memory_limit(&self) -> Option<u64> {
        None
    }

    fn occupied(&self, _: &Path) -> Option<u64> {
        None
    }
}
