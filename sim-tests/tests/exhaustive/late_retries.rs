//! A call whose replies are lost for four minutes, and that is made again after each minute, takes
//! effect once.

use std::time::Duration;

use sim_tests::scenario::Scenario;

use crate::{in_own_process, play};

#[test]
fn a_call_whose_replies_are_lost_for_minutes_takes_effect_once() {
    in_own_process(|| {
        let mut scenario = Scenario::draw(1);
        scenario.schedule = Vec::new();
        scenario.nodes = 3;
        scenario.victim = 1;
        scenario.clients.truncate(1);
        scenario.load_end = scenario.begin + Duration::from_secs(5);
        let scenario = scenario.with_workload("late_retries");
        let outcome = play(scenario);
        let sends = outcome.history.0.iter();
        let sends = sends.filter(|call| call.operation == "SendMessage");
        let attempts: Vec<usize> = sends.map(|call| call.attempts).collect();
        assert!(attempts.iter().any(|attempts| *attempts >= 5), "{attempts:?}");
    });
}
