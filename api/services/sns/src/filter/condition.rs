//! The conditions of a policy: requirements on keys, built from tests of single values.

use std::collections::BTreeSet;

use super::operators::{Network, Range, Wildcard};
use super::subject::Subject;
use super::value::Value;

/// A policy's requirement on one key.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Condition {
    /// The key. In a nested policy, the keys that lead to it, joined by dots.
    pub(super) path: String,
    /// The requirement on the key's values.
    pub(super) wants: Requirement,
}

impl Condition {
    /// Whether a value at the key is one that the condition looks for: a wanted one, or any if
    /// there must be none.
    pub(super) fn finds(&self, value: &Value<'_>) -> bool {
        let subject = Subject::new(value);
        match &self.wants {
            Requirement::Value(tests) => tests.iter().any(|test| test.passes(&subject)),
            Requirement::Absence => true,
        }
    }
}

/// A requirement on the values at a key.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Requirement {
    /// A value that passes one of these tests.
    Value(Vec<Test>),
    /// No value at all.
    Absence,
}

/// One test of a value. String tests fail for other types.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Test {
    /// Any value at all.
    Anything,
    /// Any value but `null`.
    Exists,
    /// Exactly this value.
    Equal(Value<'static>),
    /// A whole string, a prefix or a suffix.
    Text(Text),
    /// A string pattern with wildcards.
    Wildcard(Wildcard),
    /// A number within bounds.
    Numeric(Range),
    /// An IP address of a network.
    Network(Network),
    /// Any value but these.
    NoneOf(BTreeSet<Value<'static>>),
    /// Any value that fails all of these tests.
    Not(Vec<Test>),
}

/// A string to match as a whole, as a prefix or as a suffix.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Text {
    /// The part of the string to match.
    pub(super) part: Part,
    /// Whether the match is case-sensitive.
    pub(super) case: Case,
    /// The string, in lower case if case is ignored.
    pub(super) text: String,
}

/// A part of a string.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Part {
    /// All of it.
    Whole,
    /// Its beginning.
    Prefix,
    /// Its end.
    Suffix,
}

/// Whether upper and lower case differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Case {
    /// They differ.
    Sensitive,
    /// They are the same.
    Ignored,
}

impl Test {
    /// Whether a value passes.
    pub(super) fn passes(&self, subject: &Subject<'_>) -> bool {
        let value = subject.value;
        match self {
            Test::Anything => true,
            Test::Exists => *value != Value::Null,
            Test::Equal(wanted) => value == wanted,
            Test::Text(text) => text.passes(subject),
            Test::Wildcard(wildcard) => value.as_str().is_some_and(|text| wildcard.matches(text)),
            Test::Numeric(range) => matches!(value, Value::Number(n) if range.contains(*n)),
            Test::Network(network) => subject.address().is_some_and(|ip| network.contains(ip)),
            Test::NoneOf(values) => *value != Value::Opaque && !contains(values, value),
            Test::Not(tests) => {
                *value != Value::Opaque && !tests.iter().any(|test| test.passes(subject))
            }
        }
    }
}

/// The signature allows looking up a borrowed value in a set of owned ones.
fn contains<'a>(values: &BTreeSet<Value<'a>>, value: &Value<'a>) -> bool {
    values.contains(value)
}

impl Text {
    /// A string to look for.
    pub(super) fn new(part: Part, case: Case, text: &str) -> Text {
        let text = match case {
            Case::Sensitive => text.to_owned(),
            Case::Ignored => text.to_lowercase(),
        };
        Text { part, case, text }
    }

    fn passes(&self, subject: &Subject<'_>) -> bool {
        let found = match self.case {
            Case::Sensitive => subject.value.as_str(),
            Case::Ignored => subject.lower_case(),
        };
        found.is_some_and(|found| match self.part {
            Part::Whole => found == self.text,
            Part::Prefix => found.starts_with(&self.text),
            Part::Suffix => found.ends_with(&self.text),
        })
    }
}
