//! The filter patterns of Lambda's mappings. They have the syntax of policies, but other limits.
//!
//! A matcher compares at most five keys together. So a wider branch becomes several policies, which
//! must all match. Keys of one object stay together where they can, because it may be in an array.

use std::sync::Arc;

use super::condition::FilterCondition;
use super::error::FilterPolicyError;
use super::limits::{KEYS_MAX, PATTERN_VALUES_MAX};
use super::policy::{FilterPolicy, FilterPolicyReader};

/// EventBridge's limit on the combinations of `$or`.
const BRANCHES_MAX: usize = 1_000;

/// A validated pattern. It matches if one of its alternatives does.
pub struct EventPattern {
    /// There is at least one.
    pub alternatives: Vec<PatternAlternative>,
    /// The most comparisons that one value of an event can cause.
    pub values: usize,
}

/// One way to match a pattern.
pub struct PatternAlternative {
    /// Policies for bodies, which must all match.
    pub policies: Vec<FilterPolicy>,
    /// The keys that they name. Nested ones are joined by dots.
    pub paths: Vec<String>,
}

impl EventPattern {
    /// Reads and checks a pattern. The caller limits its length.
    ///
    /// # Errors
    /// The first fault.
    pub fn parse(text: &str) -> Result<EventPattern, FilterPolicyError> {
        let reader = FilterPolicyReader::read(text, usize::MAX, BRANCHES_MAX);
        let reader = reader.map_err(FilterPolicyError::without_parameter)?;
        let values = reader.values();
        if values > PATTERN_VALUES_MAX {
            return Err(FilterPolicyError::unnamed(&format!(
                "Its alternatives may have at most {BRANCHES_MAX} combinations, with \
                 {PATTERN_VALUES_MAX} values in all"
            )));
        }
        let alternatives = reader.into_branches().into_iter().map(|branch| PatternAlternative {
            policies: split(&branch),
            paths: branch.iter().map(|condition| condition.path.clone()).collect(),
        });
        Ok(EventPattern { alternatives: alternatives.collect(), values })
    }
}

/// Divides conditions at the first key in which their paths differ. Paths are sorted and distinct.
fn split(conditions: &[Arc<FilterCondition>]) -> Vec<FilterPolicy> {
    if conditions.len() <= KEYS_MAX {
        return vec![FilterPolicy::of_branch(conditions.to_vec())];
    }
    let (first, last) = (&conditions[0].path, &conditions[conditions.len() - 1].path);
    let shared = first.bytes().zip(last.bytes()).take_while(|(one, other)| one == other).count();
    let groups = conditions.chunk_by(|one, other| key(one, shared) == key(other, shared));
    groups.flat_map(split).collect()
}

/// The part of a path from the offset `from` to the next dot, inclusive.
fn key(condition: &FilterCondition, from: usize) -> Option<&[u8]> {
    condition.path.as_bytes()[from..].split_inclusive(|byte| *byte == b'.').next()
}
