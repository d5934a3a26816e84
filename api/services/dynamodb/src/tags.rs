//! The rules for tags of tables.

use api_wire::error::ApiError;
use api_wire::tags::{self, KEY_LENGTH_MAX, TagRule, TagRulePass, TagViolation, VALUE_LENGTH_MAX};

use super::table::TableRef;
use crate::errors::{invalid, invalid_parameters, missing, violation};

pub(crate) use api_wire::tags::WireTag;
pub use api_wire::tags::{Tags, to_list};

/// The most tags that a table can have.
pub const TAGS_MAX: u32 = 50;
const RULES: &[TagRulePass] = &[&[
    (TagRule::DistinctKeys, |_| invalid_parameters("Duplicate tag keys are not allowed")),
    (TagRule::CountMax(TAGS_MAX as usize), |_| too_many()),
    (TagRule::KeyLengthMax(KEY_LENGTH_MAX), bad_length),
    (TagRule::ValueLengthMax(VALUE_LENGTH_MAX), bad_length),
]];

pub(crate) fn check(tags: Vec<WireTag>) -> Result<Tags, ApiError> {
    tags::check(RULES, tags.into_iter().map(|tag| (tag.key, tag.value)), "")
}

fn bad_length(TagViolation { key, .. }: TagViolation<'_>) -> ApiError {
    violation(key, "tags.member.key", "have 1 to 128 characters, and its value at most 256")
}

/// The table would have too many tags.
pub fn too_many() -> ApiError {
    invalid(format!("Too many tags: a table has at most {TAGS_MAX}"))
}

/// Reads the member `ResourceArn`.
pub(crate) fn resource(arn: Option<String>) -> Result<TableRef, ApiError> {
    TableRef::of_arn(&arn.ok_or_else(|| missing("resourceArn"))?)
}
