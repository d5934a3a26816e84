//! Errors for topic and subscription attributes. AWS words them differently on creation and when a
//! single attribute is set.

use api_wire::error::ApiError;

use super::errors::{invalid, invalid_because};

/// The reason why an attribute is rejected.
#[derive(Debug)]
pub(super) enum AttributeError {
    /// Resources of this kind have no attribute of that name.
    Unknown(String),
    /// Its value is not allowed, for this reason.
    Value(String),
    /// It is rejected in the same words everywhere.
    Same(ApiError),
}

impl AttributeError {
    /// For `CreateTopic` and `Subscribe`.
    pub(super) fn of_new(self) -> ApiError {
        match self {
            AttributeError::Unknown(name) => {
                invalid_because("Attributes", format_args!("Unknown attribute {name}"))
            }
            AttributeError::Value(reason) => invalid_because("Attributes", reason),
            AttributeError::Same(error) => error,
        }
    }

    /// For `SetTopicAttributes` and `SetSubscriptionAttributes`.
    pub(super) fn of_change(self) -> ApiError {
        match self {
            AttributeError::Unknown(_) => invalid("AttributeName"),
            AttributeError::Value(reason) => invalid(reason),
            AttributeError::Same(error) => error,
        }
    }
}
