//! Tests the checkers: seeds must find each planted bug, and must find nothing without it.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use raft::planted::{BUGS, Bug};

use super::pool;
use crate::scenario::{Cut, Scenario};

/// Every bug is found by one of the first so many seeds; most by one of the first twenty.
const SEEDS: u64 = 200;
/// Not demanded of seeds. The first for MoveUnclosed was 47 one day and 188 on another; a story of
/// the catalog shows what it breaks. The first for AttemptOvertaken was 246: a reply has to come
/// too late while one partition of several is slow. For the two of the log, no seeds have been
/// played yet; the tests in `raft/tests/wal_crash` show at which call of the disk each breaks.
const RARE: &[Bug] = &[
    Bug::MoveUnclosed,
    Bug::AttemptOvertaken,
    Bug::HintAhead,
    Bug::CacheTrusted,
    Bug::EpochIgnored,
];

/// Runs are cut to so many seconds of load: in the same time, many short ones find more than few
/// long ones.
const LOAD_S: u64 = 15;

/// What only clients can see, and only those of one workload, which all clients have then: with a
/// mix of all workloads it takes some hundred seeds.
fn workload(bug: Bug) -> Option<&'static str> {
    match bug {
        Bug::StaleRead | Bug::EpochIgnored => Some("own_writes"),
        Bug::GroupReused => Some("short_lived"),
        Bug::ArrivalForgotten => Some("dead_letters"),
        Bug::AttemptForgotten | Bug::AttemptOvertaken => Some("attempts"),
        Bug::VersionUnchecked => Some("leases"),
        Bug::EventUnsettled => Some("uploads"),
        Bug::FlushForgotten => Some("delivery"),
        Bug::AlarmUnannounced | Bug::StepRepeated | Bug::GaugePartial => Some("alarms"),
        Bug::FailedDeleted | Bug::PositionAhead | Bug::ChildFirst => Some("functions"),
        Bug::RedriveRepeated => Some("redrives"),
        Bug::ProducerForgotten => Some("producers"),
        Bug::LeaseCutShort => Some("applications"),
        Bug::FragmentStoredTwice | Bug::PersistedEarly => Some("cameras"),
        Bug::RepairMisplaced => Some("cameras"),
        Bug::TieredUnwritten | Bug::LiveObjectDeleted => Some("year"),
        Bug::NoiseUnheard => Some("tenants"),
        Bug::MoveUnclosed => Some("move_tasks"),
        Bug::GrowthUnnoticed => Some("partitions"),
        Bug::GroupScattered => Some("dead_letters"),
        Bug::WakeUnheard => Some("parked"),
        Bug::LateForgotten | Bug::PublishForgotten | Bug::AbsenceAsDeletion => Some("fan_out"),
        Bug::EndUnnoticed | Bug::SubscribedTooEarly | Bug::FilterKept => {
            Some("changing_subscriptions")
        }
        Bug::DuplicatePublished | Bug::PublishedScattered => Some("fifo_topic"),
        Bug::RecordsPutAgain
        | Bug::ParentUnasked
        | Bug::ChildAsOld
        | Bug::SealedSkipped
        | Bug::ReadAgain
        | Bug::RecordUnsent => Some("stream"),
        _ => None,
    }
}

/// The scenario of a seed, with a bug planted and with settings under which that bug can show.
pub fn scenario(bug: Bug, seed: u64) -> Scenario {
    // Encryption changes the sizes of records, and with them the seed that finds a bug.
    let scenario = Scenario { encryption: false, planted: Some(bug), ..Scenario::draw(seed) };
    let mut scenario = match workload(bug) {
        Some(workload) => scenario.with_workload(workload),
        None => scenario,
    };
    if bug == Bug::NumbersReused {
        scenario = scenario.with_recovery();
    }
    if matches!(bug, Bug::RepairMisplaced | Bug::AbsenceAsDeletion) {
        // Frequent checkpoints put payloads into files.
        scenario.checkpoint_bytes = 4 << 10;
    }
    if bug == Bug::GrowthUnnoticed {
        // Only queues that grow can show it, and the more often the better.
        (scenario.partitions, scenario.partitions_max) = (1, 8);
    }
    if bug == Bug::AttemptOvertaken {
        // With one partition, there is none that could give other messages.
        scenario.fifo_partitions = 3;
    }
    if bug == Bug::GaugePartial {
        // A fault must silence one open partition at a tick, and a short load has few ticks.
        (scenario.fifo_partitions, scenario.park_after) = (3, scenario.load_end);
        scenario.clients.truncate(2);
        return scenario;
    }
    let scenario = scenario.cut(&Cut { load_s: Some(LOAD_S), ..Cut::default() });
    if matches!(bug, Bug::LostEntryDropped | Bug::AbsenceAsDeletion) {
        return scenario.with_damage_if(true);
    }
    scenario
}

/// Searches for `only`, or for all bugs that are not rare. Prints the first seed and the rule that
/// find each. Returns whether all were found, and those seeds break no rule without their bug.
pub fn search(only: Option<Bug>, jobs: usize) -> anyhow::Result<bool> {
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
    let (bugs, clean): (Vec<Bug>, Vec<Scenario>) = without_bugs.into_values().unzip();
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
