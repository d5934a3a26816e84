use super::*;

const SETTLED: Attempt = Attempt::Settled { state: None };

fn rules() -> Rules {
    Rules { batch_size: 4, lanes: 1, ..Rules::default() }
}

/// A round that was offered a record for each letter of `keys`, one a second.
fn filled(rules: Rules, start: Position, keys: &str) -> Round {
    let (mut round, first) = (Round::new(rules, start.clone()), start.next);
    for (index, key) in (first..).zip(keys.chars()) {
        round.offer(Entry { index, arrived_ms: index * 1_000 }, &key.to_string(), Some(10));
    }
    round
}

fn next(round: &Round) -> Vec<Vec<u64>> {
    let indexes = |batch: &Batch| batch.entries.iter().map(|entry| entry.index).collect();
    round.batches().map(|(_, batch)| indexes(batch)).collect()
}

fn failed(succeeded: usize, state: Option<String>) -> Attempt {
    Attempt::Failed { failure: Failure { succeeded, ..Failure::default() }, state }
}

#[test]
fn a_key_keeps_its_lane_and_the_slowest_lane_keeps_the_position() {
    let mut round = filled(Rules { lanes: 2, ..rules() }, Position::default(), "abaacaab");
    assert_eq!(next(&round), [vec![0, 2, 3, 5], vec![1, 4]]);
    round.apply(0, SETTLED);
    round.apply(1, failed(1, None));
    assert_eq!(round.position().unwrap().next, 4);
    round.apply(1, SETTLED);
    assert_eq!(round.position().unwrap().next, 6);
}

#[test]
fn old_and_trimmed_records_are_given_up_without_the_others() {
    let limited = Rules { age_ms_max: Some(60_000), ..rules() };
    for (rules, first_kept) in [(limited, 0), (rules(), 2)] {
        let mut round = filled(rules, Position::default(), "aaaa");
        round.expire(61_500, |entry| entry.index >= first_kept);
        assert_eq!(next(&round), [[0, 1]]);
        assert_eq!(round.lanes[0][0].condition, Some(Condition::RecordAgeExceeded));
        round.apply(0, Attempt::Deferred);
        assert_eq!(round.position().unwrap().next, 0, "the destination lacks it");
        round.apply(0, SETTLED);
        assert_eq!((next(&round), round.lanes[0][0].condition), (vec![vec![2, 3]], None));
    }
}

#[test]
fn a_closed_shard_is_finished_only_after_its_last_window() {
    let rules = Rules { tumbling_ms: 10_000, ..rules() };
    let mut position = Position::default();
    for (keys, expected) in [("aa", vec![0, 1]), ("", vec![])] {
        let mut round = filled(rules, position, keys);
        assert!(round.start(Reached::End, 2_000));
        assert_eq!(next(&round), [expected]);
        round.apply(0, SETTLED);
        position = round.position().unwrap();
        assert!(!position.is_finished);
    }
    let late = filled(rules, position.clone(), "a");
    assert_eq!(late.end.window.unwrap().start_ms, 10_000);
    let mut round = filled(rules, position, "");
    assert!(round.start(Reached::End, 2_000) && round.end.is_finished);
}

#[test]
fn too_much_state_ends_the_window_before_the_failed_records_return() {
    let rules = Rules { tumbling_ms: 10_000, ..rules() };
    let mut round = filled(rules, Position::default(), "aaa");
    round.apply(0, failed(1, Some("1".repeat(STATE_BYTES_MAX + 1))));
    assert!(round.is_settled() && round.position().is_none());
    let mut round = filled(rules, round.end, "aa");
    assert!(round.start(Reached::Middle, 3_000));
    round.apply(0, SETTLED);
    assert_eq!(round.position(), Some(Position { next: 1, ..Position::default() }));
}
