//! IAM's errors, and the quotas behind `LimitExceeded`.

use api_wire::error::ApiError;

use crate::generated::specs;

/// A quota: its name on AWS, and its value.
#[derive(Clone, Copy, Debug)]
pub struct IamQuota(pub &'static str, pub usize);

impl IamQuota {
    /// Fails with `LimitExceeded` if `amount` is above the quota.
    pub fn check(self, amount: usize) -> Result<(), ApiError> {
        let IamQuota(name, max) = self;
        if amount <= max {
            Ok(())
        } else {
            Err(limit_exceeded(format!("Cannot exceed quota for {name}: {max}")))
        }
    }
}

/// `LimitExceeded`, for the quotas that have a message of their own.
pub fn limit_exceeded(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::LIMIT_EXCEEDED, message.into())
}

/// `NoSuchEntity`.
pub fn no_such_entity(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::NO_SUCH_ENTITY, message.into())
}

/// `NoSuchEntity` with its usual message. `noun` is a kind of entity, such as `user`.
pub fn not_found(noun: &str, name: &str) -> ApiError {
    no_such_entity(format!("The {noun} with name {name} cannot be found."))
}

/// Gives `NoSuchEntity` the message of the operations that use a policy or one of its versions.
/// `subject` is such as `Policy ARN`. Other errors stay as they are.
pub fn not_attachable(error: ApiError, subject: &str) -> ApiError {
    if *error.spec() == specs::NO_SUCH_ENTITY {
        return no_such_entity(format!("{subject} does not exist or is not attachable."));
    }
    error
}

/// `MalformedPolicyDocument`.
pub fn malformed_policy(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::MALFORMED_POLICY_DOCUMENT, message.into())
}

/// `EntityAlreadyExists`.
pub fn already_exists(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::ENTITY_ALREADY_EXISTS, message.into())
}

/// `DeleteConflict`.
pub fn delete_conflict(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::DELETE_CONFLICT, message.into())
}

/// `InvalidInput`.
pub fn invalid_input(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::INVALID_INPUT, message.into())
}

/// `ValidationError`, for rules that the model does not have.
pub fn validation(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::VALIDATION, message.into())
}

/// Rejects an option that Millrace does not implement, if the request has it.
pub fn reject_option<T>(name: &str, value: &Option<T>) -> Result<(), ApiError> {
    match value {
        Some(_) => Err(invalid_input(format!("Millrace does not support {name}."))),
        None => Ok(()),
    }
}
