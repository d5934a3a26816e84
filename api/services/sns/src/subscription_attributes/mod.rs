//! Subscription attributes: validation, changes and what clients see. A subscription's map holds
//! the set attributes in canonical form. A default value is canonically the empty string, so
//! setting it equals omitting it.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::types::AccountId;

use super::attribute_error::AttributeError;
use super::endpoint::{DeliveryProtocol, SubscriptionEndpoint};
use super::errors::{invalid, missing};
use super::filter::FilterScope;
use super::json_text::object;
use super::subscription_arn::SubscriptionRef;
use super::topic_attributes::{TopicSettings, check_large_messages};

mod documents;
mod settings;
#[cfg(test)]
mod tests;

pub use settings::{ReplayRange, SubscriptionSettings};

const DELIVERY_POLICY: &str = "DeliveryPolicy";
const FILTER_POLICY: &str = "FilterPolicy";
const FILTER_SCOPE: &str = "FilterPolicyScope";
const RAW_DELIVERY: &str = "RawMessageDelivery";
const REDRIVE_POLICY: &str = "RedrivePolicy";
const REPLAY_POLICY: &str = "ReplayPolicy";
const ROLE: &str = "SubscriptionRoleArn";
/// A hidden attribute: the endpoint is a function that was created, and not only a URL.
pub const CREATED_FUNCTION: &str = "CreatedFunction";

/// Attributes by name.
pub type Map = BTreeMap<String, String>;

/// Checks the attributes of a new subscription.
pub(super) fn of_new_subscription(
    given: Map,
    endpoint: &SubscriptionEndpoint,
    fifo_topic: bool,
) -> Result<Map, ApiError> {
    let canonical = |(name, value): (String, String)| {
        let value = canonical(&name, value, fifo_topic)?;
        Ok((name, value))
    };
    let attributes: Result<Map, AttributeError> = given.into_iter().map(canonical).collect();
    let checked =
        attributes.and_then(|attributes| check_together(attributes, endpoint, fifo_topic));
    checked.map_err(AttributeError::of_new)
}

/// Checks a new subscription against its topic.
pub(super) fn check_with_topic(
    attributes: &Map,
    endpoint: &SubscriptionEndpoint,
    topic: &TopicSettings,
) -> Result<(), ApiError> {
    check_archive(attributes, topic).map_err(AttributeError::of_new)?;
    check_large_messages(topic, [endpoint.protocol])
}

/// Only topics with an archive support replays.
fn check_archive(attributes: &Map, topic: &TopicSettings) -> Result<(), AttributeError> {
    let replays = SubscriptionSettings::of(attributes).replay.is_some();
    if replays && topic.archive_ms.is_none() {
        let reason = "ReplayPolicy: Topic ArchivePolicy attribute is missing";
        return Err(AttributeError::Value(reason.to_owned()));
    }
    Ok(())
}

/// A change of one attribute, as far as it can be checked without the subscription.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubscriptionAttributeChange {
    name: String,
    value: String,
}

impl SubscriptionAttributeChange {
    pub(super) fn check(
        name: Option<String>,
        value: Option<String>,
        fifo_topic: bool,
    ) -> Result<SubscriptionAttributeChange, ApiError> {
        let name = name.ok_or_else(|| missing("attributeName"))?;
        let value = match value {
            // AWS removes the policy if the call has no value, and rejects an empty string.
            None if name == REDRIVE_POLICY => Ok(String::new()),
            value => canonical(&name, value.unwrap_or_default(), fifo_topic),
        };
        let value = value.map_err(AttributeError::of_change)?;
        Ok(SubscriptionAttributeChange { name, value })
    }

    /// The replay that it begins.
    pub fn replay(&self) -> Option<ReplayRange> {
        let is_replay = self.name == REPLAY_POLICY;
        is_replay.then(|| documents::replay(&self.value)).flatten()
    }

    /// The attributes of a subscription of `endpoint` that now has `current`, after the change.
    pub fn apply_to(
        self,
        current: &Map,
        endpoint: &SubscriptionEndpoint,
        topic: &TopicSettings,
    ) -> Result<Map, ApiError> {
        let is_replay = self.name == REPLAY_POLICY;
        let mut after = current.clone();
        if self.value.is_empty() {
            after.remove(&self.name);
        } else {
            after.insert(self.name, self.value);
        }
        if is_replay {
            check_archive(&after, topic).map_err(AttributeError::of_change)?;
        }
        check_together(after, endpoint, topic.fifo).map_err(AttributeError::of_change)
    }
}

/// Checks a name, and a value by itself. An empty value removes the attribute.
fn canonical(name: &str, value: String, fifo_topic: bool) -> Result<String, AttributeError> {
    let reject = |reason: String| Err(AttributeError::Value(reason));
    match name {
        FILTER_POLICY if object(&value).is_some_and(|policy| policy.is_empty()) => {
            Ok(String::new())
        }
        // These two depend on other attributes, which may come with them.
        FILTER_POLICY | DELIVERY_POLICY => Ok(value),
        FILTER_SCOPE => match value.parse::<FilterScope>() {
            Ok(scope) if scope == FilterScope::default() => Ok(String::new()),
            Ok(_) => Ok(value),
            Err(error) => reject(error.to_string()),
        },
        RAW_DELIVERY => match value.to_ascii_lowercase() {
            value if value == "true" => Ok(value),
            value if value == "false" => Ok(String::new()),
            _ => reject(format!("{name}: Invalid value [{value}]. Must be true or false.")),
        },
        REDRIVE_POLICY => documents::check_redrive_policy(value),
        REPLAY_POLICY | ROLE if value.is_empty() => Ok(value),
        REPLAY_POLICY if fifo_topic => documents::check_replay_policy(value),
        ROLE if is_role(&value) => Ok(value),
        ROLE => reject(format!("{name}: {value} is not a valid role")),
        _ => Err(AttributeError::Unknown(name.to_owned())),
    }
}

fn is_role(arn: &str) -> bool {
    let arn = Arn::parse(arn);
    arn.is_some_and(|arn| arn.service == "iam" && arn.resource.starts_with("role/"))
}

/// Checks constraints that involve several attributes, the endpoint or the topic's type. Returns
/// the attributes in canonical form.
fn check_together(
    mut attributes: Map,
    endpoint: &SubscriptionEndpoint,
    fifo_topic: bool,
) -> Result<Map, AttributeError> {
    let reject = |reason: String| Err(AttributeError::Value(reason));
    let settings = SubscriptionSettings::of(&attributes);
    let protocol = endpoint.protocol;
    if settings.raw && !protocol.delivers_raw() {
        return reject(format!(
            "Delivery protocol [{protocol}] does not support raw message delivery."
        ));
    }
    if protocol == DeliveryProtocol::Firehose && settings.role.is_none() {
        let reason = "Delivery protocol firehose can only be subscribed with subscription role arn";
        return Err(AttributeError::Same(invalid(reason)));
    }
    let dead_letters = settings.dead_letters.as_ref();
    let standard = dead_letters.is_some_and(|queue| !queue.0.name.is_fifo());
    if fifo_topic && endpoint.is_fifo_queue() && standard {
        return reject(format!(
            "{REDRIVE_POLICY}: must use a FIFO queue as DLQ for a FIFO Subscription to a FIFO \
             Topic."
        ));
    }
    if let Some((policy, scope)) = settings.filter {
        let policy = documents::check_filter_policy(&policy, scope)?;
        attributes.insert(FILTER_POLICY.to_owned(), policy);
    }
    if let Some(policy) = settings.delivery_policy {
        let policy = documents::check_delivery_policy(&policy, settings.raw)?;
        attributes.insert(DELIVERY_POLICY.to_owned(), policy);
    }
    Ok(attributes)
}

/// A subscription's state apart from its attributes.
#[derive(Clone, Debug)]
pub struct SubscriptionInfo {
    /// The subscription's ARN.
    pub subscription: SubscriptionRef,
    /// The account that subscribed.
    pub owner: AccountId,
    /// The ARN of the principal that subscribed. If it is unknown, the account's root is shown.
    pub principal: Option<String>,
    /// The subscribed endpoint.
    pub endpoint: SubscriptionEndpoint,
    /// Whether it waits for a confirmation.
    pub pending: bool,
    /// Whether the confirmation was signed, so that only its owner can end the subscription.
    pub authenticated: bool,
    /// Whether the replay is still running, if there is one.
    pub is_replaying: Option<bool>,
    /// The delivery policy with all defaults. For HTTP endpoints only.
    pub effective_delivery_policy: Option<String>,
}

/// All attributes that a subscription shows.
pub fn visible_attributes(attributes: &Map, described: &SubscriptionInfo) -> Map {
    let mut visible_attributes = attributes.clone();
    visible_attributes.retain(|name, value| !value.is_empty() && name != CREATED_FUNCTION);
    if visible_attributes.contains_key(FILTER_POLICY) {
        let scope = FilterScope::default().as_str();
        visible_attributes.entry(FILTER_SCOPE.to_owned()).or_insert_with(|| scope.to_owned());
    } else {
        // A scope without a policy is stored for a later policy, but not shown.
        visible_attributes.remove(FILTER_SCOPE);
    }
    let mut show = |name: &str, value: String| {
        visible_attributes.entry(name.to_owned()).or_insert(value);
    };
    let owner = &described.owner;
    show(RAW_DELIVERY, "false".to_owned());
    show("SubscriptionArn", described.subscription.to_string());
    show("TopicArn", described.subscription.topic.to_string());
    show("Owner", owner.to_string());
    let region = described.subscription.topic.region.as_str();
    let root = || Arn::iam(region, owner.as_str(), "root").to_string();
    show("SubscriptionPrincipal", described.principal.clone().unwrap_or_else(root));
    show("Protocol", described.endpoint.protocol.to_string());
    show("Endpoint", described.endpoint.address.clone());
    show("PendingConfirmation", described.pending.to_string());
    // A subscription that needs no confirmation counts as confirmed by its owner.
    let authenticated = described.authenticated || !described.endpoint.needs_confirmation(owner);
    show("ConfirmationWasAuthenticated", authenticated.to_string());
    if let Some(is_replaying) = described.is_replaying {
        let status = if is_replaying { "In progress" } else { "Completed" };
        show("ReplayStatus", status.to_owned());
    }
    if let Some(policy) = &described.effective_delivery_policy {
        show("EffectiveDeliveryPolicy", policy.clone());
    }
    visible_attributes
}
