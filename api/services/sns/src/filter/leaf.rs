//! A key of a policy with its array of wanted values.

use std::sync::Arc;

use super::condition::{FilterCondition, KeyRequirement, ValueTest};
use super::error::FilterPolicyError;
use super::json::FilterJsonNode;
use super::operators::{self, ElementRequirement};

/// A key and the requirements in its array.
pub(super) struct FilterLeaf {
    /// The key. In a nested policy, the keys that lead to it, joined by dots.
    pub(super) path: String,
    /// The key's nesting depth: 1 for a top-level key.
    pub(super) depth: usize,
    /// How many values the array has.
    pub(super) length: usize,
    /// The tests, of which a value must pass one.
    pub(super) tests: Vec<ValueTest>,
    /// Whether the key may also be absent.
    pub(super) absence: bool,
}

impl FilterLeaf {
    /// Reads a key's array.
    pub(super) fn read(
        path: String,
        depth: usize,
        array: &[FilterJsonNode<'_>],
    ) -> Result<FilterLeaf, FilterPolicyError> {
        let mut leaf =
            FilterLeaf { path, depth, length: array.len(), tests: Vec::new(), absence: false };
        for element in array {
            match operators::read(element)? {
                ElementRequirement::Value(test) => leaf.tests.push(test),
                ElementRequirement::Absence => leaf.absence = true,
            }
        }
        if array.is_empty() {
            return Err(FilterPolicyError::new("Empty arrays are not allowed"));
        }
        Ok(leaf)
    }

    /// The alternative conditions, of which one must hold. Order and duplicates are removed, so
    /// equal leaves have equal conditions.
    pub(super) fn into_alternatives(mut self) -> Vec<Arc<FilterCondition>> {
        self.tests.sort_unstable();
        self.tests.dedup();
        let value = (!self.tests.is_empty()).then_some(KeyRequirement::Value(self.tests));
        let absence = self.absence.then_some(KeyRequirement::Absence);
        let condition = |wants| {
            let path = self.path.clone();
            Arc::new(FilterCondition { path, requirement: wants })
        };
        value.into_iter().chain(absence).map(condition).collect()
    }
}
