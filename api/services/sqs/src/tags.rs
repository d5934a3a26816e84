//! The rules for tags of queues.

use api_wire::error::{ApiError, INVALID_PARAMETER_VALUE};
use api_wire::tags::{self, KEY_LENGTH_MAX, TagRule, TagRulePass, VALUE_LENGTH_MAX};

use super::errors;

pub use api_wire::tags::Tags;

/// The most tags that a queue can have.
pub const TAGS_MAX: u32 = 50;
const SYMBOLS: &str = "_.:/=+-@'";
const RULES: &[TagRulePass] = &[&[
    (TagRule::CountMax(TAGS_MAX as usize), |at| errors::too_many_tags(at.resource)),
    (TagRule::KeyLengthMax(KEY_LENGTH_MAX), |_| bad_length("keys", 1, KEY_LENGTH_MAX)),
    (TagRule::NoReservedPrefixInAnyCase, |_| errors::system_tag()),
    (TagRule::KeySymbols(SYMBOLS), |_| bad_symbol("keys")),
    (TagRule::ValueLengthMax(VALUE_LENGTH_MAX), |_| bad_length("values", 0, VALUE_LENGTH_MAX)),
    (TagRule::ValueSymbols(SYMBOLS), |_| bad_symbol("values")),
]];

/// Checks tags for the queue of that name.
pub fn check(tags: Tags, queue: &str) -> Result<Tags, ApiError> {
    tags::check(RULES, tags, queue)
}

/// Checks the keys of tags to remove. The queue need not have them.
pub(crate) fn check_keys(keys: Vec<String>) -> Result<Vec<String>, ApiError> {
    let fits = |key: &String| (1..=KEY_LENGTH_MAX).contains(&key.chars().count());
    if keys.iter().all(fits) { Ok(keys) } else { Err(bad_length("keys", 1, KEY_LENGTH_MAX)) }
}

fn bad_length(what: &str, min: usize, max: usize) -> ApiError {
    let message = format!("Tag {what} must be between {min} and {max} characters in length.");
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

fn bad_symbol(what: &str) -> ApiError {
    let message = format!(
        "Tag {what} may only contain unicode letters, digits, whitespace, or one of these symbols: \
         _ . : / = + - @'"
    );
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}
