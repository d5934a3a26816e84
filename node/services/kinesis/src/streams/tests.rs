use api_kinesis::scaling;
use raft::command::catalog::EndShard;

use super::*;

const DAY: Millis = Millis(24 * 60 * 60 * 1000);

fn numbers(stream: &StreamRecord, phase: ShardPhase) -> Vec<u32> {
    let of_phase = stream.shards.iter().filter(|shard| shard.phase() == phase);
    of_phase.map(|shard| shard.number).collect()
}

/// As the catalog does: each shard that may have records has a group.
fn placed(mut stream: StreamRecord) -> StreamRecord {
    for shard in &mut stream.shards {
        if shard.group == 0 && shard.phase() != ShardPhase::Closed {
            shard.group = u64::from(shard.number) + 100;
        }
    }
    stream
}

fn open_for_clients(stream: &StreamRecord) -> Vec<u32> {
    let open = stream.shards.iter().filter(|shard| is_open(stream, shard));
    open.map(|shard| shard.number).collect()
}

fn scaled(before: &StreamRecord, target: usize, now: Millis) -> StreamRecord {
    let open = numbers(before, ShardPhase::Open);
    let range = |number: &u32| {
        let shard = &before.shards[*number as usize];
        node_streams::range_of(shard)
    };
    let ranges: Vec<HashRange> = open.iter().map(range).collect();
    placed(reshard(before, &open, &scaling::plan(&ranges, target), now))
}

fn is_open(stream: &StreamRecord, shard: &ShardRecord) -> bool {
    ShardLineage::of(stream).is_open(shard)
}

fn close(before: &StreamRecord, group: u64, records: u64, now: Millis) -> StreamRecord {
    let end = EndShard { group, records, ..EndShard::default() };
    let mut stream = before.clone();
    stream.end_shard(&end, now);
    stream
}

#[test]
fn a_child_opens_once_all_its_parents_are_closed() {
    let first = placed(first_shards(2, Millis(1_000)));
    let merged = scaled(&first, 1, Millis(1_500));
    assert!(is_resharding(&merged));
    assert_eq!(numbers(&merged, ShardPhase::Closing), [0, 1]);
    assert_eq!(numbers(&merged, ShardPhase::Awaited), [2]);
    let half = close(&merged, 100, 7, Millis(2_000));
    assert_eq!(numbers(&half, ShardPhase::Awaited), [2]);
    assert_eq!(open_for_clients(&half), [0, 1]);
    let whole = close(&half, 101, 0, Millis(2_001));
    assert_eq!(numbers(&whole, ShardPhase::Open), [2]);
    assert_eq!(open_for_clients(&whole), [2]);
    assert!(!is_resharding(&whole));
    assert_eq!((whole.shards[0].records, whole.shards[0].closed_ms), (7, 2_001));
    // To say it again changes nothing.
    assert_eq!(close(&whole, 100, 9, Millis(5_000)), whole);
}

#[test]
fn shards_that_stand_between_others_do_not_open_their_children() {
    let first = placed(first_shards(3, Millis(1_000)));
    let scaled = scaled(&first, 2, Millis(1_000));
    let passing = numbers(&scaled, ShardPhase::Closed);
    assert!(!passing.is_empty());
    let awaited = numbers(&scaled, ShardPhase::Awaited);
    let closing = numbers(&scaled, ShardPhase::Closing);
    let mut stream = scaled;
    for number in closing {
        assert!(numbers(&stream, ShardPhase::Open).len() < awaited.len());
        stream = close(&stream, u64::from(number) + 100, 1, Millis(2_000));
    }
    assert_eq!(numbers(&stream, ShardPhase::Open), awaited);
}

#[test]
fn children_are_born_after_their_parents() {
    let mut stream = placed(first_shards(1, Millis(9_000)));
    for target in [2, 4, 2, 1] {
        stream = scaled(&stream, target, Millis(9_000));
        for number in numbers(&stream, ShardPhase::Closing) {
            stream = close(&stream, u64::from(number) + 100, 1, Millis(9_000));
        }
    }
    for shard in &stream.shards {
        for parent in &shard.parents {
            let parent = &stream.shards[*parent as usize];
            assert!(parent.created_seconds < shard.created_seconds, "{shard:?}");
        }
    }
}

#[test]
fn closed_shards_go_with_their_last_records() {
    let first = placed(first_shards(1, Millis(1_000)));
    let split = scaled(&first, 2, Millis(1_000));
    let closed = close(&split, 100, 5, Millis(4_000));
    let left = |now| without_expired(&closed, DAY, now).shards.len();
    assert_eq!(left(Millis(3_999).after(DAY)), 3);
    assert_eq!(left(Millis(4_000).after(DAY)), 2);
}

fn assert_each_key_once<'a>(shards: impl Iterator<Item = &'a ShardRecord>, ms: u64) {
    let mut ranges: Vec<HashRange> = shards.map(node_streams::range_of).collect();
    ranges.sort_by_key(|range| range.first.0);
    let are_adjacent = ranges.windows(2).all(|two| two[0].ends_before(&two[1]));
    assert!(are_adjacent, "at {ms}");
    assert_eq!((ranges[0].first.0, ranges.last().unwrap().last.0), (0, u128::MAX));
}

#[test]
fn each_hash_key_has_one_shard_at_any_time() {
    let (mut stream, mut now) = (placed(first_shards(8, Millis(0))), 0);
    for target in [4, 7, 5] {
        stream = scaled(&stream, target, Millis(now));
        for number in numbers(&stream, ShardPhase::Closing) {
            now += 2;
            stream = close(&stream, u64::from(number) + 100, 1, Millis(now));
            assert_each_key_once(stream.shards.iter().filter(|shard| is_open(&stream, shard)), now);
        }
    }
    for ms in 0..=now {
        // Also at the trim horizon, when older shards have left.
        for stream in [&stream, &without_expired(&stream, DAY, Millis(ms).after(DAY))] {
            let openings = openings(stream);
            let open = stream.shards.iter().filter(|shard| {
                let opening = openings[&shard.number];
                (opening.opened_ms..opening.closed_ms.unwrap_or(u64::MAX)).contains(&ms)
            });
            assert_each_key_once(open, ms);
        }
    }
}

#[test]
fn no_shard_expires_while_its_children_wait() {
    let scaled = scaled(&placed(first_shards(2, Millis(0))), 3, Millis(0));
    let half = close(&scaled, 100, 1, Millis(1));
    let left = without_expired(&half, DAY, Millis(2).after(DAY));
    let kept: Vec<u32> = left.shards.iter().map(|shard| shard.number).collect();
    assert_eq!(kept, [1, 2, 3, 4, 5, 6]);
}
