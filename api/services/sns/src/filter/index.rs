//! Many policies compiled together.
//!
//! Each condition, and each test of a key, is stored once however many policies use it. Matching
//! first finds the conditions that a message's values meet. A branch is examined further only if
//! all its value conditions are met.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::arrays::{self, MatchLocation};
use super::condition::{FilterCondition, KeyRequirement, ValueTest};
use super::fields::{FilterFields, FilterKeyId, FilterKeys};
use super::policy::FilterBranch;
use super::subject::TestedValue;
use super::value::FilterValue;

type ConditionId = usize;
type BranchId = usize;
/// The number of a policy, in the order in which they were added.
pub(super) type PolicyId = usize;

/// The policies of one scope.
#[derive(Clone, Debug, Default)]
pub(super) struct FilterIndex {
    keys: FilterKeys,
    /// The tests of each key.
    tests: Vec<KeyTests>,
    /// The conditions, each with its key.
    conditions: Vec<(FilterKeyId, Arc<FilterCondition>)>,
    /// The number of each condition.
    ids: BTreeMap<Arc<FilterCondition>, ConditionId>,
    /// For each condition on values, the branches that have it.
    users: Vec<Vec<BranchId>>,
    branches: Vec<Compiled>,
    /// How many conditions on values each branch has.
    wanted: Vec<u8>,
    /// The branches that have none.
    without_values: Vec<BranchId>,
}

/// The tests of a key, each with the conditions that it fulfils.
#[derive(Clone, Debug, Default)]
struct KeyTests {
    /// Tests for one exact value are looked up.
    equal: BTreeMap<FilterValue<'static>, Vec<ConditionId>>,
    /// Others are tried.
    others: BTreeMap<ValueTest, Vec<ConditionId>>,
}

/// A branch of a policy.
#[derive(Clone, Debug)]
struct Compiled {
    policy: PolicyId,
    conditions: Vec<ConditionId>,
    /// A bit mask of the value conditions. The others are absence conditions.
    on_values: u8,
}

impl FilterIndex {
    /// The keys that the policies name.
    pub(super) fn keys(&self) -> &FilterKeys {
        &self.keys
    }

    /// Adds a branch of a policy.
    pub(super) fn add(&mut self, policy: PolicyId, branch: &FilterBranch) {
        let id = self.branches.len();
        let mut compiled = Compiled { policy, conditions: Vec::new(), on_values: 0 };
        for (position, condition) in branch.iter().enumerate() {
            let condition_id = self.condition(condition);
            compiled.conditions.push(condition_id);
            if let KeyRequirement::Value(_) = condition.requirement {
                compiled.on_values |= 1 << position;
                self.users[condition_id].push(id);
            }
        }
        let wanted = compiled.on_values.count_ones() as u8;
        if wanted == 0 {
            self.without_values.push(id);
        }
        self.wanted.push(wanted);
        self.branches.push(compiled);
    }

    /// Returns a condition's id, adding the condition if it is new.
    fn condition(&mut self, condition: &Arc<FilterCondition>) -> ConditionId {
        if let Some(id) = self.ids.get(condition) {
            return *id;
        }
        let id = self.conditions.len();
        let key = self.keys.add(&condition.path);
        if key == self.tests.len() {
            self.tests.push(KeyTests::default());
        }
        match &condition.requirement {
            KeyRequirement::Value(tests) => {
                tests.iter().for_each(|test| self.tests[key].add(test, id))
            }
            // An absence condition is marked as met when it is violated.
            KeyRequirement::Absence => self.tests[key].add(&ValueTest::Anything, id),
        }
        self.ids.insert(Arc::clone(condition), id);
        self.conditions.push((key, Arc::clone(condition)));
        self.users.push(Vec::new());
        id
    }

    /// The policies that a message matches, in ascending order.
    pub(super) fn matching(&self, mut fields: FilterFields<'_>) -> Vec<PolicyId> {
        let met = self.meet(&fields);
        let must_agree = fields.has_multiple_elements();
        if must_agree {
            fields.sort();
        }
        let candidates = met.candidates.iter().chain(&self.without_values);
        let branches = candidates.map(|&branch| &self.branches[branch]);
        let matching = branches.filter(|branch| {
            if must_agree && branch.conditions.len() > 1 {
                self.agree(branch, &fields)
            } else {
                met.leaves_absent(branch)
            }
        });
        let mut policies = matching.map(|branch| branch.policy).collect::<Vec<_>>();
        policies.sort_unstable();
        policies.dedup();
        policies
    }

    /// Determines which conditions the values of a message meet.
    fn meet(&self, fields: &FilterFields<'_>) -> MatchedConditions {
        let mut met = MatchedConditions {
            conditions: vec![false; self.conditions.len()],
            missing: self.wanted.clone(),
            candidates: Vec::new(),
        };
        for field in &fields.values {
            let tests = &self.tests[field.key];
            // The type allows looking up a borrowed value in a map of owned ones.
            let equal: &BTreeMap<FilterValue<'_>, _> = &tests.equal;
            if let Some(conditions) = equal.get(&field.value) {
                met.add(conditions, &self.users);
            }
            let subject = TestedValue::new(&field.value);
            for (test, conditions) in &tests.others {
                let is_open = conditions.iter().any(|&condition| !met.conditions[condition]);
                if is_open && test.passes(&subject) {
                    met.add(conditions, &self.users);
                }
            }
        }
        met
    }

    /// Whether the conditions of a branch hold for the same elements of arrays.
    fn agree(&self, branch: &Compiled, fields: &FilterFields<'_>) -> bool {
        let locations = branch.conditions.iter().enumerate().flat_map(|(position, id)| {
            let (key, condition) = &self.conditions[*id];
            let values = fields.at(*key).iter();
            let found = values.filter(|field| condition.finds(&field.value));
            found.map(move |field| MatchLocation { condition: position, element: field.element })
        });
        arrays::agree(&fields.elements, branch.on_values, locations)
    }
}

/// The conditions that a message's values meet.
struct MatchedConditions {
    /// Whether each condition is met anywhere. An absence condition is marked as met when it is
    /// violated.
    conditions: Vec<bool>,
    /// How many conditions on values each branch still lacks.
    missing: Vec<u8>,
    /// The branches that lack none.
    candidates: Vec<BranchId>,
}

impl MatchedConditions {
    /// Whether a message has no values where a branch wants none.
    fn leaves_absent(&self, branch: &Compiled) -> bool {
        let ids = &branch.conditions;
        let is_on_absence = |position: usize| branch.on_values & (1 << position) == 0;
        !(0..ids.len()).any(|at| is_on_absence(at) && self.conditions[ids[at]])
    }

    /// Adds conditions, some of which may be there already.
    fn add(&mut self, conditions: &[ConditionId], users: &[Vec<BranchId>]) {
        for &condition in conditions {
            if std::mem::replace(&mut self.conditions[condition], true) {
                continue;
            }
            for &branch in &users[condition] {
                self.missing[branch] -= 1;
                if self.missing[branch] == 0 {
                    self.candidates.push(branch);
                }
            }
        }
    }
}

impl KeyTests {
    fn add(&mut self, test: &ValueTest, condition: ConditionId) {
        let conditions = match test {
            ValueTest::Equal(value) => self.equal.entry(value.clone()).or_default(),
            _ => self.others.entry(test.clone()).or_default(),
        };
        conditions.push(condition);
    }
}
