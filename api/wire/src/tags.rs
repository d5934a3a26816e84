//! Resource tags. Services have similar rules for them, but differ in symbols, in errors and in
//! which broken rule they report first. So each service lists its rules as data.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::error::ApiError;

/// The longest key in most services, in characters.
pub const KEY_LENGTH_MAX: usize = 128;
/// The longest value in most services, in characters.
pub const VALUE_LENGTH_MAX: usize = 256;
/// The symbols that most services allow.
pub const SYMBOLS: &str = "_.:/=+-@";

/// Values by key. Keys are case-sensitive.
pub type Tags = BTreeMap<String, String>;

/// A tag as an item of a list on the wire.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Tag {
    /// Unique within a resource.
    pub key: String,
    /// May be empty.
    pub value: String,
}

/// Tags in the form of a list on the wire.
pub fn to_list(tags: impl IntoIterator<Item = (String, String)>) -> Vec<Tag> {
    tags.into_iter().map(|(key, value)| Tag { key, value }).collect()
}

/// A rule for the tags of one request.
#[derive(Clone, Copy, Debug)]
pub enum Rule {
    /// At most this many tags.
    CountMax(usize),
    /// No key occurs twice.
    DistinctKeys,
    /// Keys have from one to this many characters.
    KeyLengthMax(usize),
    /// Values have at most this many characters.
    ValueLengthMax(usize),
    /// Keys have only letters, digits and spaces of any script, and these symbols.
    KeySymbols(&'static str),
    /// Values have only letters, digits and spaces of any script, and these symbols.
    ValueSymbols(&'static str),
    /// No key starts with `aws:`.
    NoReservedPrefix,
    /// No key starts with `aws:`, in any letter case.
    NoReservedPrefixInAnyCase,
}

/// The location of a violation, for the error message.
#[derive(Clone, Copy, Debug)]
pub struct Broken<'a> {
    /// The key of the first tag that breaks the rule.
    pub key: &'a str,
    /// The name of the resource, as [`check`] got it.
    pub resource: &'a str,
}

/// Rules with their errors. One pass tests all its rules on a tag before it takes the next tag.
pub type Pass = &'static [(Rule, fn(Broken<'_>) -> ApiError)];

/// Checks the tags of a request. Each pass visits them in the order of their keys.
///
/// # Errors
/// The error of the first rule that is broken.
pub fn check(
    passes: &[Pass],
    given: impl IntoIterator<Item = (String, String)>,
    resource: &str,
) -> Result<Tags, ApiError> {
    let (mut tags, mut has_duplicates) = (Tags::new(), false);
    for (key, value) in given {
        has_duplicates |= tags.insert(key, value).is_some();
    }
    let holds = |rule: Rule, key: &str, value: &str| match rule {
        Rule::CountMax(max) => tags.len() <= max,
        Rule::DistinctKeys => !has_duplicates,
        Rule::KeyLengthMax(max) => (1..=max).contains(&key.chars().count()),
        Rule::ValueLengthMax(max) => value.chars().count() <= max,
        Rule::KeySymbols(symbols) => has_only(key, symbols),
        Rule::ValueSymbols(symbols) => has_only(value, symbols),
        Rule::NoReservedPrefix => !key.starts_with("aws:"),
        Rule::NoReservedPrefixInAnyCase => !key.to_lowercase().starts_with("aws:"),
    };
    for pass in passes {
        for (key, value) in &tags {
            if let Some((_, error)) = pass.iter().find(|(rule, _)| !holds(*rule, key, value)) {
                return Err(error(Broken { key, resource }));
            }
        }
    }
    Ok(tags)
}

fn has_only(text: &str, symbols: &str) -> bool {
    // Tabs and newlines count as white space, but AWS rejects them.
    let is_space = |c: char| c.is_whitespace() && !c.is_control();
    text.chars().all(|c| c.is_alphanumeric() || is_space(c) || symbols.contains(c))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::error::{invalid, missing_parameter};

    #[test]
    fn the_first_pass_wins_and_within_it_the_first_key() {
        const PASSES: &[Pass] = &[
            &[
                (Rule::KeyLengthMax(3), |at| invalid(at.key, "key")),
                (Rule::ValueSymbols("-"), |at| invalid(at.key, "value")),
            ],
            &[(Rule::DistinctKeys, |at| missing_parameter(at.resource))],
        ];
        let of = |tags: [(&str, &str); 2]| {
            check(PASSES, tags.map(|(key, value)| (key.into(), value.into())), "r").err()
        };
        assert_eq!(of([("ééé", "a -"), ("b", "")]), None);
        assert_eq!(of([("long", ""), ("a", "\t")]), Some(invalid("a", "value")));
        assert_eq!(of([("", "+"), ("", "+")]), Some(invalid("", "key")));
        assert_eq!(of([("a", ""), ("a", "")]), Some(missing_parameter("r")));
    }
}
