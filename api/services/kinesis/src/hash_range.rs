//! Ranges of hash keys.

use serde::Serialize;

use super::hash_key::HashKey;

/// The hash keys of a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct HashRange {
    /// The smallest key.
    #[serde(rename = "StartingHashKey")]
    pub first: HashKey,
    /// The largest key.
    #[serde(rename = "EndingHashKey")]
    pub last: HashKey,
}

impl HashRange {
    /// Divides all hash keys into equally wide ranges, as AWS does. The last range also gets the
    /// remainder.
    pub fn evenly(ranges: usize) -> Vec<HashRange> {
        let count = ranges as u128;
        // The number of all hash keys has one bit more than fits.
        let Some(width) = u128::MAX.checked_div(count).map(|width| {
            let divides = u128::MAX % count == count - 1;
            width.wrapping_add(u128::from(divides))
        }) else {
            return Vec::new();
        };
        let first = |range: u128| HashKey(range.wrapping_mul(width));
        let last = |range: u128| {
            if range + 1 == count { HashKey::MAX } else { HashKey(first(range + 1).0 - 1) }
        };
        (0..count).map(|range| HashRange { first: first(range), last: last(range) }).collect()
    }

    /// Whether a hash key is in it.
    pub fn contains(&self, key: HashKey) -> bool {
        (self.first..=self.last).contains(&key)
    }

    /// Whether one of the two begins where the other one ends.
    pub(crate) fn is_adjacent_to(&self, other: &HashRange) -> bool {
        self.ends_before(other) || other.ends_before(self)
    }

    /// Whether another range starts right after this one.
    pub fn ends_before(&self, other: &HashRange) -> bool {
        self.last.0.checked_add(1) == Some(other.first.0)
    }

    /// The two ranges of a split, of which the second one begins with `new_starting`. None if AWS
    /// rejects that: the key must be greater than one plus the first key, and less than the last.
    pub fn split_at(&self, new_starting: HashKey) -> Option<(HashRange, HashRange)> {
        let is_behind = self.first.0.checked_add(1) < Some(new_starting.0);
        (is_behind && new_starting < self.last).then(|| self.cut(new_starting))
    }

    /// Its two halves. None if it has only one key.
    pub fn halves(&self) -> Option<(HashRange, HashRange)> {
        let width = self.last.0.checked_sub(self.first.0)?;
        (width > 0).then(|| self.cut(HashKey(self.first.0 + width / 2 + 1)))
    }

    /// Cuts the range in two. `second` starts the second part and must be greater than the first
    /// key.
    pub(super) fn cut(&self, second: HashKey) -> (HashRange, HashRange) {
        let last = HashKey(second.0 - 1);
        let (first, second) = (HashRange { last, ..*self }, HashRange { first: second, ..*self });
        (first, second)
    }

    /// The range of both, if they are next to each other.
    pub fn merge(&self, other: &HashRange) -> Option<HashRange> {
        self.is_adjacent_to(other).then(|| HashRange {
            first: self.first.min(other.first),
            last: self.last.max(other.last),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn range(first: u128, last: u128) -> HashRange {
        let (first, last) = (HashKey(first), HashKey(last));
        HashRange { first, last }
    }

    /// AWS documents those of three shards.
    #[test]
    fn hash_keys_are_divided_as_aws_does() {
        let third = 113_427_455_640_312_821_154_458_202_477_256_070_485;
        let thirds =
            [range(0, third - 1), range(third, 2 * third - 1), range(2 * third, u128::MAX)];
        assert_eq!(HashRange::evenly(3), thirds);
        assert_eq!(HashRange::evenly(0), []);
        assert_eq!(HashRange::evenly(1), [range(0, u128::MAX)]);
        assert_eq!(HashRange::evenly(2), [range(0, (1 << 127) - 1), range(1 << 127, u128::MAX)]);
        for count in [4, 5, 7, 10, 256, 1000] {
            let ranges = HashRange::evenly(count);
            assert_eq!(ranges.len(), count);
            assert_eq!((ranges[0].first, ranges[count - 1].last), (HashKey::MIN, HashKey::MAX));
            assert!(ranges.is_sorted_by(HashRange::ends_before));
        }
    }

    #[test]
    fn a_split_leaves_two_keys_on_each_side() {
        let parent = range(10, 20);
        let split = |key| parent.split_at(HashKey(key));
        assert_eq!(split(12), Some((range(10, 11), range(12, 20))));
        assert_eq!(split(19), Some((range(10, 18), range(19, 20))));
        for key in [0, 10, 11, 20, 21] {
            assert_eq!(split(key), None, "{key}");
        }
        assert_eq!(range(u128::MAX, u128::MAX).split_at(HashKey::MAX), None);
    }

    #[test]
    fn neighbours_can_be_merged_in_either_order() {
        let (low, high) = (range(0, 9), range(10, u128::MAX));
        assert_eq!(low.merge(&high), Some(range(0, u128::MAX)));
        assert_eq!(high.merge(&low), Some(range(0, u128::MAX)));
        assert_eq!(low.merge(&low), None);
        assert_eq!(low.merge(&range(11, 20)), None);
        assert!(low.contains(HashKey(9)) && !low.contains(HashKey(10)));
    }
}
