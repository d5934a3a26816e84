//! Parses and validates the filter policies of subscriptions.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::condition::Condition;
use super::error::PolicyError;
use super::json::Node;
use super::leaf::Leaf;
use super::limits;
use super::scope::Scope;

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
pub(super) type Branch = Vec<Arc<Condition>>;

/// A validated filter policy. Equivalent policies compare equal, however they are written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FilterPolicy {
    scope: Scope,
    branches: BTreeSet<Branch>,
}

impl FilterPolicy {
    /// Reads and checks a policy.
    ///
    /// # Errors
    /// The first fault that AWS would find.
    pub fn parse(text: &str, scope: Scope) -> Result<FilterPolicy, PolicyError> {
        let reader = Reader::read(text, limits::KEYS_MAX, limits::COMBINATIONS_MAX)?;
        reader.check(scope)?;
        Ok(FilterPolicy { scope, branches: reader.into_branches() })
    }

    /// A policy for bodies with one branch, of at most [`limits::KEYS_MAX`] conditions.
    pub(super) fn of_branch(branch: Branch) -> FilterPolicy {
        FilterPolicy { scope: Scope::MessageBody, branches: BTreeSet::from([branch]) }
    }

    /// The part of a message that the policy inspects.
    pub fn scope(&self) -> Scope {
        self.scope
    }

    /// The keys that a message fails, in the alternative of the policy that has the fewest.
    /// `matches` tests the message against a policy of one key.
    pub fn failed_keys(&self, matches: impl Fn(&FilterPolicy) -> bool) -> Vec<&str> {
        let mut failed: BTreeSet<&Arc<Condition>> = self.branches.iter().flatten().collect();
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
    pub(super) fn branches(&self) -> &BTreeSet<Branch> {
        &self.branches
    }
}

/// Walks a policy and collects its branches.
#[derive(Default)]
pub(super) struct Reader {
    /// Leaves are not collected beyond this many keys.
    keys_max: usize,
    branches_max: usize,
    leaves: Vec<Leaf>,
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
struct Place<'a> {
    /// The keys that lead there, joined by dots.
    path: &'a str,
    /// How many there are.
    depth: usize,
    is_in_or: bool,
}

impl Reader {
    pub(super) fn read(
        text: &str,
        keys_max: usize,
        branches_max: usize,
    ) -> Result<Reader, PolicyError> {
        limits::check_length(text)?;
        // The length bounds the tree. A budget would hide the faults that AWS names.
        let document = serde_json::from_str(text);
        let Ok(document) = document else {
            return Err(PolicyError::new("failed to parse JSON."));
        };
        let Node::Object(members) = document else {
            return Err(PolicyError::new("Filter is not an object"));
        };
        let mut reader = Reader { keys_max, branches_max, ..Reader::default() };
        reader.branches.push(Vec::new());
        reader.object(&members, Place::default())?;
        Ok(reader)
    }

    /// Adds the members of an object to all branches.
    fn object(
        &mut self,
        members: &[(String, Node<'_>)],
        place: Place<'_>,
    ) -> Result<(), PolicyError> {
        for (key, node) in members {
            if key == "$or" {
                self.or(node, place)?;
                continue;
            }
            if place.is_in_or && RESERVED.contains(&key.as_str()) {
                return Err(PolicyError::new(format!(
                    "{key} is Ruler reserved fieldName which cannot be used inside $or."
                )));
            }
            let path =
                if place.path.is_empty() { key.clone() } else { format!("{}.{key}", place.path) };
            self.path_bytes += path.len();
            limits::check_paths(self.path_bytes)?;
            let depth = place.depth + 1;
            match node {
                Node::Array(array) => self.leaf(Leaf::read(path, depth, array)?),
                Node::Object(members) => {
                    self.is_nested = true;
                    let path = &path;
                    self.object(members, Place { path, depth, ..place })?;
                }
                Node::Value(_) => {
                    let reason = format!("\"{key}\" must be an object or an array");
                    return Err(PolicyError::new(reason));
                }
            }
        }
        if members.is_empty() {
            return Err(PolicyError::new("Empty objects are not allowed"));
        }
        Ok(())
    }

    /// Continues all branches with each of the objects of an `$or`.
    fn or(&mut self, node: &Node<'_>, place: Place<'_>) -> Result<(), PolicyError> {
        let Node::Array(objects) = node else {
            let reason = "It must be an Array followed with $or.";
            return Err(PolicyError::new(reason));
        };
        let before = std::mem::take(&mut self.branches);
        let mut after = Vec::new();
        for object in objects {
            let Node::Object(members) = object else {
                let reason = "Only JSON object is allowed in array of $or relationship.";
                return Err(PolicyError::new(reason));
            };
            if !self.has_too_many_branches {
                self.branches.clone_from(&before);
            }
            let is_in_or = true;
            self.object(members, Place { is_in_or, ..place })?;
            after.append(&mut self.branches);
            self.has_too_many_branches |= after.len() > self.branches_max;
        }
        if objects.len() < 2 {
            let reason = "There must have at least 2 Objects in $or relationship.";
            return Err(PolicyError::new(reason));
        }
        if !self.has_too_many_branches {
            self.branches = after;
        }
        Ok(())
    }

    /// Adds a leaf to all branches. It replaces an earlier one of the same key.
    fn leaf(&mut self, leaf: Leaf) {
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
    fn check(&self, scope: Scope) -> Result<(), PolicyError> {
        if self.is_nested && scope == Scope::MessageAttributes {
            return Err(PolicyError::unnamed(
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
    pub(super) fn into_branches(self) -> BTreeSet<Branch> {
        let conditions = self.leaves.into_iter().map(Leaf::into_alternatives);
        let conditions = conditions.collect::<Vec<_>>();
        let expand = |branch: Vec<usize>| expand(branch.iter().map(|&leaf| &conditions[leaf]));
        self.branches.into_iter().flat_map(expand).collect()
    }
}

/// Expands a branch into one branch for each choice of alternatives. The result is bounded by the
/// branch's combinations.
fn expand<'a>(leaves: impl Iterator<Item = &'a Vec<Arc<Condition>>>) -> Vec<Branch> {
    let mut branches = vec![Branch::new()];
    for alternatives in leaves {
        let with_each = |branch: Branch| {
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
