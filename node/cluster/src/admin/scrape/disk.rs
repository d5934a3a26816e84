//! Disk usage metrics. Walking directories can block, so a worker measures periodically and a
//! scrape reports the latest result.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use node_core::metrics::MetricsPage;
use parking_lot::Mutex;
use raft::env::{DiskSpace, Env, HostResources};
use tokio::time::MissedTickBehavior;
use tokio_util::sync::CancellationToken;

use super::LiveMetrics;
use crate::metrics::{DISK_FREE, DISK_SIZE, DISK_USED};

/// Interval between measurements.
const INTERVAL: Duration = Duration::from_secs(10);
/// The large subdirectories of the data directory.
const PARTS: [&str; 4] = ["wal", "checkpoints", "payloads", "segments"];

/// The latest disk usage measurement.
#[derive(Clone, Default)]
pub struct DiskUsage(Arc<Mutex<Found>>);

#[derive(Clone, Default)]
struct Found {
    parts: Vec<(&'static str, u64)>,
    space: Option<DiskSpace>,
}

/// Measures disk usage and samples the load until `stop`. Does nothing if the host does not report
/// disk space.
///
/// # Errors
/// Never fails.
pub(crate) async fn watch(
    live: Arc<LiveMetrics>,
    env: Env,
    data_dir: PathBuf,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    if env.host.space(&data_dir).is_none() {
        stop.cancelled().await;
        return Ok(());
    }
    let workers = env.workers.clone();
    let measure = move || {
        live.disk.measure(&*env.host, &data_dir);
        live.history.sample(&env, &live.requests, live.disk.used_bytes());
    };
    let worker = workers.run("disk usage", Box::new(measure));
    let mut interval = tokio::time::interval(INTERVAL);
    interval.set_missed_tick_behavior(MissedTickBehavior::Delay);
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        worker.wake();
    }
    Ok(())
}

impl DiskUsage {
    fn measure(&self, host: &dyn HostResources, data_dir: &Path) {
        // A missing directory counts as empty.
        let parts = PARTS.map(|part| (part, host.occupied(&data_dir.join(part)).unwrap_or(0)));
        let found = Found { parts: parts.to_vec(), space: host.space(data_dir) };
        *self.0.lock() = found;
    }

    fn used_bytes(&self) -> u64 {
        self.0.lock().parts.iter().map(|(_, bytes)| bytes).sum()
    }

    pub(crate) fn space(&self) -> Option<DiskSpace> {
        self.0.lock().space
    }

    pub(super) fn collect(&self, page: &mut MetricsPage) {
        let found = self.0.lock().clone();
        for (part, bytes) in found.parts {
            page.gauge(&DISK_USED, [part.into()], bytes);
        }
        if let Some(space) = found.space {
            page.gauge(&DISK_FREE, [], space.free_bytes);
            page.gauge(&DISK_SIZE, [], space.total_bytes);
        }
    }
}

#[cfg(test)]
mod tests {
    use raft::env::{NoHost, ProcessUsage};

    use super::*;
    use crate::metrics::METRICS;

    struct Made;

    impl HostResources for Made {
        fn process(&self) -> Option<ProcessUsage> {
            None
        }

        fn space(&self, _: &Path) -> Option<DiskSpace> {
            Some(DiskSpace { total_bytes: 100, free_bytes: 60 })
        }

        fn memory_limit(&self) -> Option<u64> {
            None
        }

        fn occupied(&self, directory: &Path) -> Option<u64> {
            match directory.to_str()? {
                "data/wal" => Some(30),
                "data/checkpoints" => Some(7),
                _ => None,
            }
        }
    }

    fn page(host: &dyn HostResources) -> MetricsPage {
        let usage = DiskUsage::default();
        usage.measure(host, Path::new("data"));
        let mut page = MetricsPage::new(METRICS);
        usage.collect(&mut page);
        page
    }

    #[test]
    fn parts_of_the_data_directory_are_told_apart() {
        let expected = [
            "{part=\"wal\"} 30",
            "{part=\"checkpoints\"} 7",
            "{part=\"payloads\"} 0",
            "{part=\"segments\"} 0",
        ];
        assert_eq!(page(&Made).lines(&DISK_USED), expected);
        assert_eq!(page(&Made).lines(&DISK_FREE), ["60"]);
        assert_eq!(page(&Made).lines(&DISK_SIZE), ["100"]);
        assert!(page(&NoHost).lines(&DISK_FREE).is_empty());
    }
}
