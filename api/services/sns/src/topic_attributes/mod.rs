//! Topic attributes: validation, changes and what clients see.
//!
//! Values are strings with one canonical form, so attributes can be compared by equality. A topic's
//! map holds only what was set. AWS omits other attributes or computes them on request.

use api_wire::error::ApiError;
use api_wire::timestamp::Timestamp;
use api_wire::types::AccountId;

use super::attribute_error::AttributeError;
use super::endpoint::DeliveryProtocol;
use super::errors::{invalid, missing};
use super::policy::default_policy;
use super::topic_arn::TopicRef;

mod archive;
mod delivery;
mod settings;
mod table;
#[cfg(test)]
mod tests;

pub(crate) use settings::MESSAGE_BYTES_DEFAULT;
pub use settings::{SignatureVersion, TopicSettings};

use table::{
    CONTENT_BASED, DELIVERY_POLICY, DISPLAY_NAME, FIFO_TOPIC, MESSAGE_SIZE, POLICY,
    THROUGHPUT_SCOPE, row,
};

pub use crate::wire::Map;

/// The attributes of a topic to be created.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewAttributes {
    /// The caller's attributes in canonical form. An existing topic is compared with these.
    pub given: Map,
    /// The attributes that the new topic gets.
    pub complete: Map,
}

/// Whether the attributes of a new topic ask for a FIFO topic.
pub(super) fn requests_fifo(given: &Map) -> bool {
    let requested = given.get(FIFO_TOPIC);
    requested.is_some_and(|value| value.eq_ignore_ascii_case("true"))
}

/// Checks the attributes of a new topic and completes them.
pub(super) fn of_new_topic(
    mut given: Map,
    fifo: bool,
    account: &AccountId,
) -> Result<NewAttributes, ApiError> {
    // Programs explicitly set FIFO attributes to false on standard topics.
    let denied = |name: &str| matches!(name, FIFO_TOPIC | CONTENT_BASED);
    given.retain(|name, value| fifo || !denied(name) || !value.eq_ignore_ascii_case("false"));
    let check = |(name, value): (String, String)| {
        let Some(row) = row(&name, fifo) else {
            return Err(AttributeError::Unknown(name));
        };
        Ok((name, row.canonical(value, account)?))
    };
    let given: Result<Map, AttributeError> = given.into_iter().map(check).collect();
    let given = given.map_err(AttributeError::of_new)?;
    let mut complete = given.clone();
    complete.retain(|_, value| !value.is_empty());
    if fifo {
        complete.entry(CONTENT_BASED.to_owned()).or_insert_with(|| "false".to_owned());
    }
    Ok(NewAttributes { given, complete })
}

/// A validated change of one attribute. An empty value removes the attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TopicAttributeChange {
    name: String,
    value: String,
}

impl TopicAttributeChange {
    pub(super) fn check(
        name: Option<String>,
        value: Option<String>,
        topic: &TopicRef,
    ) -> Result<TopicAttributeChange, ApiError> {
        let name = name.ok_or_else(|| missing("attributeName"))?;
        // A topic keeps its type.
        let row = row(&name, topic.name.is_fifo()).filter(|row| row.name != FIFO_TOPIC);
        let row = row.ok_or_else(|| AttributeError::Unknown(name.clone()).of_change())?;
        let value = row.canonical(value.unwrap_or_default(), &topic.account);
        let value = value.map_err(AttributeError::of_change)?;
        Ok(TopicAttributeChange { name, value })
    }

    /// The attribute with its new value.
    pub fn to_map(&self) -> Map {
        Map::from([(self.name.clone(), self.value.clone())])
    }

    /// Whether the topic's subscriptions matter for it.
    pub fn depends_on_subscriptions(&self) -> bool {
        self.name == MESSAGE_SIZE
    }

    /// Whether it sets, changes or removes the topic's archive.
    pub fn is_of_archive(&self) -> bool {
        self.name == table::ARCHIVE_POLICY
    }

    /// The attributes of a topic that now has `current`, after the change. `subscribed` are the
    /// protocols of its subscriptions.
    pub fn apply_to(
        self,
        current: &Map,
        subscribed: impl IntoIterator<Item = DeliveryProtocol>,
    ) -> Result<Map, ApiError> {
        let before = current.get(&self.name).map(String::as_str);
        if self.name == THROUGHPUT_SCOPE && before == Some("MessageGroup") && self.value == "Topic"
        {
            let reason =
                "Modifying FifoThroughputScope from MessageGroup to Topic is not supported";
            return Err(invalid(reason));
        }
        let mut after = current.clone();
        if self.value.is_empty() {
            after.remove(&self.name);
        } else {
            after.insert(self.name.clone(), self.value);
        }
        if self.name == MESSAGE_SIZE {
            check_large_messages(&TopicSettings::of(&after), subscribed)?;
        }
        Ok(after)
    }
}

/// Checks that all subscriptions can take the topic's largest messages.
pub(crate) fn check_large_messages(
    topic: &TopicSettings,
    subscribed: impl IntoIterator<Item = DeliveryProtocol>,
) -> Result<(), ApiError> {
    if topic.message_bytes_max <= MESSAGE_BYTES_DEFAULT {
        return Ok(());
    }
    let mut unfit: Vec<&str> = subscribed
        .into_iter()
        .filter(|protocol| !protocol.takes_large_messages())
        .map(DeliveryProtocol::as_str)
        .collect();
    unfit.sort_unstable();
    unfit.dedup();
    if unfit.is_empty() {
        return Ok(());
    }
    Err(invalid(format_args!(
        "{MESSAGE_SIZE} greater than {MESSAGE_BYTES_DEFAULT} bytes is not supported for the \
         following protocol: [{}]",
        unfit.join(", ")
    )))
}

/// How many subscriptions a topic has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SubscriptionTotals {
    /// Those that get messages.
    pub confirmed: u64,
    /// Those that wait for a confirmation.
    pub pending: u64,
    /// Those that ended a while ago.
    pub deleted: u64,
}

/// All attributes that a topic shows. `archive_begin` is the time of the oldest message in its
/// archive.
pub fn visible_attributes(
    topic: &TopicRef,
    attributes: &Map,
    subscriptions: SubscriptionTotals,
    archive_begin: Option<Timestamp>,
) -> Map {
    let mut visible_attributes = attributes.clone();
    let mut show = |name: &str, value: String| {
        visible_attributes.entry(name.to_owned()).or_insert(value);
    };
    show("TopicArn", topic.to_string());
    show("Owner", topic.account.to_string());
    show(POLICY, default_policy(topic));
    show(DISPLAY_NAME, String::new());
    show("EffectiveDeliveryPolicy", delivery::effective(attributes));
    show("SubscriptionsConfirmed", subscriptions.confirmed.to_string());
    show("SubscriptionsPending", subscriptions.pending.to_string());
    show("SubscriptionsDeleted", subscriptions.deleted.to_string());
    if let Some(begin) = archive_begin {
        show("BeginningArchiveTime", begin.to_string());
    }
    visible_attributes
}
