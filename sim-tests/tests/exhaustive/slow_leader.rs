//! A leader whose messages take longer than its lease is followed by another one within about the
//! time of an election, although its followers hear it all the time.

use std::collections::BTreeMap;
use std::time::Duration;

use sim_tests::rng::Rng;
use sim_tests::run::RunOutcome;
use sim_tests::scenario::Scenario;

use crate::{in_own_process, play};

/// The lease, as long again without an answer, the way to the successor (up to 0.9 s), an election,
/// and the client's own retries, the first of which may take that way, too. A leader that is not
/// followed by another one takes all of [`DURATION`].
const LIMIT: Duration = Duration::from_millis(4_500);
const DURATION: Duration = Duration::from_secs(8);

#[test]
fn a_leader_that_is_far_away_is_followed_by_another() {
    in_own_process(|| {
        for seed in 1..=3 {
            let scenario = slow_leader_scenario(seed);
            let begin = scenario.schedule[0].at;
            let outcome = play(scenario);
            let waits = waits(&outcome, begin);
            assert!(!waits.is_empty(), "seed {seed}: nothing was sent");
            for (queue, longest) in waits {
                assert!(longest <= LIMIT, "seed {seed}: {queue} took nothing for {longest:?}");
            }
        }
    });
}

/// A run of one workload in which nothing else happens.
fn slow_leader_scenario(seed: u64) -> Scenario {
    let scenario = Scenario::draw(seed);
    let at = scenario.begin + Duration::from_secs(6);
    let mut scenario = scenario.with_only("slow_leader", at, DURATION, Rng::new(seed));
    scenario.nodes = 3;
    scenario.victim = 1;
    scenario.with_workload("standard")
}

/// The longest time without a successful send to each queue, while the leader is far away.
fn waits(outcome: &RunOutcome, begin: Duration) -> BTreeMap<&str, Duration> {
    let mut sends: BTreeMap<&str, Vec<Duration>> = BTreeMap::new();
    for call in &outcome.history.0 {
        if call.operation.starts_with("SendMessage") {
            let queue = sends.entry(&call.resource.label).or_default();
            let is_within = call.ended > begin && call.ended < begin + DURATION;
            let done = call.outcome.done().filter(|_| is_within);
            queue.extend(done.map(|_| call.ended));
        }
    }
    let longest = |mut at: Vec<Duration>| {
        at.extend([begin, begin + DURATION]);
        at.sort_unstable();
        let waits = at.windows(2).map(|two| two[1].saturating_sub(two[0]));
        waits.max().unwrap_or_default()
    };
    sends.into_iter().map(|(queue, at)| (queue, longest(at))).collect()
}
