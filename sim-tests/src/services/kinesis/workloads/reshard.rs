//! A client that splits shards and merges adjacent ones.

use std::time::Duration;

use serde_json::{Value, json};

use super::{SimShard, SimStream, now, pause};
use crate::rng::Rng;

/// A stream with so many open shards gets no more.
const OPEN_MAX: usize = 4;

/// Reshards until then. What is rejected, because another change is under way, is not tried again.
pub(super) async fn run(stream: SimStream, mut rng: Rng, until: Duration) -> anyhow::Result<()> {
    let pause_ms = *rng.pick(&[1_500, 4_000, 15_000]);
    loop {
        pause(&mut rng, pause_ms).await;
        if now() >= until {
            return Ok(());
        }
        let mut open = stream.shards().await?;
        open.retain(|shard| shard.is_open);
        open.sort_by_key(|shard| shard.keys);
        if let Some((operation, input)) = change(&mut rng, &open) {
            stream.call(operation, input).await;
        }
    }
}

/// A change of shards that are in the order of their hash keys.
fn change(rng: &mut Rng, open: &[SimShard]) -> Option<(&'static str, Value)> {
    if open.len() > 1 && (open.len() >= OPEN_MAX || rng.percent(50)) {
        let first = rng.below(open.len() - 1);
        let (one, other) = (&open[first], &open[first + 1]);
        let merge = json!({"ShardToMerge": one.id, "AdjacentShardToMerge": other.id});
        return Some(("MergeShards", merge));
    }
    let shard = open.get(rng.below(open.len().max(1)))?;
    let (first, last) = shard.keys;
    let key = first + (last - first) / 100 * u128::from(rng.range(20..81));
    // After many splits there may be nothing left to split.
    let split = json!({"ShardToSplit": shard.id, "NewStartingHashKey": key.to_string()});
    (key > first + 1 && key < last).then_some(("SplitShard", split))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shard(id: &str, first: u128, last: u128) -> SimShard {
        SimShard { id: id.to_owned(), keys: (first, last), is_open: true }
    }

    #[test]
    fn one_shard_is_split_and_many_are_merged() {
        let mut rng = Rng::new(1);
        assert!(change(&mut rng, &[]).is_none());
        assert!(change(&mut rng, &[shard("a", 5, 7)]).is_none());
        let (operation, input) = change(&mut rng, &[shard("a", 1_000, 2_000)]).unwrap();
        let key: u128 = input["NewStartingHashKey"].as_str().unwrap().parse().unwrap();
        assert!(operation == "SplitShard" && (1_180..=1_800).contains(&key));
        let four = ["a", "b", "c", "d"].map(|id| shard(id, 0, 1_000));
        assert_eq!(change(&mut rng, &four).unwrap().0, "MergeShards");
    }
}
