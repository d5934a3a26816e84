//! Workloads that no seed draws, under the faults of the simulation.

use sim_tests::scenario::{ReducedScenario, Scenario};

use crate::{in_own_process, play};

#[test]
fn users_have_the_access_keys_that_were_acknowledged() {
    in_own_process(|| {
        let lists = successes("access_keys", 1..4, "ListAccessKeys");
        assert!(lists > 5, "only {lists} users' keys were compared");
    });
}

#[test]
fn uploads_have_their_events() {
    in_own_process(|| {
        let uploads = successes("uploads", 1..3, "PutObject");
        assert!(uploads > 20, "only {uploads} objects were uploaded");
    });
}

#[test]
fn each_record_of_a_delivery_stream_is_in_one_object() {
    in_own_process(|| {
        let short = ReducedScenario { load_s: Some(8), ..ReducedScenario::default() };
        let objects = successes_within(&short, "delivery", 1..3, "GetObject");
        assert!(objects > 4, "only {objects} objects were read");
    });
}

#[test]
fn functions_process_everything_in_order() {
    in_own_process(|| {
        let short = ReducedScenario { load_s: Some(8), ..ReducedScenario::default() };
        let reports = successes_within(&short, "functions", 1..2, "ReportInvocation");
        assert!(reports > 40, "only {reports} invocations ended");
    });
}

#[test]
fn idempotent_producers_store_each_record_once() {
    in_own_process(|| {
        let short = ReducedScenario { load_s: Some(8), ..ReducedScenario::default() };
        let calls = successes_within(&short, "producers", 1..3, "PutRecords");
        assert!(calls > 20, "only {calls} calls succeeded");
    });
}

#[test]
fn applications_have_one_runner_and_their_operations_end() {
    in_own_process(|| {
        let short = ReducedScenario { load_s: Some(8), ..ReducedScenario::default() };
        let updates = successes_within(&short, "applications", 1..2, "UpdateApplication");
        assert!(updates > 0, "no application was updated");
    });
}

#[test]
fn selected_messages_move_once() {
    in_own_process(|| {
        let short = ReducedScenario { load_s: Some(8), ..ReducedScenario::default() };
        let redrives = successes_within(&short, "redrives", 1..3, "RedriveMessages");
        assert!(redrives > 10, "only {redrives} redrives succeeded");
    });
}

#[test]
fn persisted_fragments_are_read_once() {
    in_own_process(|| {
        let short = ReducedScenario { load_s: Some(8), ..ReducedScenario::default() };
        let pages = successes_within(&short, "cameras", 1..2, "ListFragments");
        assert!(pages > 3, "only {pages} pages of fragments were compared");
    });
}

#[test]
fn tiered_streams_live_for_more_than_a_year() {
    in_own_process(|| {
        let short = ReducedScenario { load_s: Some(15), ..ReducedScenario::default() };
        let reads = successes_within(&short, "year", 3..4, "GetRecords");
        assert!(reads > 10, "only {reads} reads succeeded");
    });
}

/// Runs a workload, which must break no rule. Returns how often `operation` succeeded.
fn successes(workload: &str, seeds: std::ops::Range<u64>, operation: &str) -> usize {
    successes_within(&ReducedScenario::default(), workload, seeds, operation)
}

fn successes_within(
    cut: &ReducedScenario,
    workload: &str,
    seeds: std::ops::Range<u64>,
    operation: &str,
) -> usize {
    let mut successes = 0;
    for seed in seeds {
        let mut scenario = Scenario::draw(seed);
        scenario.clients.truncate(2);
        let scenario = scenario.with_workload(workload).reduce(cut);
        let outcome = play(scenario);
        let calls = outcome.history.0.iter();
        let wanted = calls.filter(|call| call.operation == operation);
        successes += wanted.filter(|call| call.outcome.done().is_some()).count();
    }
    successes
}
