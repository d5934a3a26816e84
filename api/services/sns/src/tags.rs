//! The rules for tags of topics.

use api_wire::error::ApiError;
use api_wire::tags::{
    self, KEY_LENGTH_MAX, SYMBOLS, TagRule, TagRulePass, TagViolation, VALUE_LENGTH_MAX,
};

use super::errors::{self, constraint, invalid, invalid_because, missing};
use super::generated::TopicTag;

pub use api_wire::tags::Tags;

/// The most tags that a topic can have.
pub const TAGS_MAX: u32 = 50;
/// The rules beyond the model's bounds.
const RULES: &[TagRulePass] = &[
    &[
        (TagRule::DistinctKeys, |_| invalid("Duplicated keys are not allowed.")),
        (TagRule::CountMax(TAGS_MAX as usize), |_| errors::too_many_tags()),
        (TagRule::KeySymbols(SYMBOLS), bad_symbol),
        (TagRule::ValueSymbols(SYMBOLS), bad_symbol),
    ],
    &[(TagRule::NoReservedPrefixInAnyCase, system_tag)],
];

/// Checks the tags of a request.
///
/// # Errors
/// `TagLimitExceeded` if there are too many, `ValidationError` for a length, `InvalidParameter`
/// for a repeated or reserved key, or for an invalid character.
pub(super) fn check(given: Vec<TopicTag>) -> Result<Tags, ApiError> {
    let mut tags = Vec::new();
    for (number, tag) in (1..).zip(given) {
        let path = format!("tags.{number}.member");
        let (key_path, value_path) = (format!("{path}.key"), format!("{path}.value"));
        let key = tag.key.ok_or_else(|| missing(&key_path))?;
        let value = tag.value.ok_or_else(|| missing(&value_path))?;
        check_key(&key, &key_path)?;
        check_length(&value, &value_path, VALUE_LENGTH_MAX)?;
        tags.push((key, value));
    }
    tags::check(RULES, tags, "")
}

/// Checks the keys of tags to remove. The tags need not exist.
pub(super) fn check_keys(keys: Vec<String>) -> Result<Vec<String>, ApiError> {
    for (number, key) in (1..).zip(&keys) {
        check_key(key, &format!("tagKeys.{number}.member"))?;
    }
    Ok(keys)
}

fn bad_symbol(_: TagViolation<'_>) -> ApiError {
    invalid_because("Tags", "The given tag(s) contain invalid characters")
}

fn system_tag(_: TagViolation<'_>) -> ApiError {
    invalid_because("Tags", "Caller is an end user and not allowed to mutate system tags")
}

fn check_key(key: &str, path: &str) -> Result<(), ApiError> {
    if key.is_empty() {
        let bound = "have length greater than or equal to 1";
        return Err(constraint(key, path, bound));
    }
    check_length(key, path, KEY_LENGTH_MAX)
}

fn check_length(text: &str, path: &str, max: usize) -> Result<(), ApiError> {
    if text.chars().count() <= max {
        return Ok(());
    }
    let bound = format!("have length less than or equal to {max}");
    Err(constraint(text, path, bound))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(tags: &[(&str, &str)]) -> Result<Tags, ApiError> {
        let tags = tags.iter().map(|(key, value)| TopicTag {
            key: Some((*key).to_owned()),
            value: Some((*value).to_owned()),
        });
        check(tags.collect())
    }

    #[test]
    fn keys_have_up_to_128_characters_and_are_distinct() {
        assert_eq!(of(&[("b", "1"), ("a", "")]).unwrap().len(), 2);
        assert!(of(&[(&"é".repeat(128), "v")]).is_ok());
        for (tags, rejection) in [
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
            assert_eq!(of(&tags).unwrap_err().to_string(), rejection);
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
