//! Limits on the size and complexity of a policy.

use std::collections::BTreeSet;

use super::condition::ValueTest;
use super::error::FilterPolicyError;
use super::leaf::FilterLeaf;

/// A policy has at most this many different keys. Those of all branches of `$or` count.
pub(super) const KEYS_MAX: usize = 5;
/// A policy has at most this many combinations of values.
pub(super) const COMBINATIONS_MAX: usize = 150;
/// The values that a Lambda pattern may compare, over all its branches. Without alternatives, the
/// longest pattern has half as many.
pub(super) const PATTERN_VALUES_MAX: usize = 4_096;
const BYTES_MAX: usize = 262_144;
/// The paths of all keys together. Each key repeats the keys above it, which may be long.
const PATH_BYTES_MAX: usize = 8 * BYTES_MAX;
const WILDCARDS_PER_PATTERN_MAX: usize = 3;
const WILDCARD_POINTS_MAX: usize = 100;

/// Checks the length of a policy's text.
pub(super) fn check_length(text: &str) -> Result<(), FilterPolicyError> {
    if text.len() <= BYTES_MAX {
        return Ok(());
    }
    let reason = format!("must be at most {BYTES_MAX} bytes long in UTF-8 encoding");
    Err(FilterPolicyError::new(reason))
}

/// Checks the total length of a policy's paths.
pub(super) fn check_paths(bytes: usize) -> Result<(), FilterPolicyError> {
    if bytes <= PATH_BYTES_MAX {
        return Ok(());
    }
    Err(FilterPolicyError::new("Filter policy is too complex"))
}

/// Checks how many keys a policy has.
pub(super) fn check_keys(keys: &BTreeSet<String>) -> Result<(), FilterPolicyError> {
    if keys.len() <= KEYS_MAX {
        return Ok(());
    }
    let reason = format!("Filter policy can not have more than {KEYS_MAX} keys");
    Err(FilterPolicyError::new(reason))
}

/// Checks the combinations of a policy: the sum over its branches of their [`combinations`].
pub(super) fn check_combinations(sum: usize) -> Result<(), FilterPolicyError> {
    if sum <= COMBINATIONS_MAX {
        return Ok(());
    }
    Err(FilterPolicyError::new("Filter policy is too complex"))
}

/// How many combinations a branch has: the product of the lengths of its arrays, each multiplied by
/// the depth of its key.
pub(super) fn combinations<'a>(branch: impl Iterator<Item = &'a FilterLeaf>) -> usize {
    let factors = branch.map(|leaf| leaf.length * leaf.depth);
    factors.fold(1, usize::saturating_mul)
}

/// How many values a key's tests compare.
pub(super) fn values(tests: &[ValueTest]) -> usize {
    tests.iter().map(|test| if let ValueTest::Not(inner) = test { inner.len() } else { 1 }).sum()
}

/// Checks the wildcards of a policy.
///
/// A key with wildcards costs the points of its values, times the number of its values. A single
/// wildcard is one point, and each of several in a pattern is three. Any other `anything-but` is
/// one point.
pub(super) fn check_wildcards(leaves: &[FilterLeaf]) -> Result<(), FilterPolicyError> {
    let mut total = 0;
    for leaf in leaves {
        let patterns = || leaf.tests.iter().flat_map(wildcards);
        if patterns().any(|count| count > WILDCARDS_PER_PATTERN_MAX) {
            return Err(FilterPolicyError::unnamed(
                "Wildcard complexity too high: pattern exceeds maximum allowed wildcards",
            ));
        }
        if patterns().next().is_some() {
            total += leaf.tests.iter().map(points).sum::<usize>() * leaf.length;
        }
    }
    if total > WILDCARD_POINTS_MAX {
        return Err(FilterPolicyError::unnamed("Wildcard complexity too high"));
    }
    Ok(())
}

/// How many wildcards each pattern of a test has.
fn wildcards(test: &ValueTest) -> Vec<usize> {
    match test {
        ValueTest::Wildcard(pattern) => vec![pattern.wildcards()],
        ValueTest::Not(tests) => tests.iter().flat_map(wildcards).collect(),
        _ => Vec::new(),
    }
}

fn points(test: &ValueTest) -> usize {
    let patterns = wildcards(test);
    if patterns.is_empty() {
        return usize::from(matches!(test, ValueTest::NoneOf(_) | ValueTest::Not(_)));
    }
    let points = |count| if count > 1 { 3 * count } else { count };
    patterns.into_iter().map(points).sum()
}
