//! The attribute `DeliveryPolicy`: how deliveries to HTTP endpoints are retried.

use super::super::attribute_error::AttributeError;
use super::super::delivery_policy::TopicPolicy;
use super::{DELIVERY_POLICY, Map};

/// The canonical form of a policy.
pub(super) fn canonical(text: &str) -> Result<String, AttributeError> {
    let policy = TopicPolicy::parse(text);
    let policy = policy.map_err(|error| AttributeError::Value(error.to_string()))?;
    Ok(policy.to_json())
}

/// The effective policy for a topic's HTTP endpoints that have none of their own.
pub(super) fn effective(attributes: &Map) -> String {
    let policy = attributes.get(DELIVERY_POLICY);
    let policy = policy.and_then(|policy| TopicPolicy::parse(policy).ok());
    policy.unwrap_or_default().to_effective_json()
}
