//! Plans how `UpdateShardCount` turns the open shards into the target number of equally wide ones.
//!
//! AWS scales only by splits and merges, and clients follow that lineage. A shard has one parent or
//! two adjacent ones, and a split parent has two children. So shards are cut at the target
//! boundaries, and the pieces of each target shard are merged. Intermediate shards take no records
//! and exist only in the lineage.

use super::hash_key::HashKey;
use super::hash_range::HashRange;

/// Boundaries that are this close count as the same. Rounding moves one by less than a key for each
/// shard before it.
const ROUNDING_KEYS_MAX: u128 = 10_000;

/// A shard to create.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewShard {
    /// Its hash keys.
    pub range: HashRange,
    /// The shard that was split, or the two that were merged, the lower one first.
    pub parents: Vec<ParentShard>,
    /// Whether it is an intermediate shard, which never takes records.
    pub is_intermediate: bool,
}

/// A parent of a new shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ParentShard {
    /// An open shard, by index.
    Old(usize),
    /// A new shard, by index. Parents come before their children.
    New(usize),
}

/// Plans the shards to create so that there are `target` equally wide ones. `open` must cover each
/// hash key once, in any order. Open shards that already fit stay open and get no children.
pub fn plan(open: &[HashRange], target: usize) -> Vec<NewShard> {
    let wanted = nearly_even(open, target);
    let mut steps = Steps::default();
    let mut indexes: Vec<usize> = (0..open.len()).collect();
    indexes.sort_by_key(|position| open[*position].first);
    for position in indexes {
        let range = open[position];
        let first = wanted.partition_point(|wanted| wanted.last < range.first);
        let touched = wanted[first..].iter().take_while(|wanted| wanted.first <= range.last);
        let parts: Vec<HashRange> = touched
            .map(|wanted| HashRange {
                first: wanted.first.max(range.first),
                last: wanted.last.min(range.last),
            })
            .collect();
        steps.split(ParentShard::Old(position), &parts);
    }
    let pieces = std::mem::take(&mut steps.pieces);
    let mut pieces = pieces.as_slice();
    for wanted in wanted {
        let (own, rest) = pieces.split_at(pieces.partition_point(|(of, _)| of.last <= wanted.last));
        pieces = rest;
        if let Some(ParentShard::New(last)) = steps.merge(own) {
            steps.new[last].is_intermediate = false;
        }
    }
    steps.new
}

/// Even ranges, snapped to nearby existing boundaries. Divisions are rounded: three even ranges end
/// a few keys from where six do. Each such difference would cost a split and a merge.
fn nearly_even(open: &[HashRange], target: usize) -> Vec<HashRange> {
    let mut ranges = HashRange::evenly(target);
    for position in 1..ranges.len() {
        let distance = |range: &&HashRange| range.first.0.abs_diff(ranges[position].first.0);
        let nearest = open.iter().min_by_key(distance);
        if let Some(nearest) = nearest.filter(|nearest| distance(nearest) <= ROUNDING_KEYS_MAX) {
            ranges[position].first = nearest.first;
            ranges[position - 1].last = HashKey(nearest.first.0 - 1);
        }
    }
    ranges
}

/// The plan so far.
#[derive(Default)]
struct Steps {
    new: Vec<NewShard>,
    /// The shards after all splits, by their hash keys.
    pieces: Vec<(HashRange, ParentShard)>,
}

impl Steps {
    fn add(&mut self, range: HashRange, parents: Vec<ParentShard>) -> ParentShard {
        self.new.push(NewShard { range, parents, is_intermediate: true });
        ParentShard::New(self.new.len() - 1)
    }

    /// Splits a shard repeatedly until it consists of these ranges.
    fn split(&mut self, shard: ParentShard, parts: &[HashRange]) {
        let (low, high) = parts.split_at(parts.len() / 2);
        if let (Some(low_range), Some(high_range)) = (covering_range(low), covering_range(high)) {
            let low_shard = self.add(low_range, vec![shard]);
            let high_shard = self.add(high_range, vec![shard]);
            self.split(low_shard, low);
            self.split(high_shard, high);
        } else if let [part] = parts {
            self.pieces.push((*part, shard));
        }
    }

    /// Merges neighbours in pairs until one is left.
    fn merge(&mut self, pieces: &[(HashRange, ParentShard)]) -> Option<ParentShard> {
        let ((first, shard), (last, _)) = (pieces.first()?, pieces.last()?);
        let (low, high) = pieces.split_at(pieces.len() / 2);
        if low.is_empty() {
            return Some(*shard);
        }
        let range = HashRange { first: first.first, last: last.last };
        let parents = vec![self.merge(low)?, self.merge(high)?];
        Some(self.add(range, parents))
    }
}

/// The range from the first to the last one.
fn covering_range(ranges: &[HashRange]) -> Option<HashRange> {
    let (first, last) = (ranges.first()?.first, ranges.last()?.last);
    Some(HashRange { first, last })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::TestRng;

    /// All hash keys in ranges of any width, in any order.
    fn any(random: &mut TestRng) -> Vec<HashRange> {
        let mut ranges = vec![HashRange::evenly(1)[0]];
        for _ in 0..random.next() % 40 {
            let position = random.next() as usize % ranges.len();
            let range = ranges[position];
            let inside = (range.last.0 - range.first.0) / 100 * u128::from(random.next() % 100);
            if let Some((low, high)) = range.split_at(HashKey(range.first.0 + inside)) {
                ranges[position] = high;
                ranges.push(low);
            }
        }
        ranges
    }

    /// The range of a parent.
    fn range(open: &[HashRange], new: &[NewShard], parent: ParentShard) -> HashRange {
        match parent {
            ParentShard::Old(position) => open[position],
            ParentShard::New(position) => new[position].range,
        }
    }

    /// Checks a plan, and gives the number of children of each parent.
    fn check(open: &[HashRange], target: usize) -> Vec<(ParentShard, usize)> {
        let new = plan(open, target);
        let mut parents = Vec::new();
        for (position, shard) in new.iter().enumerate() {
            let of_parents: Vec<HashRange> =
                shard.parents.iter().map(|parent| range(open, &new, *parent)).collect();
            match of_parents[..] {
                [split] => assert!(split.contains(shard.range.first) && split != shard.range),
                [low, high] => {
                    assert!(low.first < high.first);
                    assert_eq!(low.merge(&high), Some(shard.range));
                }
                _ => panic!("{shard:?}"),
            }
            let comes_later = |parent: &ParentShard| *parent >= ParentShard::New(position);
            assert!(!shard.parents.iter().any(comes_later), "parents come first");
            parents.extend(&shard.parents);
        }
        parents.sort_unstable();
        let (is_parent, of_new) =
            (|parent| parents.binary_search(&parent).is_ok(), new.iter().enumerate());
        for (position, shard) in of_new.clone() {
            assert_eq!(shard.is_intermediate, is_parent(ParentShard::New(position)));
        }
        let stay =
            open.iter().enumerate().filter(|(position, _)| !is_parent(ParentShard::Old(*position)));
        let taking = of_new.filter(|(_, shard)| !shard.is_intermediate);
        let mut left: Vec<HashRange> =
            stay.map(|(_, range)| *range).chain(taking.map(|(_, shard)| shard.range)).collect();
        left.sort_unstable();
        assert_eq!(left.len(), target);
        assert!(left.windows(2).all(|two| two[0].ends_before(&two[1])));
        for (range, even) in left.iter().zip(HashRange::evenly(target)) {
            assert!(range.first.0.abs_diff(even.first.0) <= ROUNDING_KEYS_MAX);
        }
        assert_eq!((left[0].first, left[target - 1].last), (HashKey::MIN, HashKey::MAX));
        let counted = parents.chunk_by(|one, other| one == other);
        counted.map(|same| (same[0], same.len())).collect()
    }

    #[test]
    fn every_plan_ends_in_even_ranges_by_splits_and_merges() {
        let mut random = TestRng(2);
        for _ in 0..500 {
            let open = any(&mut random);
            let target = 1 + random.next() as usize % 50;
            for (parent, children) in check(&open, target) {
                assert!(children <= 2, "{parent:?} has {children} children");
            }
        }
    }

    #[test]
    fn doubling_splits_and_halving_merges_each_shard_once() {
        for (from, to) in [(2, 4), (4, 2), (16, 8), (3, 6), (10, 5), (250, 500)] {
            let open = HashRange::evenly(from);
            let new = plan(&open, to);
            assert_eq!(new.len(), to);
            assert!(!new.iter().any(|shard| shard.is_intermediate));
        }
    }

    #[test]
    fn what_is_right_stays() {
        assert_eq!(plan(&HashRange::evenly(5), 5), []);
        let quarters = HashRange::evenly(4);
        let uneven = [HashRange::evenly(2)[1], quarters[0], quarters[1]];
        let new = plan(&uneven, 2);
        assert_eq!(new.len(), 1);
        assert_eq!(new[0].parents, [ParentShard::Old(1), ParentShard::Old(2)]);
    }
}
