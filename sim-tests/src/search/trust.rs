//! Tests the checkers: seeds must find each planted bug, and must find nothing without it.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use raft::planted::{BUGS, PlantedBug};

use super::pool;
use crate::scenario::{ReducedScenario, Scenario};

/// Every bug is found by one of the first so many seeds; most by one of the first twenty.
const SEEDS: u64 = 200;
/// Not demanded of seeds. The first for MoveUnclosed was 47 one day and 188 on another; a story of
/// the catalog shows what it breaks. The first for AttemptOvertaken was 246: a reply has to come
/// too late while one partition of several is slow. For the two of the log, no seeds have been
/// played yet; the tests in `raft/tests/wal_crash` show at which call of the disk each breaks.
const RARE: &[PlantedBug] = &[
    PlantedBug::MoveUnclosed,
    PlantedBug::AttemptOvertaken,
    PlantedBug::HintAhead,
    PlantedBug::CacheTrusted,
    PlantedBug::EpochIgnored,
];

/// Runs are cut to so many seconds of load: in the same time, many short ones find more than few
/// long ones.
const LOAD_S: u64 = 15;

/// What only clients can see, and only those of one workload, which all clients have then: with a
/// mix of all workloads it takes some hundred seeds.
fn workload(bug: PlantedBug) -> Option<&'static str> {
    match bug {
        PlantedBug::StaleRead | PlantedBug::EpochIgnored => Some("own_writes"),
        PlantedBug::GroupReused => Some("short_lived"),
        PlantedBug::ArrivalForgotten => Some("dead_letters"),
        PlantedBug::AttemptForgotten | PlantedBug::AttemptOvertaken => Some("attempts"),
        PlantedBug::VersionUnchecked => Some("leases"),
        PlantedBug::EventUnsettled => Some("uploads"),
        PlantedBug::FlushForgotten => Some("delivery"),
        PlantedBug::AlarmUnannounced | PlantedBug::StepRepeated | PlantedBug::GaugePartial => {
            Some("alarms")
        }
        PlantedBug::FailedDeleted | PlantedBug::PositionAhead | PlantedBug::ChildFirst => {
            Some("functions")
        }
        PlantedBug::RedriveRepeated => Some("redrives"),
        PlantedBug::ProducerForgotten => Some("producers"),
        PlantedBug::LeaseCutShort => Some("applications"),
        PlantedBug::FragmentStoredTwice | PlantedBug::PersistedEarly => Some("cameras"),
        PlantedBug::RepairMisplaced => Some("cameras"),
        PlantedBug::TieredUnwritten | PlantedBug::LiveObjectDeleted => Some("year"),
        PlantedBug::NoiseUnheard => Some("tenants"),
        PlantedBug::MoveUnclosed => Some("move_tasks"),
        PlantedBug::GrowthUnnoticed => Some("partitions"),
        PlantedBug::GroupScattered => Some("dead_letters"),
        PlantedBug::WakeUnheard => Some("parked"),
        PlantedBug::LateForgotten
        | PlantedBug::PublishForgotten
        | PlantedBug::AbsenceAsDeletion => Some("fan_out"),
        PlantedBug::EndUnnoticed | PlantedBug::SubscribedTooEarly | PlantedBug::FilterKept => {
            Some("changing_subscriptions")
        }
        PlantedBug::DuplicatePublished | PlantedBug::PublishedScattered => Some("fifo_topic"),
        PlantedBug::RecordsPutAgain
        | PlantedBug::ParentUnasked
        | PlantedBug::ChildAsOld
        | PlantedBug::SealedSkipped
        | PlantedBug::ReadAgain
        | PlantedBug::RecordUnsent => Some("stream"),
        _ => None,
    }
}

/// The scenario of a seed, with a bug planted and with settings under which that bug can show.
pub fn scenario(bug: PlantedBug, seed: u64) -> Scenario {
    // Encryption changes the sizes of records, and with them the seed that finds a bug.
    let scenario = Scenario { encryption: false, planted: Some(bug), ..Scenario::draw(seed) };
    let mut scenario = match workload(bug) {
        Some(workload) => scenario.with_workload(workload),
        None => scenario,
    };
    if bug == PlantedBug::NumbersReused {
        scenario = scenario.with_recovery();
    }
    if matches!(bug, PlantedBug::RepairMisplaced | PlantedBug::AbsenceAsDeletion) {
        // Frequent checkpoints put payloads into files.
        scenario.checkpoint_bytes = 4 << 10;
    }
    if bug == PlantedBug::GrowthUnnoticed {
        // Only queues that grow can show it, and the more often the better.
        (scenario.partitions, scenario.partitions_max) = (1, 8);
    }
    if bug == PlantedBug::AttemptOvertaken {
        // With one partition, there is none that could give other messages.
        scenario.fifo_partitions = 3;
    }
    if bug == PlantedBug::GaugePartial {
        // A fault must silence one open partition at a tick, and a short load has few ticks.
        (scenario.fifo_partitions, scenario.park_after) = (3, scenario.load_end);
        scenario.clients.truncate(2);
        return scenario;
    }
    let scenario =
        scenario.reduce(&ReducedScenario { load_s: Some(LOAD_S), ..ReducedScenario::default() });
    if matches!(bug, PlantedBug::LostEntryDropped | PlantedBug::AbsenceAsDeletion) {
        return scenario.with_damage_if(true);
    }
    scenario
}

/// Searches for `only`, or for all bugs that are not rare. Prints the first seed and the rule that
/// find each. Returns whether all were found, and those seeds break no rule without their bug.
pub fn search(only: Option<PlantedBug>, jobs: usize) -> anyhow::Result<bool> {
    let mut missing = BUGS.to_vec();
    missing.retain(|bug| only.map_or(!RARE.contains(bug), |only| only == *bug));
    // Many bugs share a scenario, so the key is its text.
    let mut without_bugs = BTreeMap::new();
    println!("| bug | rule that finds it | first seed |\n|---|---|---|");
    for seed in 0..SEEDS {
        let (bugs, mut found) = (missing.clone(), Vec::new());
        pool::play(bugs.iter().map(|bug| scenario(*bug, seed)), jobs, |place, report| {
            if let Some(violation) = report.violations.first() {
                println!("| {:?} | {} | {seed} |", bugs[place], violation.rule);
                found.push(bugs[place]);
            }
            ControlFlow::Continue(())
        })?;
        missing.retain(|bug| !found.contains(bug));
        for bug in found {
            let clean = Scenario { planted: None, ..scenario(bug, seed) };
            without_bugs.insert(toml::to_string(&clean)?, (bug, clean));
        }
    }
    let (bugs, clean): (Vec<PlantedBug>, Vec<Scenario>) = without_bugs.into_values().unzip();
    let mut false_alarms = 0;
    pool::play(clean, jobs, |place, report| {
        if let Some(violation) = report.violations.first() {
            let (seed, bug) = (report.seed, bugs[place]);
            println!("--seed {seed} --bug {bug:?} --clean also fails: {violation}");
            false_alarms += 1;
        }
        ControlFlow::Continue(())
    })?;
    println!("not found by {SEEDS} seeds: {missing:?}; false alarms: {false_alarms}");
    Ok(missing.is_empty() && false_alarms == 0)
}
