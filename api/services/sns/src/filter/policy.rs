//! Parses and validates the filter policies of subscriptions.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::condition::FilterCondition;
use super::error::FilterPolicyError;
use super::json::FilterJsonNode;
use super::leaf::FilterLeaf;
use super::limits;
use super::scope::FilterScope;

/// The names that event-ruler reserves for operators inside `$or`.
const RESERVED: [&str; 24] = [
    "exactly",
    "equals-ignore-case",
    "prefix",
    "suffix",
    "anything-but",
    "exists",
    "wildcard",
    "numeric",
    "cidr",
    "=",
    "<",
    "<=",
    ">",
    ">=",
    "regex",
    "not-wildcard",
    "not-equals-ignore-case",
    "date-after",
    "date-on-or-after",
    "date-before",
    "date-on-or-before",
    "in-date-range",
    "ip-address-in-range",
    "ip-address-not-in-range",
];

/// Conditions that must hold together, in the order of their paths. There is one for each key.
pub(super) type FilterBranch = Vec<Arc<FilterCondition>>;

/// A validated filter policy. Equivalent policies compare equal, however they are written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FilterPolicy {
    scope: FilterScope,
    branches: BTreeSet<FilterBranch>,
}

impl FilterPolicy {
    /// Reads and checks a policy.
    ///
    /// # Errors
    /// The first fault that AWS would find.
    pub fn parse(text: &str, scope: FilterScope) -> Result<FilterPolicy, FilterPolicyError> {
        let reader = FilterPolicyReader::read(text, limits::KEYS_MAX, limits::COMBINATIONS_MAX)?;
        reader.check(scope)?;
        Ok(FilterPolicy { scope, branches: reader.into_branches() })
    }

    /// A policy for bodies with one branch, of at most [`limits::KEYS_MAX`] conditions.
    pub(super) fn of_branch(branch: FilterBranch) -> FilterPolicy {
        FilterPolicy { scope: FilterScope::MessageBody, branches: BTreeSet::from([branch]) }
    }

    /// The part of a message that the policy inspects.
    pub fn scope(&self) -> FilterScope {
        self.scope
    }

    /// The keys that a message fails, in the alternative of the policy that has the fewest.
    /// `matches` tests the message against a policy of one key.
    pub fn failed_keys(&self, matches: impl Fn(&FilterPolicy) -> bool) -> Vec<&str> {
        let mut failed: BTreeSet<&Arc<FilterCondition>> = self.branches.iter().flatten().collect();
        failed.retain(|&condition| {
            let branches = BTreeSet::from([vec![condition.clone()]]);
            !matches(&FilterPolicy { scope: self.scope, branches })
        });
        let keys = self.branches.iter().map(|branch| {
            let failed = branch.iter().filter(|condition| failed.contains(condition));
            failed.map(|condition| condition.path.as_str()).collect::<Vec<_>>()
        });
        keys.min_by_key(Vec::len).unwrap_or_default()
    }

    /// The branches, of which one must match: one if the policy has neither `$or` nor keys that may
    /// be absent or have a value.
    pub(super) fn branches(&self) -> &BTreeSet<FilterBranch> {
        &self.branches
    }
}

/// Walks a policy and collects its branches.
#[derive(Default)]
pub(super) struct FilterPolicyReader {
    /// Leaves are not collected beyond this many keys.
    keys_max: usize,
    branches_max: usize,
    leaves: Vec<FilterLeaf>,
    /// The leaves of each branch, by their place in `leaves`. None is left once there are too many.
    branches: Vec<Vec<usize>>,
    keys: BTreeSet<String>,
    /// The length of all paths so far.
    path_bytes: usize,
    is_nested: bool,
    has_too_many_branches: bool,
}

/// The position of an object in a policy.
#[derive(Clone, Copy, Default)]
struct PolicyPosition<'a> {
    /// The keys that lead there, joined by dots.
    path: &'a str,
    /// How many there are.
    depth: usize,
    is_in_or: bool,
}

impl FilterPolicyReader {
    pub(super) fn read(
        text: &str,
        keys_max: usize,
        branches_max: usize,
    ) -> Result<FilterPolicyReader, FilterPolicyError> {
        limits::check_length(text)?;
        // The length bounds the tree. A budget would hide the faults that AWS names.
        let document = serde_json::from_str(text);
        let Ok(document) = document else {
            return Err(FilterPolicyError::new("failed to parse JSON."));
        };
        let FilterJsonNode::Object(members) = document else {
            return Err(FilterPolicyError::new("Filter is not an object"));
        };
        let mut reader =
            FilterPolicyReader { keys_max, branches_max, ..FilterPolicyReader::default() };
        reader.branches.push(Vec::new());
        reader.object(&members, PolicyPosition::default())?;
        Ok(reader)
    }

    /// Adds the members of an object to all branches.
    fn object(
        &mut self,
        members: &[(String, FilterJsonNode<'_>)],
        position: PolicyPosition<'_>,
    ) -> Result<(), FilterPolicyError> {
        for (key, node) in members {
            if key == "$or" {
                self.or(node, position)?;
                continue;
            }
            if position.is_in_or && RESERVED.contains(&key.as_str()) {
                return Err(FilterPolicyError::new(format!(
                    "{key} is Ruler reserved fieldName which cannot be used inside $or."
                )));
            }
            let path = if position.path.is_empty() {
                key.clone()
            } else {
                format!("{}.{key}", position.path)
            };
            self.path_bytes += path.len();
            limits::check_paths(self.path_bytes)?;
            let depth = position.depth + 1;
            match node {
                FilterJsonNode::Array(array) => self.leaf(FilterLeaf::read(path, depth, array)?),
                FilterJsonNode::Object(members) => {
                    self.is_nested = true;
                    let path = &path;
                    self.object(members, PolicyPosition { path, depth, ..position })?;
                }
                FilterJsonNode::Value(_) => {
                    let reason = format!("\"{key}\" must be an object or an array");
                    return Err(FilterPolicyError::new(reason));
                }
            }
        }
        if members.is_empty() {
            return Err(FilterPolicyError::new("Empty objects are not allowed"));
        }
        Ok(())
    }

    /// Continues all branches with each of the objects of an `$or`.
    fn or(
        &mut self,
        node: &FilterJsonNode<'_>,
        position: PolicyPosition<'_>,
    ) -> Result<(), FilterPolicyError> {
        let FilterJsonNode::Array(objects) = node else {
            let reason = "It must be an Array followed with $or.";
            return Err(FilterPolicyError::new(reason));
        };
        let before = std::mem::take(&mut self.branches);
        let mut after = Vec::new();
        for object in objects {
            let FilterJsonNode::Object(members) = object else {
                let reason = "Only JSON object is allowed in array of $or relationship.";
                return Err(FilterPolicyError::new(reason));
            };
            if !self.has_too_many_branches {
                self.branches.clone_from(&before);
            }
            let is_in_or = true;
            self.object(members, PolicyPosition { is_in_or, ..position })?;
            after.append(&mut self.branches);
            self.has_too_many_branches |= after.len() > self.branches_max;
        }
        if objects.len() < 2 {
            let reason = "There must have at least 2 Objects in $or relationship.";
            return Err(FilterPolicyError::new(reason));
        }
        if !self.has_too_many_branches {
            self.branches = after;
        }
        Ok(())
    }

    /// Adds a leaf to all branches. It replaces an earlier one of the same key.
    fn leaf(&mut self, leaf: FilterLeaf) {
        self.keys.insert(leaf.path.clone());
        if self.keys.len() > self.keys_max {
            return;
        }
        for branch in &mut self.branches {
            branch.retain(|&earlier| self.leaves[earlier].path != leaf.path);
            branch.push(self.leaves.len());
        }
        self.leaves.push(leaf);
        if self.branches.iter().map(Vec::len).sum::<usize>() > limits::PATTERN_VALUES_MAX {
            self.branches.clear();
            self.has_too_many_branches = true;
        }
    }

    /// The values that all branches compare, once they are expanded.
    pub(super) fn values(&self) -> usize {
        if self.has_too_many_branches {
            return usize::MAX;
        }
        let of_branch = |branch: &Vec<usize>| {
            let leaves = || branch.iter().map(|&leaf| &self.leaves[leaf]);
            let values: usize = leaves().map(|leaf| limits::values(&leaf.tests).max(1)).sum();
            let optional = leaves().filter(|leaf| leaf.absence && !leaf.tests.is_empty());
            optional.fold(values, |values, _| values.saturating_mul(2))
        };
        self.branches.iter().map(of_branch).fold(0, usize::saturating_add)
    }

    /// Checks SNS's limits.
    fn check(&self, scope: FilterScope) -> Result<(), FilterPolicyError> {
        if self.is_nested && scope == FilterScope::MessageAttributes {
            return Err(FilterPolicyError::unnamed(
                "Filter policy scope MessageAttributes does not support nested filter policy",
            ));
        }
        limits::check_keys(&self.keys)?;
        let leaves = |branch: &Vec<usize>| {
            limits::combinations(branch.iter().map(|&leaf| &self.leaves[leaf]))
        };
        let combinations = if self.has_too_many_branches {
            usize::MAX
        } else {
            self.branches.iter().map(leaves).fold(0, usize::saturating_add)
        };
        limits::check_combinations(combinations)?;
        limits::check_wildcards(&self.leaves)
    }

    /// Makes the conditions. The caller must have checked a limit on their number.
    pub(super) fn into_branches(self) -> BTreeSet<FilterBranch> {
        let conditions = self.leaves.into_iter().map(FilterLeaf::into_alternatives);
        let conditions = conditions.collect::<Vec<_>>();
        let expand = |branch: Vec<usize>| expand(branch.iter().map(|&leaf| &conditions[leaf]));
        self.branches.into_iter().flat_map(expand).collect()
    }
}

/// Expands a branch into one branch for each choice of alternatives. The result is bounded by the
/// branch's combinations.
fn expand<'a>(leaves: impl Iterator<Item = &'a Vec<Arc<FilterCondition>>>) -> Vec<FilterBranch> {
    let mut branches = vec![FilterBranch::new()];
    for alternatives in leaves {
        let with_each = |branch: FilterBranch| {
            alternatives.iter().map(move |condition| {
                let mut branch = branch.clone();
                branch.push(Arc::clone(condition));
                branch
            })
        };
        branches = branches.into_iter().flat_map(with_each).collect();
    }
    for branch in &mut branches {
        branch.sort_unstable();
    }
    branches
}
