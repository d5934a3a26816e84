//! What a run is: written to its directory before it begins, so that its clients, its judge and its
//! reader know it.

use std::path::Path;

use anyhow::Context;
use serde::{Deserialize, Serialize};
use sim_tests::rng::Rng;

use crate::workloads::WorkloadChoice;

/// One run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ChaosPlan {
    /// What was drawn, was drawn from this.
    pub seed: u64,
    /// Nodes that found the cluster.
    pub nodes: u64,
    /// So long clients make new work.
    pub load_ms: u64,
    /// The last part of that time, in which nothing is done to the cluster any more.
    pub calm_ms: u64,
    /// So long everything may take to be emptied afterwards.
    pub drain_ms: u64,
    /// How long a fault on a minority may stop sends to a queue; 0 for no limit.
    #[serde(default)]
    pub pause_ms_max: u64,
    /// Where clients find the cluster: each attempt of a call goes to one of these.
    pub endpoints: Vec<String>,
    /// Queues of the steady load, by which availability is measured.
    pub steady: Vec<String>,
    /// Sends to each of them in a second.
    pub rate: u64,
    /// Further queues that are used now and then, and parked in between.
    #[serde(default)]
    pub seldom: u64,
    /// The simulation's workloads that run beside it, by name.
    pub workloads: Vec<String>,
    /// Partitions of a standard queue: to begin with.
    pub partitions: u32,
    /// How many a standard queue may grow to.
    pub partitions_max: u32,
    /// Partitions of a FIFO queue of high throughput.
    pub fifo_partitions: u32,
    /// Checkpoints are written after so much log.
    pub checkpoint_bytes: u64,
    /// By how much the nodes' clocks may differ.
    pub clock_slack_ms: u64,
    /// Versions of what was tested.
    pub versions: Vec<String>,
    /// What is done to the cluster.
    pub schedule: Vec<PlannedFault>,
}

/// A fault happens.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PlannedFault {
    /// The name of its kind.
    pub kind: String,
    /// When it begins, after the clients did. It begins later if another one is not healed by then.
    pub at_s: f64,
    /// How long it lasts.
    #[serde(default)]
    pub lasts_s: f64,
    /// The node that it hits, if that is not to be drawn.
    #[serde(default)]
    pub node: Option<u64>,
    /// Whether it begins without regard to others.
    #[serde(default)]
    pub overlaps: bool,
    /// What it draws from.
    #[serde(default)]
    pub seed: u64,
}

/// The file in a run's directory.
pub const FILE: &str = "plan.json";

impl ChaosPlan {
    /// Draws what differs from run to run, but for the schedule.
    pub fn draw_load(&mut self, workloads: &WorkloadChoice) {
        let rng = Rng::new(self.seed);
        self.workloads = workloads.names(&mut rng.child("workloads"));
        self.partitions = *rng.child("partitions").pick(&[1, 1, 1, 3]);
        self.partitions_max = *rng.child("partitions max").pick(&[1, 1, 4]);
        self.fifo_partitions = *rng.child("fifo partitions").pick(&[1, 2, 3]);
        self.checkpoint_bytes = *rng.child("checkpoints").pick(&[256 << 10, 1 << 20, 16 << 20]);
    }

    /// The plan of the run in this directory.
    ///
    /// # Errors
    /// If there is none.
    pub fn read(directory: &Path) -> anyhow::Result<ChaosPlan> {
        let path = directory.join(FILE);
        let text = std::fs::read_to_string(&path).with_context(|| path.display().to_string())?;
        serde_json::from_str(&text).with_context(|| path.display().to_string())
    }

    /// Writes it to its directory.
    ///
    /// # Errors
    /// If that is not possible.
    pub fn write(&self, directory: &Path) -> anyhow::Result<()> {
        std::fs::write(directory.join(FILE), serde_json::to_string_pretty(self)?)?;
        Ok(())
    }
}
