//! The gauges that this node reports for its resources, such as the length of a queue.
//!
//! Services report values once per *tick*, which is one round of sampling. At the end of a tick,
//! only the values that changed are passed on. So a steady gauge causes no writes.

use std::collections::{BTreeMap, BTreeSet};

use raft::command::catalog::ResourceKey;
use raft::types::Millis;

use super::ResourceMetric;

/// The value of a gauge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GaugeReading {
    /// A plain value.
    Number(u64),
    /// The seconds since this time. The value grows without being reported again.
    Age(Millis),
}

/// All gauges of one resource. A gauge that is left out has no data point.
pub type GaugeReadings = Vec<(ResourceMetric, GaugeReading)>;

/// A gauge's new value, or `None` if it has ended.
pub type GaugeUpdate = (ResourceKey, ResourceMetric, Option<GaugeReading>);

/// The gauges of all resources that this node reports.
#[derive(Default)]
pub struct Gauges {
    current: BTreeMap<ResourceKey, GaugeReadings>,
    /// The previous tick's readings, for each resource that has been reported since.
    before: BTreeMap<ResourceKey, GaugeReadings>,
    /// The resources whose readings end with this tick.
    ending: BTreeSet<ResourceKey>,
}

impl Gauges {
    /// Reports a resource for this tick only.
    pub fn set(&mut self, resource: &ResourceKey, readings: GaugeReadings) {
        self.hold(resource, readings);
        self.ending.insert(resource.clone());
    }

    /// Reports a resource for every tick, until it is reported again.
    pub fn hold(&mut self, resource: &ResourceKey, readings: GaugeReadings) {
        let before = if readings.is_empty() {
            self.current.remove(resource)
        } else {
            self.current.insert(resource.clone(), readings)
        };
        self.before.entry(resource.clone()).or_insert(before.unwrap_or_default());
    }

    /// Whether no gauge has a value.
    pub fn is_empty(&self) -> bool {
        self.current.is_empty()
    }

    /// Makes this tick report every gauge as changed, for a reader that has lost its state.
    pub async fn repeat_all(&mut self) {
        self.before.clear();
        for resource in self.current.keys() {
            self.before.insert(resource.clone(), Vec::new());
            tokio::task::consume_budget().await;
        }
    }

    /// Ends a tick, and returns the changes since the previous tick.
    pub async fn end_tick(&mut self) -> Vec<GaugeUpdate> {
        let mut changes = Vec::new();
        for (resource, before) in std::mem::take(&mut self.before) {
            let now = self.current.get(&resource).map_or(&[][..], Vec::as_slice);
            let new = now.iter().filter(|reading| !before.contains(reading));
            changes.extend(new.map(|(metric, value)| (resource.clone(), *metric, Some(*value))));
            let ended = before.iter().filter(|old| now.iter().all(|new| new.0 != old.0));
            changes.extend(ended.map(|(metric, _)| (resource.clone(), *metric, None)));
            tokio::task::consume_budget().await;
        }
        for resource in std::mem::take(&mut self.ending) {
            self.hold(&resource, Vec::new());
        }
        changes
    }
}
