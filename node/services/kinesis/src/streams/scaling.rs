//! Pure functions that decide which shards of on-demand streams to split or merge.

use std::time::Duration;

use api_kinesis::ON_DEMAND_SHARDS;
use api_kinesis::scaling::{NewShard, ParentShard};
use node_streams::{SHARD_BYTES_PER_SECOND, SHARD_RECORDS_PER_SECOND, range_of};
use raft::command::catalog::{ShardPhase, ShardRecord, StreamRecord};
use raft::command::shard::ShardLoad;
use raft::types::Millis;

use super::{open_count, reshard};

/// A shard is split above this share of a provisioned shard's capacity.
pub(crate) const SPLIT_ABOVE: f64 = 0.5;
/// Adjacent shards are merged below this combined share. Their child stays well below the split
/// threshold.
const MERGE_BELOW: f64 = 0.25;
/// Maximum open shards of an on-demand stream.
const OPEN_MAX: usize = 200;

/// The load over a period, as a share of a provisioned shard's capacity.
pub(crate) fn share(load: ShardLoad, within: Duration) -> f64 {
    let seconds = within.as_secs_f64().max(1.0);
    let records = load.records as f64 / f64::from(SHARD_RECORDS_PER_SECOND);
    let bytes = load.bytes as f64 / SHARD_BYTES_PER_SECOND as f64;
    records.max(bytes) / seconds
}

fn open(stream: &StreamRecord) -> impl Iterator<Item = &ShardRecord> {
    let shards = stream.shards.iter();
    shards.filter(|shard| shard.phase() == ShardPhase::Open)
}

/// Splits a shard in the middle if its `share` calls for it, and returns the new stream record.
pub(crate) fn split(
    before: &StreamRecord,
    shard: &ShardRecord,
    share: f64,
    now: Millis,
) -> Option<StreamRecord> {
    if share <= SPLIT_ABOVE || open_count(before) >= OPEN_MAX {
        return None;
    }
    let (low, high) = range_of(shard).halves()?;
    let child =
        |range| NewShard { range, parents: vec![ParentShard::Old(0)], is_intermediate: false };
    let plan = [child(low), child(high)];
    Some(reshard(before, &[shard.number], &plan, now))
}

/// The open shard with the next hash key range, if `share` is low enough for a merge.
pub(crate) fn partner<'a>(
    stream: &'a StreamRecord,
    shard: &ShardRecord,
    share: f64,
) -> Option<&'a ShardRecord> {
    let may_be_fewer = open(stream).count() > ON_DEMAND_SHARDS as usize;
    if share >= MERGE_BELOW || !may_be_fewer {
        return None;
    }
    let own = range_of(shard);
    open(stream).find(|other| own.ends_before(&range_of(other)))
}

/// Merges two adjacent shards if their combined `share` calls for it, and returns the new stream
/// record.
pub(crate) fn merge(
    before: &StreamRecord,
    (low, high): (&ShardRecord, &ShardRecord),
    share: f64,
    now: Millis,
) -> Option<StreamRecord> {
    if share >= MERGE_BELOW {
        return None;
    }
    let child = NewShard {
        range: range_of(low).merge(&range_of(high))?,
        parents: vec![ParentShard::Old(0), ParentShard::Old(1)],
        is_intermediate: false,
    };
    Some(reshard(before, &[low.number, high.number], &[child], now))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::streams::first_shards;

    const NOW: Millis = Millis(1_000_000);

    fn phases(stream: &StreamRecord) -> Vec<ShardPhase> {
        stream.shards.iter().map(ShardRecord::phase).collect()
    }

    #[test]
    fn the_share_is_that_of_what_is_scarcer() {
        let load = |records, bytes| ShardLoad { records, bytes };
        let minute = Duration::from_secs(60);
        assert_eq!(share(load(30_000, 0), minute), 0.5);
        assert_eq!(share(load(30_000, 60 << 20), minute), 1.0);
        assert_eq!(share(load(0, 0), minute), 0.0);
    }

    #[test]
    fn a_busy_shard_is_split_in_the_middle() {
        let stream = first_shards(4, NOW);
        let shard = &stream.shards[1];
        assert!(split(&stream, shard, 0.5, NOW).is_none());
        let after = split(&stream, shard, 0.51, NOW).unwrap();
        use ShardPhase::{Awaited, Closing, Open};
        assert_eq!(phases(&after), [Open, Closing, Open, Open, Awaited, Awaited]);
        let [low, high] = [4, 5].map(|place| range_of(&after.shards[place]));
        assert_eq!(low.merge(&high), Some(range_of(shard)));
        let width = |range: &api_kinesis::HashRange| range.last.0 - range.first.0;
        assert_eq!(width(&low), width(&high));
        let many = first_shards(OPEN_MAX, NOW);
        assert!(split(&many, &many.shards[0], 1.0, NOW).is_none());
    }

    #[test]
    fn quiet_neighbours_are_merged_while_there_are_more_than_at_first() {
        let four = first_shards(4, NOW);
        assert!(partner(&four, &four.shards[0], 0.0).is_none());
        let five = first_shards(5, NOW);
        let (low, last) = (&five.shards[1], &five.shards[4]);
        assert!(partner(&five, low, MERGE_BELOW).is_none());
        assert!(partner(&five, last, 0.0).is_none(), "nobody has keys behind it");
        let high = partner(&five, low, 0.1).unwrap();
        assert_eq!(high.number, 2);
        assert!(merge(&five, (low, high), MERGE_BELOW, NOW).is_none());
        let after = merge(&five, (low, high), 0.2, NOW).unwrap();
        use ShardPhase::{Awaited, Closing, Open};
        assert_eq!(phases(&after), [Open, Closing, Closing, Open, Open, Awaited]);
        assert_eq!(after.shards[5].parents, [1, 2]);
    }
}
