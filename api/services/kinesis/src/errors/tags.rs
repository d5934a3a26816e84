//! Errors about tags.

use api_wire::error::ApiError;

use super::{INVALID_ARGUMENT, invalid};

/// [`INVALID_ARGUMENT`].
pub(crate) fn invalid_tag_characters() -> ApiError {
    ApiError::new(
        &INVALID_ARGUMENT,
        "Some tags contain invalid characters. Valid characters: Unicode letters, digits, white \
         space, _ . / = + - @ :.",
    )
}

/// [`INVALID_ARGUMENT`]: the key is for tags that AWS sets.
pub(crate) fn reserved_tag(key: &str) -> ApiError {
    invalid(format!("Tag key {key} begins with aws:, which is reserved."))
}

/// [`INVALID_ARGUMENT`]: a resource would have too many tags.
pub(crate) fn too_many_tags(tags_max: usize) -> ApiError {
    invalid(format!("A resource cannot have more than {tags_max} tags associated with it."))
}
