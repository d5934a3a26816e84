//! The rules that depend on minutes or hours. Client tests show each verdict on real nodes.

use super::*;

const NOW_MS: u64 = 100 * HOUR_MS;

/// The codes for a queue with an old backlog and busy consumers, after a change.
fn codes(change: impl FnOnce(&mut QueueFacts)) -> Vec<String> {
    let mut facts = QueueFacts {
        now_ms: NOW_MS,
        counts: backlog(0, HOUR_MS),
        watched_ms: HOUR_MS,
        received_ago_ms: Some(0),
        deleted_ago_ms: Some(0),
        ..QueueFacts::default()
    };
    change(&mut facts);
    verdicts(&facts).into_iter().map(|verdict| verdict.code).collect()
}

fn backlog(in_flight: u64, age_ms: u64) -> Option<ReportedCounts> {
    Some(ReportedCounts { visible: 9, in_flight, delayed: 0, oldest_ms: Some(NOW_MS - age_ms) })
}

#[test]
fn a_lock_holds_its_group_only_if_it_is_old_long_or_repeated() {
    for (age_ms, left_ms, receive_count, deleted_ago_ms, code) in [
        (0, 30_000, 1, None, "Healthy"),
        (0, 12 * HOUR_MS, 1, None, "GroupHeld"),
        (1_000, 12 * HOUR_MS, 1, Some(0), "Healthy"),
        (5_000, 12 * HOUR_MS, 1, Some(0), "GroupHeld"),
        (59_000, HOUR_MS, 2, Some(0), "Healthy"),
        (60_000, 30_000, 1, Some(0), "GroupHeld"),
        (0, 30_000, 3, Some(0), "GroupHeld"),
        (HOUR_MS, 0, 3, None, "Healthy"),
    ] {
        let (received_ms, until_ms) = (NOW_MS - age_ms, NOW_MS + left_ms);
        let lock = ReportedLock { receive_count, received_ms, until_ms, ..ReportedLock::default() };
        let found = codes(|f| (f.locks, f.deleted_ago_ms) = (vec![lock], deleted_ago_ms));
        assert_eq!(found, [code], "{age_ms} ms old, {left_ms} ms left");
    }
}

#[test]
fn a_missing_consumer_needs_evidence() {
    let quiet = |change: fn(&mut QueueFacts)| {
        codes(|facts| {
            facts.received_ago_ms = Some(2 * MINUTE_MS);
            change(facts);
        })
    };
    assert_eq!(quiet(|_| ()), ["NoConsumer"]);
    assert_eq!(quiet(|f| f.watched_ms = 59_000), ["Healthy"]);
    assert_eq!(quiet(|f| f.waiting_receives = 1), ["Healthy"]);
    assert_eq!(quiet(|f| f.counts = backlog(1, HOUR_MS)), ["Healthy"]);
    assert_eq!(quiet(|f| f.counts = backlog(0, 1_000)), ["Healthy"]);
    assert_eq!(quiet(|f| f.counts = None), ["Unknown"]);
}

#[test]
fn a_redelivery_counts_while_it_is_recent_and_nothing_is_deleted() {
    for (ago_ms, deleted_ago_ms, oldest_ms, code) in [
        (5_000, HOUR_MS, HOUR_MS, "ReceivesWithoutDeletes"),
        (5_000, 9_000, HOUR_MS, "Healthy"),
        (5_000, HOUR_MS, 1_000, "Healthy"),
        (90_000, HOUR_MS, HOUR_MS, "Healthy"),
    ] {
        let found = codes(|facts| {
            facts.redelivered_ago_ms = Some(ago_ms);
            facts.deleted_ago_ms = Some(deleted_ago_ms);
            facts.counts = backlog(0, oldest_ms);
        });
        assert_eq!(found, [code]);
    }
}

#[test]
fn a_full_node_comes_first_only_if_it_stops_sends() {
    let full = |is_throttled| {
        codes(|facts| {
            facts.full_nodes.insert(NodeId(2));
            (facts.is_at_in_flight_limit, facts.is_throttled) = (true, is_throttled);
        })
    };
    assert_eq!(full(true), ["NodeFull", "InFlightLimit"]);
    assert_eq!(full(false), ["InFlightLimit", "NodeFull"]);
}
