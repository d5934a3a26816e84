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
pub struct WireTag {
    /// Unique within a resource.
    pub key: String,
    /// May be empty.
    pub value: String,
}

/// Tags in the form of a list on the wire.
pub fn to_list(tags: impl IntoIterator<Item = (String, String)>) -> Vec<WireTag> {
    tags.into_iter().map(|(key, value)| WireTag { key, value }).collect()
}

/// A rule for the tags of one request.
#[derive(Clone, Copy, Debug)]
pub enum TagRule {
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
pub struct TagViolation<'a> {
    /// The key of the first tag that breaks the rule.
    pub key: &'a str,
    /// The name of the resource, as [`check`] got it.
    pub resource: &'a str,
}

/// Rules with their errors. One pass tests all its rules on a tag before it takes the next tag.
pub type TagRulePass = &'static [(TagRule, fn(TagViolation<'_>) -> ApiError)];

/// Checks the tags of a request. Each pass visits them in the order of their keys.
///
/// # Errors
/// The error of the first rule that is broken.
pub fn check(
    passes: &[TagRulePass],
    given: impl IntoIterator<Item = (String, String)>,
    resource: &str,
) -> Result<Tags, ApiError> {
    let (mut tags, mut has_duplicates) = (Tags::new(), false);
    for (key, value) in given {
        has_duplicates |= tags.insert(key, value).is_some();
    }
    let holds = |rule: TagRule, key: &str, value: &str| match rule {
        TagRule::CountMax(max) => tags.len() <= max,
        TagRule::DistinctKeys => !has_duplicates,
        TagRule::KeyLengthMax(max) => (1..=max).contains(&key.chars().count()),
        TagRule::ValueLengthMax(max) => value.chars().count() <= max,
        TagRule::KeySymbols(symbols) => has_only(key, symbols),
        TagRule::ValueSymbols(symbols) => has_only(value, symbols),
        TagRule::NoReservedPrefix => !key.starts_with("aws:"),
        TagRule::NoReservedPrefixInAnyCase => !key.to_lowercase().starts_with("aws:"),
    };
    for pass in passes {
        for (key, value) in &tags {
            if let Some((_, error)) = pass.iter().find(|(rule, _)| !holds(*rule, key, value)) {
                return Err(error(TagViolation { key, resource }));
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
        const PASSES: &[TagRulePass] = &[
            &[
                (TagRule::KeyLengthMax(3), |at| invalid(at.key, "key")),
                (TagRule::ValueSymbols("-"), |at| invalid(at.key, "value")),
            ],
            &[(TagRule::DistinctKeys, |at| missing_parameter(at.resource))],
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
