//! SNS errors: a row for each kind, and a constructor with AWS's wording for each cause.
//!
//! Codes and statuses are the `error` traits of the service model of 2010-03-31. Observed AWS
//! behaviour overrides the model: the code of a `ValidationException` is `ValidationError`.

use std::fmt::Display;

use api_wire::error::{ApiError, ErrorSpec, specs};
use api_wire::validation::{QuotedValue, Violations};

/// A row whose shape name is its code plus `Exception`.
macro_rules! exception {
    ($code:literal) => {
        ErrorSpec::sender(concat!($code, "Exception")).query_code($code)
    };
}

specs! {
    /// The caller may not do this.
    AUTHORIZATION_ERROR = exception!("AuthorizationError").status(403);
    /// Two entries of a batch have the same id.
    BATCH_ENTRY_IDS_NOT_DISTINCT = exception!("BatchEntryIdsNotDistinct");
    /// The messages of a batch are too long together.
    BATCH_REQUEST_TOO_LONG = exception!("BatchRequestTooLong");
    /// Two requests change the tags of a topic at once.
    CONCURRENT_ACCESS = exception!("ConcurrentAccess");
    /// A batch has no entries.
    EMPTY_BATCH_REQUEST = exception!("EmptyBatchRequest");
    /// A platform endpoint does not take messages.
    ENDPOINT_DISABLED = exception!("EndpointDisabled");
    /// An account has the maximum number of filter policies.
    FILTER_POLICY_LIMIT_EXCEEDED = exception!("FilterPolicyLimitExceeded").status(403);
    /// The server failed.
    INTERNAL_ERROR = ErrorSpec::sender("InternalErrorException")
        .query_code("InternalError")
        .receiver(500);
    /// The id of a batch entry has invalid characters or is too long.
    INVALID_BATCH_ENTRY_ID = exception!("InvalidBatchEntryId");
    /// A parameter is wrong. Most rejections are this one.
    INVALID_PARAMETER = exception!("InvalidParameter");
    /// An attribute of a message is wrong.
    INVALID_PARAMETER_VALUE = ErrorSpec::sender("InvalidParameterValueException")
        .query_code("ParameterValueInvalid");
    /// The request's credentials are rejected.
    INVALID_SECURITY = exception!("InvalidSecurity").status(403);
    /// The resource is not in a state for this.
    INVALID_STATE = exception!("InvalidState");
    /// The topic's key may not be used.
    KMS_ACCESS_DENIED = exception!("KMSAccessDenied");
    /// The topic's key is disabled.
    KMS_DISABLED = exception!("KMSDisabled");
    /// The topic's key is not in a state for this.
    KMS_INVALID_STATE = exception!("KMSInvalidState");
    /// The topic's key does not exist.
    KMS_NOT_FOUND = exception!("KMSNotFound");
    /// The account has no key service.
    KMS_OPT_IN_REQUIRED = ErrorSpec::sender("KMSOptInRequired").status(403);
    /// The key service is overloaded.
    KMS_THROTTLING = exception!("KMSThrottling");
    /// There is no such topic or subscription.
    NOT_FOUND = exception!("NotFound").status(404);
    /// The phone's owner has opted out of SMS.
    OPTED_OUT = exception!("OptedOut");
    /// A platform application does not take messages.
    PLATFORM_APPLICATION_DISABLED = exception!("PlatformApplicationDisabled");
    /// A topic has the maximum number of replays.
    REPLAY_LIMIT_EXCEEDED = exception!("ReplayLimitExceeded").status(403);
    /// There is no such resource to tag.
    RESOURCE_NOT_FOUND = exception!("ResourceNotFound").status(404);
    /// A topic has the maximum number of subscriptions.
    SUBSCRIPTION_LIMIT_EXCEEDED = exception!("SubscriptionLimitExceeded").status(403);
    /// A topic would have too many tags.
    TAG_LIMIT_EXCEEDED = exception!("TagLimitExceeded");
    /// The server is overloaded.
    THROTTLED = exception!("Throttled").status(429);
    /// A batch has more than ten entries.
    TOO_MANY_ENTRIES_IN_BATCH_REQUEST = exception!("TooManyEntriesInBatchRequest");
    /// An account has the maximum number of topics.
    TOPIC_LIMIT_EXCEEDED = exception!("TopicLimitExceeded").status(403);
    /// The state of the caller's sandbox does not allow this.
    USER_ERROR = exception!("UserError");
    /// A member is missing or breaks a bound of the model.
    VALIDATION_ERROR = ErrorSpec::sender("ValidationException").query_code("ValidationError");
    /// A one-time password is wrong.
    VERIFICATION = ErrorSpec::sender("VerificationException");
}

/// [`INVALID_PARAMETER`] in AWS's usual wording.
pub(crate) fn invalid(what: impl Display) -> ApiError {
    ApiError::new(&INVALID_PARAMETER, format!("Invalid parameter: {what}"))
}

/// `INVALID_PARAMETER` with a parameter name and a reason.
pub(crate) fn invalid_because(parameter: &str, reason: impl Display) -> ApiError {
    invalid(format_args!("{parameter} Reason: {reason}"))
}

/// The request does not name the resource that it is for.
pub(crate) fn no_value(parameter: &str) -> ApiError {
    invalid_because(parameter, "no value for required parameter")
}

/// [`VALIDATION_ERROR`]: the value at a place in the request breaks a bound of the model.
pub(crate) fn constraint(value: &str, path: &str, must: impl Display) -> ApiError {
    let constraint = format!("Member must {must}");
    Violations::single(&VALIDATION_ERROR, |all| all.add(path, QuotedValue(value), constraint))
}

/// [`VALIDATION_ERROR`]: a required member is missing.
pub(crate) fn missing(path: &str) -> ApiError {
    Violations::single(&VALIDATION_ERROR, |all| all.missing(path))
}

/// [`INVALID_PARAMETER_VALUE`]: an attribute of a message breaks a rule.
pub(crate) fn invalid_message_attribute(message: impl Into<String>) -> ApiError {
    ApiError::new(&INVALID_PARAMETER_VALUE, message.into())
}

/// [`NOT_FOUND`]: there is no such topic.
pub fn topic_does_not_exist() -> ApiError {
    ApiError::new(&NOT_FOUND, "Topic does not exist")
}

/// [`NOT_FOUND`]: there is no such subscription.
pub fn subscription_does_not_exist() -> ApiError {
    ApiError::new(&NOT_FOUND, "Subscription does not exist")
}

/// [`RESOURCE_NOT_FOUND`]: the topic whose tags are asked for.
pub fn resource_does_not_exist() -> ApiError {
    ApiError::new(&RESOURCE_NOT_FOUND, "Resource does not exist")
}

/// A topic of this name exists with other attributes.
pub fn topic_has_other_attributes() -> ApiError {
    invalid_because("Attributes", "Topic already exists with different attributes")
}

/// A topic of this name exists with other tags.
pub fn topic_has_other_tags() -> ApiError {
    invalid_because("Tags", "Topic already exists with different tags")
}

/// The endpoint is subscribed with other attributes.
pub fn subscription_has_other_attributes() -> ApiError {
    let reason = "Subscription already exists with different attributes";
    invalid_because("Attributes", reason)
}

/// Only the recipient of the confirmation can end a pending subscription.
pub fn subscription_is_pending() -> ApiError {
    let reason = "Cannot unsubscribe a subscription that is pending confirmation";
    invalid_because("SubscriptionArn", reason)
}

/// [`AUTHORIZATION_ERROR`]: only its owner can end this subscription.
pub fn unsubscribe_needs_signature() -> ApiError {
    let message = "This subscription can only be ended by a signed request of its owner";
    ApiError::new(&AUTHORIZATION_ERROR, message)
}

/// No subscription waits for this token.
pub fn unknown_token() -> ApiError {
    invalid("Token")
}

/// The ARN in `ConfirmSubscription` is malformed, or has another region than the token.
pub fn wrong_topic_to_confirm() -> ApiError {
    invalid("Topic")
}

/// A topic with an archive cannot be deleted.
pub fn topic_has_archive() -> ApiError {
    ApiError::new(&INVALID_STATE, "Invalid state: Cannot delete a topic with an ArchivePolicy")
}

/// [`TAG_LIMIT_EXCEEDED`].
pub fn too_many_tags() -> ApiError {
    let message = "Could not complete request: tag quota of per resource exceeded";
    ApiError::new(&TAG_LIMIT_EXCEEDED, message)
}

/// A topic's policy has a statement of this label.
pub fn statement_exists() -> ApiError {
    invalid("Statement already exists")
}

/// [`NOT_FOUND`]: there is no such platform application.
pub fn application_does_not_exist() -> ApiError {
    ApiError::new(&NOT_FOUND, "PlatformApplication does not exist")
}

/// An application of this name and platform exists with other attributes.
pub fn application_exists() -> ApiError {
    let reason = "An application with the same name but different properties already exists";
    invalid_because("Name", reason)
}

/// [`PLATFORM_APPLICATION_DISABLED`].
pub fn application_disabled() -> ApiError {
    let message = "Platform application is disabled";
    ApiError::new(&PLATFORM_APPLICATION_DISABLED, message)
}

/// [`NOT_FOUND`]: there is no such platform endpoint.
pub fn endpoint_does_not_exist() -> ApiError {
    ApiError::new(&NOT_FOUND, "Endpoint does not exist")
}

/// The application has this endpoint for the same device. Clients read the ARN out of the text.
pub fn endpoint_exists(endpoint: impl Display) -> ApiError {
    let attributes = "already exists with the same Token, but different attributes.";
    invalid_because("Token", format_args!("Endpoint {endpoint} {attributes}"))
}

/// [`ENDPOINT_DISABLED`].
pub fn endpoint_disabled() -> ApiError {
    ApiError::new(&ENDPOINT_DISABLED, "Endpoint is disabled")
}

/// The platform endpoint to subscribe does not exist.
pub fn no_endpoint_to_subscribe(endpoint: impl Display) -> ApiError {
    // AWS has no space there.
    let reason = format_args!("Endpoint does not exist for endpoint arn{endpoint}");
    invalid_because("Endpoint", reason)
}

/// [`OPTED_OUT`].
pub fn phone_number_opted_out() -> ApiError {
    ApiError::new(&OPTED_OUT, "The phone number is opted out")
}

/// [`RESOURCE_NOT_FOUND`]: the sandbox does not have this phone number.
pub fn phone_number_not_in_sandbox() -> ApiError {
    let message = "The phone number is not in the SMS sandbox";
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`USER_ERROR`]: the sandbox has the maximum number of phone numbers.
pub fn too_many_sandbox_numbers() -> ApiError {
    ApiError::new(&USER_ERROR, "The SMS sandbox has as many phone numbers as it may")
}

/// [`VERIFICATION`].
pub fn wrong_one_time_password() -> ApiError {
    ApiError::new(&VERIFICATION, "The one-time password is not valid")
}

/// The endpoint that `parameter` names would get nothing.
pub fn no_push_service(parameter: &str, platform: impl Display) -> ApiError {
    invalid_because(parameter, format_args!("Millrace cannot deliver to the Platform {platform}"))
}

/// The platform endpoint that a message is for does not exist.
pub fn no_such_endpoint() -> ApiError {
    let reason = "No endpoint found for the target arn specified";
    invalid_because("TargetArn", reason)
}

/// The operator has configured no gateway for this protocol. `flag` configures one.
pub fn no_gateway(protocol: impl Display, flag: &str) -> ApiError {
    let reason = format!("Millrace has no way to {protocol} endpoints; start it with {flag}");
    invalid_because("Protocol", reason)
}

/// A function to subscribe is unknown.
pub fn no_function() -> ApiError {
    invalid_because("Endpoint", "the function does not exist, and no --lambda-endpoint serves it")
}

/// A message is longer than its topic allows.
pub fn message_too_long() -> ApiError {
    invalid("Message too long")
}

/// [`BATCH_REQUEST_TOO_LONG`].
pub fn batch_request_too_long() -> ApiError {
    let message = "The length of all the messages put together is more than the limit.";
    ApiError::new(&BATCH_REQUEST_TOO_LONG, message)
}

/// [`SUBSCRIPTION_LIMIT_EXCEEDED`].
pub fn too_many_subscriptions() -> ApiError {
    ApiError::new(&SUBSCRIPTION_LIMIT_EXCEEDED, "Subscription limit exceeded")
}

/// The account has reached its quota of topics.
pub fn too_many_topics() -> ApiError {
    ApiError::new(&TOPIC_LIMIT_EXCEEDED, "Topic limit exceeded")
}

/// The account has reached its quota of platform applications. The model has no error for that.
pub fn too_many_applications(limit: u64) -> ApiError {
    invalid(api_wire::error::quota_reached(limit, "platform applications"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::platform::EndpointRef;

    #[test]
    fn clients_find_the_arn_of_an_endpoint_that_exists() {
        let arn = "arn:aws:sns:us-east-1:000000000000:endpoint/GCM/app/\
                   0123abcd-0000-4000-8000-000000000001";
        let endpoint = EndpointRef::read(arn).unwrap();
        let message = format!(
            "Invalid parameter: Token Reason: Endpoint {arn} already exists with the same Token, \
             but different attributes."
        );
        assert_eq!(endpoint_exists(&endpoint).message(), message);
    }
}
