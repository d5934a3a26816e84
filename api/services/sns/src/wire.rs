//! Small checks that many operations' wire forms need.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors;
use super::topic_arn::TopicRef;

/// Attributes by name.
pub type Map = BTreeMap<String, String>;

/// The wire form of operations that take a topic and nothing else.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct OnlyTopic {
    topic_arn: Option<String>,
}

impl OnlyTopic {
    pub(super) fn topic(self, caller: &Caller) -> Result<TopicRef, ApiError> {
        topic(self.topic_arn, caller)
    }
}

/// The wire form of operations that take a resource and nothing else.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct OnlyResource {
    resource_arn: Option<String>,
}

impl OnlyResource {
    pub(super) fn topic(self, caller: &Caller) -> Result<TopicRef, ApiError> {
        resource(self.resource_arn, caller)
    }
}

/// The topic that `TopicArn` names.
pub(super) fn topic(arn: Option<String>, caller: &Caller) -> Result<TopicRef, ApiError> {
    TopicRef::parse(arn.as_deref(), "TopicArn", caller)
}

/// Rejects a data protection policy, which would protect nothing here. An empty one means "no
/// policy", and Terraform sends it to remove one.
pub(super) fn reject_data_protection(policy: &str) -> Result<(), ApiError> {
    if policy.is_empty() {
        return Ok(());
    }
    let reason = "Millrace does not support message data protection";
    Err(crate::errors::invalid_because("DataProtectionPolicy", reason))
}

/// The topic that `ResourceArn` names. Nothing else has tags.
pub(super) fn resource(arn: Option<String>, caller: &Caller) -> Result<TopicRef, ApiError> {
    TopicRef::parse(arn.as_deref(), "ResourceArn", caller)
}

/// A required member. `place` is its name as AWS quotes it, with a lower-case first letter.
pub(super) fn required<T>(value: Option<T>, place: &str) -> Result<T, ApiError> {
    value.ok_or_else(|| errors::missing(place))
}

/// A flag that is written as a string.
pub(super) fn flag(value: Option<String>) -> bool {
    value.is_some_and(|value| value.eq_ignore_ascii_case("true"))
}
