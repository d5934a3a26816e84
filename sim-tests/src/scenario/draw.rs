//! Generates a scenario from a seed. Each part draws from its own named generator, so adding a part
//! does not change the others.

use std::ops::Range;
use std::time::Duration;

use super::{ReducedScenario, Scenario, ScenarioClient, ScheduledFault};
use crate::faults::bit_rot::BIT_ROT;
use crate::faults::damage::{ABSENCE, LATENT_DAMAGE};
use crate::faults::ruin::RUIN;
use crate::faults::wipe::WIPE;
use crate::faults::{FAULTS, SimFault};
use crate::rng::Rng;
use crate::services::{WORKLOADS, Workload};

/// A cluster needs some time to be born.
const STARTUP: Duration = Duration::from_secs(5);
const LOAD_S: Range<u64> = 15..45;
const CLIENTS: Range<u64> = 3..7;
/// In so many of a hundred runs there is an operator, too: the last workload in the table.
const OPERATORS_PERCENT: u64 = 30;
/// Workloads that go on for long once the load is over, with next to nothing to do: they wait for a
/// retention, a window, or a name that is free again.
const LONG: Duration = Duration::from_secs(100);
/// So many of a hundred runs may have them. The others take half the time.
const LONG_PERCENT: u64 = 30;
/// One of this many seeds damages the files of all nodes.
const DAMAGE_EVERY: u64 = 5;
/// One of this many seeds has a large cluster.
const LARGE_EVERY: u64 = 7;
/// The load of a large cluster, which bounds its cost.
const LARGE_LOAD_S: u64 = 20;
/// These faults could take the good copy that such a run leaves.
const DATA_LOSS_FAULTS: &[&str] =
    &["bit_rot", "lost_checkpoint", "page_cache", "rot", "ruin", "wipe"];

impl Scenario {
    /// The scenario of a seed.
    pub fn draw(seed: u64) -> Scenario {
        let root = Rng::new(seed);
        let mut rng = root.child("scenario");
        let nodes = if rng.percent(75) { 3 } else { 5 };
        let load = Duration::from_secs(rng.range(LOAD_S));
        let load_end = STARTUP + load;
        let end_phase_max =
            if root.child("long").percent(LONG_PERCENT) { Duration::MAX } else { LONG };
        let mut clients: Vec<ScenarioClient> = (0..rng.range(CLIENTS))
            .map(|number| ScenarioClient {
                number: number as usize,
                workload: any_workload(&mut rng, end_phase_max),
            })
            .collect();
        if root.child("operator").percent(OPERATORS_PERCENT) {
            clients.push(ScenarioClient { number: clients.len(), workload: WORKLOADS.len() - 1 });
        }
        let mut network = root.child("turmoil");
        // Its first draw is the network's own seed.
        network.next();
        let mut scenario = Scenario {
            seed,
            nodes,
            begin: STARTUP,
            load_end,
            deadline: Duration::ZERO,
            victim: rng.range(1..nodes + 1),
            latency_max: Duration::from_millis(*rng.pick(&[2, 5, 10, 40])),
            tick: Duration::from_millis(*root.child("tick").pick(&[1, 3, 5, 5])),
            checkpoint_bytes: *rng.pick(&[4 << 10, 32 << 10, 256 << 10]),
            // The largest batch of any workload fits.
            segment_bytes: *rng.pick(&[128 << 10, 256 << 10]),
            partitions: *root.child("partitions").pick(&[1, 1, 1, 3]),
            partitions_max: *root.child("partitions max").pick(&[1, 1, 2, 4, 5]),
            fifo_partitions: *root.child("fifo partitions").pick(&[1, 2, 3]),
            park_after: Duration::from_millis(
                *root.child("park after").pick(&[200, 500, 2_000, 30_000]),
            ),
            unsynced_may_survive: network.percent(50),
            encryption: seed % 4 == 3,
            kms_keys: false,
            planted: None,
            clients,
            schedule: Vec::new(),
        };
        scenario.schedule = schedule(&root.child("faults"), load_end);
        scenario.deadline = scenario.end();
        scenario
    }

    /// The same with nine or seven nodes and a short load, in every seventh seed. It is no part of
    /// [`Scenario::draw`], so planted bugs and tests keep their small clusters.
    #[must_use]
    pub fn with_large_cluster_if_due(mut self) -> Scenario {
        if self.seed % LARGE_EVERY != LARGE_EVERY - 2 {
            return self;
        }
        self.nodes = if (self.seed / LARGE_EVERY).is_multiple_of(2) { 9 } else { 7 };
        self.victim = Rng::new(self.seed).child("large victim").range(1..self.nodes + 1);
        self.reduce(&ReducedScenario { load_s: Some(LARGE_LOAD_S), ..ReducedScenario::default() })
    }

    /// The same with the faults of `faults/damage.rs`, if `is_forced` or in every fifth seed. They
    /// replace the other faults that lose data. The load must last at least 15 seconds.
    #[must_use]
    pub fn with_damage_if(mut self, is_forced: bool) -> Scenario {
        if !is_forced && self.seed % DAMAGE_EVERY != DAMAGE_EVERY - 1 {
            return self;
        }
        let first = self.schedule.iter().map(|occurrence| occurrence.number + 1).max();
        self.schedule
            .retain(|occurrence| !DATA_LOSS_FAULTS.contains(&FAULTS[occurrence.fault].name));
        let mut rng = Rng::new(self.seed).child("damage");
        let load_ms = (self.load_end - self.begin).as_millis() as u64;
        // The absent files are back before the damage comes, and the repairs get a few seconds.
        let mut earliest_ms = 3_000;
        let plan = [(&ABSENCE, load_ms / 3), (&LATENT_DAMAGE, load_ms - 4_000)];
        for (number, (kind, latest_ms)) in (first.unwrap_or(0)..).zip(plan) {
            let fault = FAULTS.iter().position(|known| known.name == kind.name);
            let at_ms = rng.range(earliest_ms..latest_ms);
            let until_ms = at_ms + rng.range(kind.duration_ms.clone());
            earliest_ms = until_ms + 1_000;
            self.schedule.push(ScheduledFault {
                number,
                fault: fault.expect("the fault is in the table"),
                at: self.begin + Duration::from_millis(at_ms),
                until: self.begin + Duration::from_millis(until_ms),
                rng: Rng::new(rng.next()),
            });
        }
        self.schedule.sort_by_key(|occurrence| (occurrence.at, occurrence.fault));
        self
    }
}

/// A workload, by weight, of those that go on for less than so long after the load.
fn any_workload(rng: &mut Rng, end_phase_max: Duration) -> usize {
    let weight =
        |workload: &&Workload| if workload.end_phase < end_phase_max { workload.weight } else { 0 };
    let mut left = rng.range(0..WORKLOADS.iter().map(weight).sum());
    let found = WORKLOADS.iter().position(|workload| {
        let it = left < weight(workload);
        left = left.saturating_sub(weight(workload));
        it
    });
    found.unwrap_or_default()
}

/// Swarm testing: a run has some kinds of faults and not the others, some often and some seldom, so
/// that no kind hides what another one would find.
fn schedule(root: &Rng, load_end: Duration) -> Vec<ScheduledFault> {
    let mut all = Vec::new();
    for (fault, kind) in FAULTS.iter().enumerate() {
        let mut rng = root.child(kind.name);
        if !rng.percent(kind.percent) {
            continue;
        }
        let mean_ms = *rng.pick(&[2_000, 5_000, 12_000]);
        let mut at = STARTUP + Duration::from_millis(rng.range(0..2 * mean_ms));
        let mut left = kind.times_max;
        while at < load_end && left > 0 {
            let until = at + Duration::from_millis(rng.range(kind.duration_ms.clone()));
            let mut own = rng.child(&format!("{}", at.as_millis()));
            all.push(ScheduledFault {
                number: 0,
                fault,
                at,
                until: until.min(load_end),
                rng: Rng::new(own.next()),
            });
            left -= 1;
            at = until + Duration::from_millis(rng.range(mean_ms / 4..2 * mean_ms));
        }
    }
    // A ruin leaves one disk. If that were wiped as well, all nodes would be empty, and right to
    // found a new cluster. If it rotted, no good copy would be left.
    let is =
        |occurrence: &ScheduledFault, fault: &SimFault| FAULTS[occurrence.fault].name == fault.name;
    if all.iter().any(|occurrence| is(occurrence, &RUIN)) {
        all.retain(|occurrence| !is(occurrence, &WIPE) && !is(occurrence, &BIT_ROT));
    }
    all.sort_by_key(|occurrence| (occurrence.at, occurrence.fault));
    for (number, occurrence) in all.iter_mut().enumerate() {
        occurrence.number = number;
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn three_of_the_first_twenty_seeds_have_large_clusters() {
        let nodes = |seed| (seed, Scenario::draw(seed).with_large_cluster_if_due().nodes);
        let large = (0..20_u64).map(nodes).filter(|(_, nodes)| *nodes > 5);
        assert_eq!(Vec::from_iter(large), [(5, 9), (12, 7), (19, 9)]);
    }
}
