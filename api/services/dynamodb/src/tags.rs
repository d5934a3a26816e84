//! Tags of tables.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use super::errors::{invalid, invalid_parameters};
use super::table::TableRef;
use super::table::name::missing;

/// How many tags a table may have.
pub const TAGS_MAX: u32 = 50;

/// A tag as requests and answers have it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(crate) struct Tag {
    key: String,
    value: String,
}

/// Tags by key.
pub type Tags = BTreeMap<String, String>;

/// Checks tags.
pub(crate) fn check(tags: Vec<Tag>) -> Result<Tags, ApiError> {
    let given = tags.len();
    let tags: Tags = tags.into_iter().map(|tag| (tag.key, tag.value)).collect();
    if tags.len() < given {
        return Err(invalid_parameters("Duplicate tag keys are not allowed"));
    }
    if tags.len() > TAGS_MAX as usize {
        return Err(too_many());
    }
    for (key, value) in &tags {
        if key.is_empty() || key.chars().count() > 128 || value.chars().count() > 256 {
            return Err(invalid(format!(
                "1 validation error detected: Value '{key}' at 'tags.member.key' failed to satisfy constraint: Member must have 1 to 128 characters, and its value at most 256"
            )));
        }
    }
    Ok(tags)
}

/// The table would have more tags than it may.
pub fn too_many() -> ApiError {
    invalid(format!("Too many tags: a table has at most {TAGS_MAX}"))
}

pub(crate) fn shown(tags: Tags) -> Vec<Tag> {
    tags.into_iter().map(|(key, value)| Tag { key, value }).collect()
}

/// Reads the member `ResourceArn`.
pub(crate) fn resource(arn: Option<String>) -> Result<TableRef, ApiError> {
    TableRef::of_arn(&arn.ok_or_else(|| missing("resourceArn"))?)
}
