//! Tags of topics: what a key and a value may be. Keys are case-sensitive.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use super::errors::{self, constraint, invalid, invalid_because, missing};

/// A topic has at most this many.
pub const TAGS_MAX: u32 = 50;
const KEY_LENGTH_MAX: usize = 128;
const VALUE_LENGTH_MAX: usize = 256;
/// Beginnings of keys that AWS keeps for itself, in any case.
const RESERVED: &str = "aws:";
/// What keys and values may contain besides letters, digits and spaces, in any script.
const SYMBOLS: &str = "_.:/=+-@";

/// Tags by key.
pub type Tags = BTreeMap<String, String>;

/// A tag as requests have it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct TagWire {
    key: Option<String>,
    value: Option<String>,
}

/// A tag as replies have it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct Tag {
    key: String,
    value: String,
}

/// Tags as a reply lists them.
pub(super) fn listed(tags: Tags) -> Vec<Tag> {
    let tags = tags.into_iter().map(|(key, value)| Tag { key, value });
    tags.collect()
}

/// Checks the tags of a request.
///
/// # Errors
/// `TagLimitExceeded` if there are too many, `ValidationError` for a length, `InvalidParameter`
/// for a repeated or reserved key, or for an invalid character.
pub(super) fn check(wire: Vec<TagWire>) -> Result<Tags, ApiError> {
    let mut tags = Tags::new();
    let given = wire.len();
    for (place, tag) in (1..).zip(wire) {
        let place = format!("tags.{place}.member");
        let (key_place, value_place) = (format!("{place}.key"), format!("{place}.value"));
        let key = tag.key.ok_or_else(|| missing(&key_place))?;
        let value = tag.value.ok_or_else(|| missing(&value_place))?;
        check_key(&key, &key_place)?;
        check_length(&value, &value_place, VALUE_LENGTH_MAX)?;
        tags.insert(key, value);
    }
    if tags.len() < given {
        return Err(invalid("Duplicated keys are not allowed."));
    }
    if tags.len() > TAGS_MAX as usize {
        return Err(errors::too_many_tags());
    }
    if !tags
        .iter()
        .all(|(key, value)| is_tag_text(key) && is_tag_text(value))
    {
        let reason = "The given tag(s) contain invalid characters";
        return Err(invalid_because("Tags", reason));
    }
    if tags.keys().any(|key| key.to_lowercase().starts_with(RESERVED)) {
        let reason = "Caller is an end user and not allowed to mutate system tags";
        return Err(invalid_because("Tags", reason));
    }
    Ok(tags)
}

/// Checks the keys of tags to remove. Whether there are such tags does not matter.
pub(super) fn check_keys(keys: Vec<String>) -> Result<Vec<String>, ApiError> {
    for (place, key) in (1..).zip(&keys) {
        check_key(key, &format!("tagKeys.{place}.member"))?;
    }
    Ok(keys)
}

fn is_tag_text(text: &str) -> bool {
    let is_space = |c: char| c.is_whitespace() && !c.is_control();
    text.chars()
        .all(|c| c.is_alphanumeric() || is_space(c) || SYMBOLS.contains(c))
}

fn check_key(key: &str, place: &str) -> Result<(), ApiError> {
    if key.is_empty() {
        let bound = "have length greater than or equal to 1";
        return Err(constraint(Some(key), place, bound));
    }
    check_length(key, place, KEY_LENGTH_MAX)
}

fn check_length(text: &str, place: &str, max: usize) -> Result<(), ApiError> {
    if text.chars().count() <= max {
        return Ok(());
    }
    let bound = format!("have length less than or equal to {max}");
    Err(constraint(Some(text), place, bound))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(tags: &[(&str, &str)]) -> Result<Tags, ApiError> {
        let tags = tags.iter().map(|(key, value)| TagWire {
            key: Some((*key).to_owned()),
            value: Some((*value).to_owned()),
        });
        check(tags.collect())
    }

    #[test]
    fn keys_have_up_to_128_characters_and_are_distinct() {
        assert_eq!(of(&[("b", "1"), ("a", "")]).unwrap().len(), 2);
        assert!(of(&[(&"é".repeat(128), "v")]).is_ok());
        for (tags, refusal) in [
            (
                [("k", "1"), ("k", "2")],
                "InvalidParameter: Invalid parameter: Duplicated keys are not allowed.".to_owned(),
            ),
            (
                [("legal", "y"), ("aws:x", "x")],
                "InvalidParameter: Invalid parameter: Tags Reason: Caller is an end user and not \
                 allowed to mutate system tags"
                    .to_owned(),
            ),
            (
                [("a", "1"), (&"k".repeat(129), "2")],
                format!(
                    "ValidationError: 1 validation error detected: Value '{}' at \
                     'tags.2.member.key' failed to satisfy constraint: Member must have length \
                     less than or equal to 128",
                    "k".repeat(129)
                ),
            ),
        ] {
            assert_eq!(of(&tags).unwrap_err().to_string(), refusal);
        }
    }

    #[test]
    fn a_topic_has_up_to_50_tags() {
        let keys: Vec<String> = (0..51).map(|key| key.to_string()).collect();
        let tags: Vec<(&str, &str)> = keys.iter().map(|key| (key.as_str(), "v")).collect();
        assert!(of(&tags[1..]).is_ok());
        assert_eq!(of(&tags).unwrap_err(), errors::too_many_tags());
    }
}
