//! Sets of payload numbers. A long backlog is mostly one range.

use std::collections::BTreeMap;

/// The exclusive end of each range, by its start. Ranges do not touch.
#[derive(Default)]
pub(super) struct NumberRanges(BTreeMap<u64, u64>);

impl NumberRanges {
    /// Adds the ranges of `bounds`: start, end, start, and so on.
    pub(super) fn add(&mut self, bounds: &[u64]) {
        for &[mut start, mut end] in bounds.as_chunks().0 {
            while let Some((&from, &to)) = self.0.range(..=end).next_back()
                && to >= start
            {
                self.0.remove(&from);
                (start, end) = (start.min(from), end.max(to));
            }
            self.0.insert(start, end);
        }
    }

    pub(super) fn insert(&mut self, number: u64) {
        self.add(&[number, number.saturating_add(1)]);
    }

    pub(super) fn remove(&mut self, number: u64) {
        if let Some((start, end)) = self.range_containing(number) {
            self.0.remove(&start);
            let parts = [(start, number), (number + 1, end)];
            self.0.extend(parts.into_iter().filter(|(start, end)| start < end));
        }
    }

    pub(super) fn contains(&self, number: u64) -> bool {
        self.range_containing(number).is_some()
    }

    pub(super) fn bounds(&self) -> Vec<u64> {
        self.0.iter().flat_map(|(start, end)| [*start, *end]).collect()
    }

    /// The bounds of its intersection with `bounds`.
    pub(super) fn within(&self, bounds: &[u64]) -> Vec<u64> {
        let mut common = Vec::new();
        for &[start, end] in bounds.as_chunks().0 {
            let first = self.range_containing(start).map_or(start, |(first, _)| first);
            for (from, to) in self.0.range(first..).take_while(|(from, _)| **from < end) {
                common.extend([start.max(*from), end.min(*to)]);
            }
        }
        common
    }

    fn range_containing(&self, number: u64) -> Option<(u64, u64)> {
        let (start, end) = self.0.range(..=number).next_back()?;
        (number < *end).then_some((*start, *end))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_merge_split_and_intersect() {
        let mut numbers = NumberRanges::default();
        numbers.add(&[1, 4, 5, 9, 20, 21]);
        numbers.insert(4);
        numbers.insert(2);
        assert_eq!(numbers.bounds(), [1, 9, 20, 21]);
        [1, 6, 15, 20].into_iter().for_each(|number| numbers.remove(number));
        assert_eq!(numbers.bounds(), [2, 6, 7, 9]);
        assert_eq!(numbers.within(&[0, 2, 3, 8, 9, 30]), [3, 6, 7, 8]);
        assert!(numbers.contains(5) && !numbers.contains(6));
    }
}
