//! The conditions of a policy: requirements on keys, built from tests of single values.

use std::collections::BTreeSet;

use super::operators::{IpRange, NumericRange, WildcardPattern};
use super::subject::TestedValue;
use super::value::FilterValue;

/// A policy's requirement on one key.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FilterCondition {
    /// The key. In a nested policy, the keys that lead to it, joined by dots.
    pub(super) path: String,
    /// The requirement on the key's values.
    pub(super) requirement: KeyRequirement,
}

impl FilterCondition {
    /// Whether a value at the key is one that the condition looks for: a wanted one, or any if
    /// there must be none.
    pub(super) fn finds(&self, value: &FilterValue<'_>) -> bool {
        let subject = TestedValue::new(value);
        match &self.requirement {
            KeyRequirement::Value(tests) => tests.iter().any(|test| test.passes(&subject)),
            KeyRequirement::Absence => true,
        }
    }
}

/// A requirement on the values at a key.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum KeyRequirement {
    /// A value that passes one of these tests.
    Value(Vec<ValueTest>),
    /// No value at all.
    Absence,
}

/// One test of a value. String tests fail for other types.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ValueTest {
    /// Any value at all.
    Anything,
    /// Any value but `null`.
    Exists,
    /// Exactly this value.
    Equal(FilterValue<'static>),
    /// A whole string, a prefix or a suffix.
    Text(TextPattern),
    /// A string pattern with wildcards.
    Wildcard(WildcardPattern),
    /// A number within bounds.
    Numeric(NumericRange),
    /// An IP address of a network.
    Network(IpRange),
    /// Any value but these.
    NoneOf(BTreeSet<FilterValue<'static>>),
    /// Any value that fails all of these tests.
    Not(Vec<ValueTest>),
}

/// A string to match as a whole, as a prefix or as a suffix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TextPattern {
    /// The part of the string to match.
    pub(super) part: TextPart,
    /// Whether the match is case-sensitive.
    pub(super) case: CaseSensitivity,
    /// The string, in lower case if case is ignored.
    pub(super) text: String,
}

/// A part of a string.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TextPart {
    /// All of it.
    Whole,
    /// Its beginning.
    Prefix,
    /// Its end.
    Suffix,
}

/// Whether upper and lower case differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CaseSensitivity {
    /// They differ.
    Sensitive,
    /// They are the same.
    Ignored,
}

impl ValueTest {
    /// Whether a value passes.
    pub(super) fn passes(&self, subject: &TestedValue<'_>) -> bool {
        let value = subject.value;
        match self {
            ValueTest::Anything => true,
            ValueTest::Exists => *value != FilterValue::Null,
            ValueTest::Equal(wanted) => value == wanted,
            ValueTest::Text(text) => text.passes(subject),
            ValueTest::Wildcard(wildcard) => {
                value.as_str().is_some_and(|text| wildcard.matches(text))
            }
            ValueTest::Numeric(range) => {
                matches!(value, FilterValue::Number(n) if range.contains(*n))
            }
            ValueTest::Network(network) => subject.address().is_some_and(|ip| network.contains(ip)),
            ValueTest::NoneOf(values) => *value != FilterValue::Opaque && !contains(values, value),
            ValueTest::Not(tests) => {
                *value != FilterValue::Opaque && !tests.iter().any(|test| test.passes(subject))
            }
        }
    }
}

/// The signature allows looking up a borrowed value in a set of owned ones.
fn contains<'a>(values: &BTreeSet<FilterValue<'a>>, value: &FilterValue<'a>) -> bool {
    values.contains(value)
}

impl TextPattern {
    /// A string to look for.
    pub(super) fn new(part: TextPart, case: CaseSensitivity, text: &str) -> TextPattern {
        let text = match case {
            CaseSensitivity::Sensitive => text.to_owned(),
            CaseSensitivity::Ignored => text.to_lowercase(),
        };
        TextPattern { part, case, text }
    }

    fn passes(&self, subject: &TestedValue<'_>) -> bool {
        let found = match self.case {
            CaseSensitivity::Sensitive => subject.value.as_str(),
            CaseSensitivity::Ignored => subject.lower_case(),
        };
        found.is_some_and(|found| match self.part {
            TextPart::Whole => found == self.text,
            TextPart::Prefix => found.starts_with(&self.text),
            TextPart::Suffix => found.ends_with(&self.text),
        })
    }
}
