//! Array consistency: conditions on members of objects in one array must hold for the same object.
//!
//! `{"a": {"x": [1], "y": [2]}}` thus matches `{"a": [{"x": 1, "y": 2}]}`, but does not match
//! `{"a": [{"x": 1}, {"y": 2}]}`.
//!
//! Trying all combinations of values would be too slow. Instead, array elements are visited from
//! the inside out, and each reports which sets of conditions it can satisfy alone. A policy has at
//! most five keys, so there are at most 32 sets, which fit into one bit mask. The work grows only
//! with the number of fields.

use std::collections::BTreeMap;

use super::fields::{ArrayElement, ElementId, ROOT};
use super::limits::KEYS_MAX;

/// The location at which a condition matches a message.
pub(super) struct MatchLocation {
    /// The position of the condition in its branch, which is sorted by keys.
    pub(super) condition: usize,
    /// The element that has a value which the condition looks for.
    pub(super) element: ElementId,
}

/// Conditions as bits.
type Set = u8;

/// Sets of conditions: bit `n` is the set `n`.
type Sets = u32;

const _: () = assert!(1 << KEYS_MAX <= Sets::BITS);

/// The conditions of a branch that a part of a message can satisfy.
///
/// A set has those conditions on values that the part fulfils, and those conditions on absence that
/// it breaks.
#[derive(Clone, Copy)]
struct Coverage {
    sets: Sets,
    /// The conditions on absence for whose keys there is a value anywhere in the part.
    present: Set,
}

/// Whether all conditions of a branch hold together.
///
/// `wanted` are the conditions on values, all others are on absence. `locations` has the values
/// that fulfil the former, and all values at the keys of the latter.
///
/// A value does not count as present if it is in another element than values that fulfil earlier
/// conditions. Later ones do not matter: event-ruler visits keys in their order.
pub(super) fn agree(
    elements: &[ArrayElement],
    wanted: Set,
    locations: impl Iterator<Item = MatchLocation>,
) -> bool {
    let mut direct = BTreeMap::from([(ROOT, 0)]);
    for place in locations {
        *direct.entry(place.element).or_default() |= 1 << place.condition;
    }
    // Arrays with visited elements, whose parents are still to come. The innermost is on top.
    let mut arrays: Vec<(ArrayElement, Coverage)> = Vec::new();
    while let Some((id, conditions)) = direct.pop_last() {
        let mut coverage = Coverage::of_values(conditions, wanted);
        while let Some((_, array)) = arrays.pop_if(|(array, _)| array.parent == id) {
            coverage = coverage.and(array.of_array(wanted));
        }
        if id == ROOT {
            return coverage.sets & (1 << wanted) != 0;
        }
        let element = elements[id];
        direct.entry(element.parent).or_default();
        match arrays.last_mut() {
            Some((array, others)) if array.array == element.array => *others = others.or(coverage),
            _ => arrays.push((element, coverage)),
        }
    }
    false
}

impl Coverage {
    /// The coverage of the values directly in an element: each of them may be used or not.
    fn of_values(conditions: Set, wanted: Set) -> Coverage {
        let present = conditions & !wanted;
        let subsets = (0..=wanted).filter(|set| set & !(conditions & wanted) == 0);
        Coverage { sets: subsets.fold(0, |sets, set| sets | 1 << (set | present)), present }
    }

    /// The coverage of two parts which may be used together.
    fn and(self, other: Coverage) -> Coverage {
        let mut sets = 0;
        for one in members(self.sets) {
            for another in members(other.sets) {
                sets |= 1 << (one | another);
            }
        }
        Coverage { sets, present: self.present | other.present }
    }

    /// The coverage of two elements of which one may be used.
    fn or(self, other: Coverage) -> Coverage {
        Coverage { sets: self.sets | other.sets, present: self.present | other.present }
    }

    /// The coverage of an array, from the combined coverage of its elements. An absence is judged
    /// by the used element alone only if an earlier condition uses it, otherwise by all elements.
    fn of_array(self, wanted: Set) -> Coverage {
        let broken = |set: Set| {
            let used = set & wanted;
            let decided = if used == 0 { 0 } else { !0 << used.trailing_zeros() };
            used | set & decided | self.present & !decided
        };
        Coverage {
            sets: members(self.sets).fold(0, |sets, set| sets | 1 << broken(set)),
            present: self.present,
        }
    }
}

/// Iterates over the sets in a bit mask.
fn members(sets: Sets) -> impl Iterator<Item = Set> {
    (0..1 << KEYS_MAX).filter(move |set| sets & (1 << set) != 0)
}
