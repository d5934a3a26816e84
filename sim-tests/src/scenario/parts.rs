//! The views of a scenario that the parts of a run get.

use std::sync::Arc;
use std::time::Duration;

use raft::feature_level::FeatureLevel;

use super::Scenario;
use crate::faults::FAULTS;
use crate::faults::ruin::RUIN;
use crate::faults::upgrade::{UPGRADE, old_nodes};
use crate::services::{RuleAllowance, RunSetting, WORKLOADS, YEAR};
use crate::stage::{LIVE_SEGMENTS, SimCluster};
use crate::world::{MemoryBucket, MemoryStore};

impl Scenario {
    /// What the cluster is.
    pub(crate) fn cluster(&self) -> SimCluster {
        let is_tiered = self.clients.iter().any(|c| WORKLOADS[c.workload].name == YEAR.name);
        SimCluster {
            bucket: is_tiered.then(|| Arc::new(MemoryBucket::new(self.seed))),
            seed: self.seed,
            store: Arc::new(MemoryStore::new(self.seed)),
            nodes: self.nodes,
            victim: self.victim,
            latency_max: self.latency_max,
            checkpoint_bytes: self.checkpoint_bytes,
            segment_bytes: self.segment_bytes,
            partitions: self.partitions,
            partitions_max: self.partitions_max,
            fifo_partitions: self.fifo_partitions,
            park_after: self.park_after,
            service_metrics: self.clients.iter().any(|c| WORKLOADS[c.workload].name == "alarms"),
            encryption: self.encryption,
        }
    }

    /// What its clients know.
    pub(crate) fn setting(&self) -> RunSetting {
        RunSetting {
            nodes: self.nodes,
            kms_keys: self.kms_keys,
            load_end: self.load_end,
            clock_slack: self.clock_slack(),
            segment_bytes: self.segment_bytes,
            live_segments: LIVE_SEGMENTS,
        }
    }

    /// What rules of what clients saw have to allow for.
    pub(crate) fn allowance(&self) -> RuleAllowance {
        RuleAllowance {
            clock_slack: self.clock_slack(),
            healthy_from: self.load_end,
            majority_loss: self.majority_loss(),
            unfinished: self.majority_loss().is_some(),
            grows: self.partitions_max > self.partitions,
            partitioned: self.partitions.max(self.partitions_max) > 1,
        }
    }

    /// The level that a node begins at.
    pub(crate) fn first_level(&self, node: u64) -> FeatureLevel {
        let mut schedule = self.schedule.iter();
        match schedule.find(|occurrence| FAULTS[occurrence.fault].name == UPGRADE.name) {
            Some(upgrade) if !old_nodes(self.nodes, &upgrade.rng).contains(&node) => {
                FeatureLevel::NEXT
            }
            _ => FeatureLevel::LATEST,
        }
    }

    /// Keeps one client, and the faults that a cluster survives.
    pub(super) fn fit_to_year(&mut self) {
        self.clients.truncate(1);
        self.schedule.retain(|occurrence| FAULTS[occurrence.fault].name != RUIN.name);
    }

    /// When most nodes lose their disks, if they do. The run ends with its load then, and rules of
    /// what must come in the end do not hold.
    pub fn majority_loss(&self) -> Option<Duration> {
        let mut schedule = self.schedule.iter();
        let majority_loss =
            schedule.find(|occurrence| FAULTS[occurrence.fault].name == RUIN.name)?;
        Some(majority_loss.at)
    }

    /// The most that two clocks, or one clock at two times, may differ by.
    pub fn clock_slack(&self) -> Duration {
        let faults = self.schedule.iter().map(|occurrence| FAULTS[occurrence.fault].clock_slack);
        faults.max().unwrap_or_default()
    }
}
