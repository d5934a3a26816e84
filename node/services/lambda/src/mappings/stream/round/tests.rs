use super::*;

const SETTLED: BatchAttempt = BatchAttempt::Settled { state: None };

fn rules() -> RoundSettings {
    RoundSettings { batch_size: 4, lanes: 1, ..RoundSettings::default() }
}

/// A round that was offered a record for each letter of `keys`, one a second.
fn filled(rules: RoundSettings, start: MappingPosition, keys: &str) -> ShardRound {
    let (mut round, first) = (ShardRound::new(rules, start.clone()), start.next);
    for (index, key) in (first..).zip(keys.chars()) {
        round.offer(RoundEntry { index, arrived_ms: index * 1_000 }, &key.to_string(), Some(10));
    }
    round
}

fn next(round: &ShardRound) -> Vec<Vec<u64>> {
    let indexes = |batch: &RoundBatch| batch.entries.iter().map(|entry| entry.index).collect();
    round.batches().map(|(_, batch)| indexes(batch)).collect()
}

fn failed(succeeded: usize, state: Option<String>) -> BatchAttempt {
    BatchAttempt::Failed { failure: BatchFailure { succeeded, ..BatchFailure::default() }, state }
}

#[test]
fn a_key_keeps_its_lane_and_the_slowest_lane_keeps_the_position() {
    let mut round =
        filled(RoundSettings { lanes: 2, ..rules() }, MappingPosition::default(), "abaacaab");
    assert_eq!(next(&round), [vec![0, 2, 3, 5], vec![1, 4]]);
    round.apply(0, SETTLED);
    round.apply(1, failed(1, None));
    assert_eq!(round.position().unwrap().next, 4);
    round.apply(1, SETTLED);
    assert_eq!(round.position().unwrap().next, 6);
}

#[test]
fn old_and_trimmed_records_are_given_up_without_the_others() {
    let limited = RoundSettings { age_ms_max: Some(60_000), ..rules() };
    for (rules, first_kept) in [(limited, 0), (rules(), 2)] {
        let mut round = filled(rules, MappingPosition::default(), "aaaa");
        round.expire(61_500, |entry| entry.index >= first_kept);
        assert_eq!(next(&round), [[0, 1]]);
        assert_eq!(round.lanes[0][0].condition, Some(DiscardCondition::RecordAgeExceeded));
        round.apply(0, BatchAttempt::Deferred);
        assert_eq!(round.position().unwrap().next, 0, "the destination lacks it");
        round.apply(0, SETTLED);
        assert_eq!((next(&round), round.lanes[0][0].condition), (vec![vec![2, 3]], None));
    }
}

#[test]
fn a_closed_shard_is_finished_only_after_its_last_window() {
    let rules = RoundSettings { tumbling_ms: 10_000, ..rules() };
    let mut position = MappingPosition::default();
    for (keys, expected) in [("aa", vec![0, 1]), ("", vec![])] {
        let mut round = filled(rules, position, keys);
        assert!(round.start(RoundExtent::End, 2_000));
        assert_eq!(next(&round), [expected]);
        round.apply(0, SETTLED);
        position = round.position().unwrap();
        assert!(!position.is_finished);
    }
    let late = filled(rules, position.clone(), "a");
    assert_eq!(late.end.window.unwrap().start_ms, 10_000);
    let mut round = filled(rules, position, "");
    assert!(round.start(RoundExtent::End, 2_000) && round.end.is_finished);
}

#[test]
fn too_much_state_ends_the_window_before_the_failed_records_return() {
    let rules = RoundSettings { tumbling_ms: 10_000, ..rules() };
    let mut round = filled(rules, MappingPosition::default(), "aaa");
    round.apply(0, failed(1, Some("1".repeat(STATE_BYTES_MAX + 1))));
    assert!(round.is_settled() && round.position().is_none());
    let mut round = filled(rules, round.end, "aa");
    assert!(round.start(RoundExtent::Middle, 3_000));
    round.apply(0, SETTLED);
    assert_eq!(round.position(), Some(MappingPosition { next: 1, ..MappingPosition::default() }));
}
