//! The plan of a run, generated from its seed: node and client counts, workloads and the fault
//! schedule. A [`ReducedScenario`] removes parts without changing the rest. A [`RegressionCase`]
//! saves a whole scenario in a file, so that it survives changes to the generator.

use std::time::Duration;

use raft::planted::PlantedBug;
use serde::{Deserialize, Serialize};

use crate::faults::FAULTS;
use crate::rng::Rng;
use crate::services::{WORKLOADS, YEAR};

mod case;
mod draw;
mod parts;
mod reduced;
mod text;

pub use case::RegressionCase;
pub use reduced::ReducedScenario;

/// The fault numbered so happens then.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScheduledFault {
    /// Its place in the schedule, for `--only`.
    pub number: usize,
    /// Its place in [`FAULTS`].
    #[serde(with = "text::fault")]
    pub fault: usize,
    /// When it begins.
    #[serde(rename = "at_ms", with = "text::ms")]
    pub at: Duration,
    /// When it ends, if it has an end.
    #[serde(rename = "until_ms", with = "text::ms")]
    pub until: Duration,
    /// What it draws from.
    #[serde(with = "text::rng")]
    pub rng: Rng,
}

/// A host of clients.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ScenarioClient {
    /// Its number, which it is named after and draws from.
    pub number: usize,
    /// Its place in [`WORKLOADS`].
    #[serde(with = "text::workload")]
    pub workload: usize,
}

/// One run.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Scenario {
    /// What everything else was drawn from.
    pub seed: u64,
    /// Nodes.
    pub nodes: u64,
    /// When clients begin.
    #[serde(rename = "begin_ms", with = "text::ms")]
    pub begin: Duration,
    /// When faults have ended and clients stop making new work.
    #[serde(rename = "load_end_ms", with = "text::ms")]
    pub load_end: Duration,
    /// When everything must have come to its end.
    #[serde(rename = "deadline_ms", with = "text::ms")]
    pub deadline: Duration,
    /// The one node whose data faults may destroy.
    pub victim: u64,
    /// How long a message between two hosts takes at most.
    #[serde(rename = "latency_max_ms", with = "text::ms")]
    pub latency_max: Duration,
    /// How long the hosts run, one after the other, between two deliveries of messages. Long ones
    /// cost less, short ones interleave the hosts more finely.
    #[serde(rename = "tick_ms", with = "text::ms", default = "one_ms")]
    pub tick: Duration,
    /// Checkpoints are written after so much log.
    pub checkpoint_bytes: u64,
    /// Partitions of standard queues.
    #[serde(default = "one")]
    pub partitions: u32,
    /// How many they may grow to.
    #[serde(default = "one")]
    pub partitions_max: u32,
    /// Partitions of FIFO queues of high throughput.
    #[serde(default = "one")]
    pub fifo_partitions: u32,
    /// After how long groups are parked that nobody uses.
    #[serde(rename = "park_after_ms", with = "text::ms", default = "half_a_minute")]
    pub park_after: Duration,
    /// Bytes of a segment of the log.
    pub segment_bytes: u64,
    /// Some of what was not synced survives a loss of power all the same.
    pub unsynced_may_survive: bool,
    /// Whether nodes have a master key.
    #[serde(default)]
    pub encryption: bool,
    /// Whether queues, topics and streams have a KMS key.
    #[serde(default)]
    pub kms_keys: bool,
    /// The deliberate bug that the nodes have.
    #[serde(default, with = "text::bug", skip_serializing_if = "Option::is_none")]
    pub planted: Option<PlantedBug>,
    /// Hosts of clients, each of which runs one workload.
    pub clients: Vec<ScenarioClient>,
    /// In their order.
    pub schedule: Vec<ScheduledFault>,
}

/// What scenarios that were written before there were partitions have.
fn one() -> u32 {
    1
}

/// What scenarios that were written before groups were parked have.
fn half_a_minute() -> Duration {
    Duration::from_secs(30)
}

/// What scenarios that were written before ticks were drawn have.
fn one_ms() -> Duration {
    Duration::from_millis(1)
}

/// After the last fault: elections, retries, visibility timeouts, and the way through what has
/// piled up.
const DRAIN: Duration = Duration::from_secs(240);

/// The faults that [`Scenario::with_recovery`] keeps.
const DURING_RECOVERIES: &[&str] = &[
    "kill",
    "power",
    "partition",
    "one_way",
    "isolate",
    "hide",
    "delay",
    "loss",
    "disk_slow",
    "hand_over",
];

impl Scenario {
    /// The same cluster with this fault alone, once, from `at` on. The load ends two seconds after
    /// it.
    ///
    /// # Panics
    /// If there is no fault of that name.
    #[must_use]
    pub fn with_only(
        mut self,
        fault: &str,
        at: Duration,
        duration: Duration,
        rng: Rng,
    ) -> Scenario {
        let place = FAULTS.iter().position(|known| known.name == fault);
        let fault = place.unwrap_or_else(|| panic!("no such fault: {fault}"));
        let until = at + duration;
        self.schedule = vec![ScheduledFault { number: 0, fault, at, until, rng }];
        self.load_end = until + Duration::from_secs(2);
        self
    }

    /// The same with all clients at one workload.
    ///
    /// # Panics
    /// If there is none of that name.
    pub fn with_workload(mut self, name: &str) -> Scenario {
        let workload = WORKLOADS.iter().position(|workload| workload.name == name);
        let workload = workload.expect("the workload is in the table");
        self.clients.iter_mut().for_each(|client| client.workload = workload);
        if name == YEAR.name {
            self.fit_to_year();
        }
        self.deadline = self.end();
        self
    }

    /// The same cluster with one client, which recovers a topic that has subscribers. Only faults
    /// that destroy no data stay, because the survivor's copy is the only one for a while.
    #[must_use]
    pub fn with_recovery(mut self) -> Scenario {
        self.clients.truncate(1);
        self.schedule
            .retain(|occurrence| DURING_RECOVERIES.contains(&FAULTS[occurrence.fault].name));
        self.with_workload("recovery")
    }

    /// The same with both layers of encryption at rest, if `is_forced`.
    #[must_use]
    pub fn with_encryption_if(mut self, is_forced: bool) -> Scenario {
        self.encryption |= is_forced;
        self.kms_keys |= is_forced;
        self
    }

    /// By when the slowest of the workloads has to be at its end.
    fn end(&self) -> Duration {
        let clients = self.clients.iter();
        let more = clients.map(|client| WORKLOADS[client.workload].end_phase);
        self.load_end + DRAIN + more.max().unwrap_or_default()
    }
}
