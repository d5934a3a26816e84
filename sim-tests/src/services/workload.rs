//! The definition of a workload, and its context.

use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use serde_json::Value;

use super::WorkloadClient;
use crate::now::now;
use crate::rng::Rng;

/// A kind of client.
pub struct Workload {
    /// Its name; runs are drawn from it.
    pub name: &'static str,
    /// How often it is drawn, in proportion to the others.
    pub weight: u64,
    /// How long it needs after the load, beyond the time to drain a queue.
    pub end_phase: Duration,
    /// Does its work, then waits until all that it has begun is at its end. An error is a
    /// violation.
    pub run: fn(WorkloadContext) -> RunningWorkload,
}

/// A workload at work.
pub type RunningWorkload = Pin<Box<dyn Future<Output = anyhow::Result<()>>>>;

/// What a workload has.
pub struct WorkloadContext {
    /// Unique in the run: queues are named after it.
    pub name: String,
    /// Who makes its calls.
    pub client: Arc<dyn WorkloadClient>,
    /// Its randomness.
    pub rng: Rng,
    /// When it has to end, for example.
    pub setting: RunSetting,
}

/// What workloads know of the run that they are in.
#[derive(Clone, Copy, Debug, Default)]
pub struct RunSetting {
    /// Nodes.
    pub nodes: u64,
    /// When no new work may be made any more.
    pub load_end: Duration,
    /// The most that two clocks may differ by.
    pub clock_slack: Duration,
    /// Bytes of a segment of the log.
    pub segment_bytes: u64,
    /// Segments of the log that may be in use.
    pub live_segments: usize,
    /// Whether queues, topics and streams get a KMS key.
    pub kms_keys: bool,
}

impl WorkloadContext {
    /// Whether new work may still be made.
    pub(crate) fn is_loading(&self) -> bool {
        now() < self.setting.load_end
    }

    /// Adds the service's key to the input that creates a queue or topic, if the run has keys.
    pub(super) fn with_key(&self, service: &str, mut input: Value) -> Value {
        if self.setting.kms_keys {
            input["Attributes"]["KmsMasterKeyId"] = format!("alias/aws/{service}").into();
        }
        input
    }

    /// A pause of up to so long, which ends with the load.
    pub(crate) async fn pause(&self, rng: &mut Rng, ms_max: u64) {
        let left = self.setting.load_end.saturating_sub(now()).as_millis() as u64;
        pause(rng, ms_max.min(left + 1)).await;
    }

    /// Says what it is doing, for a run that hangs.
    pub fn phase(&self, description: &str) {
        self.client.phase(format!("{} {description}", self.name));
    }
}

/// A pause of up to so long.
pub(crate) async fn pause(rng: &mut Rng, ms_max: u64) {
    tokio::time::sleep(Duration::from_millis(rng.range(1..ms_max + 1))).await;
}
