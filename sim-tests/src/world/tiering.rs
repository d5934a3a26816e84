//! What the workload of tiered storage controls and sees beyond the API: clocks, disks and bucket.

use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use turmoil::fs::shim::std::fs;

use super::{HostFaults, MemoryBucket};

/// The surroundings of a cluster with tiered storage.
#[derive(Clone)]
pub struct SimTiering {
    pub(crate) bucket: Arc<MemoryBucket>,
    pub(crate) hosts: Vec<Arc<HostFaults>>,
}

impl SimTiering {
    /// Sets all clocks forward. The nodes take a few seconds to agree on the new time.
    pub(crate) fn step_clocks(&self, step: Duration) {
        for host in &self.hosts {
            host.clock_steps_ms.fetch_add(step.as_millis() as u64, Ordering::Relaxed);
        }
    }

    /// What a correct clock shows.
    pub(crate) fn time(&self) -> Duration {
        self.hosts[0].correct_time()
    }

    /// The bytes of each host's payload files.
    pub(crate) fn payload_bytes(&self) -> Vec<u64> {
        let hosts = self.hosts.iter();
        hosts.map(|host| host.payload_bytes.load(Ordering::Relaxed)).collect()
    }
}

/// The bytes of a file on the current host, or of all files below a directory.
pub(crate) fn bytes_below(path: &Path) -> u64 {
    match fs::metadata(path) {
        Ok(file) if !file.is_dir() => file.len(),
        _ => {
            let entries = fs::read_dir(path).into_iter().flatten().flatten();
            entries.map(|entry| bytes_below(&entry.path())).sum()
        }
    }
}
