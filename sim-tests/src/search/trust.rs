//! Tests the checkers by counting the seeds needed to find a planted bug.
//!
//! To get a reproducible seed, give each run its own process, as the `trust` binary does. Some
//! process state still leaks between runs, even across threads. A seed that ran after others may
//! therefore not reproduce its result.

use std::thread;

use raft::planted::{Bug, plant};

use crate::run::{self, Outcome};
use crate::scenario::{Cut, Scenario};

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
        Bug::LateForgotten | Bug::PublishForgotten => Some("fan_out"),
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

/// Plays a seed as it is played for a bug, with that bug planted or without, on a thread of its
/// own.
pub fn play(bug: Option<Bug>, is_planted: bool, seed: u64) -> Outcome {
    let played = thread::spawn(move || {
        let cut = Cut { load_s: Some(LOAD_S), ..Cut::default() };
        plant(bug.filter(|_| is_planted));
        // Encryption changes the sizes of records, and with them the seed that finds a bug.
        let scenario = Scenario { encryption: false, ..Scenario::draw(seed) };
        let mut scenario = match bug.and_then(workload) {
            Some(workload) => scenario.with_workload(workload),
            None => scenario,
        };
        if bug == Some(Bug::NumbersReused) {
            scenario = scenario.with_recovery();
        }
        if bug == Some(Bug::RepairMisplaced) {
            // Frequent checkpoints put payloads into files.
            scenario.checkpoint_bytes = 4 << 10;
        }
        if bug == Some(Bug::GrowthUnnoticed) {
            // Only queues that grow can show it, and the more often the better.
            (scenario.partitions, scenario.partitions_max) = (1, 8);
        }
        if bug == Some(Bug::AttemptOvertaken) {
            // With one partition, there is none that could give other messages.
            scenario.fifo_partitions = 3;
        }
        if bug == Some(Bug::GaugePartial) {
            // A fault must silence one open partition at a tick, and a short load has few ticks.
            (scenario.fifo_partitions, scenario.park_after) = (3, scenario.load_end);
            scenario.clients.truncate(2);
            return run::run(scenario);
        }
        run::run(scenario.cut(&cut))
    });
    match played.join() {
        Ok(outcome) => outcome,
        Err(panic) => std::panic::resume_unwind(panic),
    }
}
