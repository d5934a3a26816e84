//! A message on which the state machine panics, on every replica, again after each restart: the
//! queue is lost to its clients until an operator retries, and everybody else notices nothing but
//! the other faults.

use raft::planted::PlantedBug;
use sim_tests::scenario::{ReducedScenario, Scenario};
use sim_tests::services::WORKLOADS;

use crate::{in_own_process, play};

#[test]
fn one_poisoned_queue_leaves_all_others_alone() {
    in_own_process(|| {
        for seed in [1, 2] {
            let outcome = play(
                poisoned(seed)
                    .reduce(&ReducedScenario { load_s: Some(15), ..ReducedScenario::default() }),
            );
            let quarantines =
                outcome.timeline.iter().filter(|line| line.description.contains("gives up"));
            assert_eq!(quarantines.count(), 0, "seed {seed}: a node has ended");
            let done = outcome.history.0.iter().filter(|call| call.outcome.done().is_some());
            assert!(done.count() > 100, "seed {seed}: nothing was done");
        }
    });
}

/// A run with its usual faults, but for those that end nodes on purpose, in which the first client
/// poisons its queue.
fn poisoned(seed: u64) -> Scenario {
    let place = |name: &str| WORKLOADS.iter().position(|workload| workload.name == name).unwrap();
    let mut scenario = Scenario::draw(seed).with_workload("standard");
    scenario.planted = Some(PlantedBug::PoisonPanics);
    scenario.clients[0].workload = place("poison");
    let quiet = ["kill", "partition", "delay", "hand_over", "rolling", "isolate_leader"];
    let is_quiet = |fault: usize| quiet.contains(&sim_tests::faults::FAULTS[fault].name);
    scenario.schedule.retain(|occurrence| is_quiet(occurrence.fault));
    scenario
}
