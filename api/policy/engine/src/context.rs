//! Condition keys, and the bound on the work of one decision.

use std::borrow::Cow;
use std::cell::Cell;

/// The most steps that a decision may take. A step is about one compared byte.
const STEPS_MAX: usize = 1_000_000;
/// The steps charged for allocating or parsing a value, beside its length.
pub(crate) const VALUE_STEPS: usize = 16;

/// Condition keys with their values. Names ignore case.
#[derive(Clone, Debug, Default)]
pub struct ConditionKeys(Vec<(Cow<'static, str>, String)>);

impl ConditionKeys {
    /// The value of a key that AWS has and Millrace cannot compute. A condition on it fails in an
    /// `Allow` and holds in a `Deny`. A name that ends with `/` stands for all keys below it.
    pub const UNKNOWN: &'static str = "\0";

    /// Adds a value to a key, which keeps its earlier values.
    pub fn add(&mut self, name: impl Into<Cow<'static, str>>, value: impl Into<String>) {
        let name = name.into();
        let name = if name.is_ascii() { name } else { name.to_lowercase().into() };
        self.0.push((name, value.into()));
    }

    /// Like [`ConditionKeys::add`], for chains of calls.
    #[must_use]
    pub fn with(
        mut self,
        name: impl Into<Cow<'static, str>>,
        value: impl Into<String>,
    ) -> ConditionKeys {
        self.add(name, value);
        self
    }

    /// The values of a key. An absent key has none.
    pub fn get(&self, name: &str) -> Vec<String> {
        let lowered = (!name.is_ascii()).then(|| name.to_lowercase());
        let name = lowered.as_deref().unwrap_or(name);
        let found = self.0.iter().filter(|(key, value)| {
            let is_family = value == ConditionKeys::UNKNOWN && key.ends_with('/');
            let compared = if is_family { name.get(..key.len()) } else { Some(name) };
            compared.is_some_and(|name| key.eq_ignore_ascii_case(name))
        });
        found.map(|(_, value)| value.clone()).collect()
    }

    /// Replaces the keys that `other` has, and keeps the rest.
    pub fn override_with(&mut self, other: ConditionKeys) {
        self.0.retain(|(name, _)| other.get(name).is_empty());
        self.0.extend(other.0);
    }
}

/// A condition key that a policy refers to.
#[derive(Debug)]
pub(crate) struct KeyName {
    pub(crate) written: String,
    pub(crate) lower_case: String,
}

impl KeyName {
    pub(crate) fn new(name: &str) -> KeyName {
        KeyName { written: name.to_owned(), lower_case: name.to_lowercase() }
    }
}

/// The state of one decision. Once it is exhausted, matches are meaningless and the request is
/// denied.
pub(crate) struct EvaluationContext<'a> {
    lookup: &'a dyn Fn(&KeyName) -> Vec<String>,
    steps: Cell<usize>,
}

impl<'a> EvaluationContext<'a> {
    pub(crate) fn new(lookup: &'a dyn Fn(&KeyName) -> Vec<String>) -> EvaluationContext<'a> {
        EvaluationContext { lookup, steps: Cell::new(0) }
    }

    pub(crate) fn values(&self, key: &KeyName) -> Vec<String> {
        if !self.charge_steps(4 * VALUE_STEPS) {
            return Vec::new();
        }
        let values = (self.lookup)(key);
        self.charge_steps(values.iter().map(|value| VALUE_STEPS + value.len()).sum());
        values
    }

    /// Counts work, and returns whether it may be done.
    pub(crate) fn charge_steps(&self, steps: usize) -> bool {
        self.steps.set(self.steps().saturating_add(steps));
        !self.is_exhausted()
    }

    pub(crate) fn steps(&self) -> usize {
        self.steps.get()
    }

    pub(crate) fn is_exhausted(&self) -> bool {
        self.steps() > STEPS_MAX
    }
}
