//! Resolves a message's destination and retry policy.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_sns::delivery_policy::{EffectivePolicy, RetryPolicy};
use api_sns::delivery_status::StatusLog;
use api_sns::endpoint::DeliveryProtocol;
use api_sns::subscription_arn::{SubscriptionId, SubscriptionRef};
use api_sns::subscription_attributes::{CREATED_FUNCTION, SubscriptionSettings};
use api_sns::topic_attributes::SignatureVersion;
use bytes::Bytes;
use node_core::routing::catalog::CatalogView;
use node_core::routing::router::RouteError;
use node_sqs::view::key_of;
use parking_lot::Mutex;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::topic::{DeliveryFields, ListTopicSubscriptions, TopicSubscription};
use raft::types::GroupId;
use tokio::sync::OnceCell;
use tokio::time::Instant;

use super::EndpointWorker;
use super::outbound::is_confirmation;
use super::recipient::{DeliveryRecipient, recipient};
use crate::view::{TopicResource, TopicView, TopicViewExt, text_messages_key, topic_of};

/// How long a subscription is cached. Changes and deletions may go unnoticed for this long.
const FRESH: Duration = Duration::from_secs(5);
/// The cache size at which stale subscriptions are removed.
const KNOWN_MAX: usize = 10_000;

/// A message's destination and delivery settings.
pub(super) struct DeliveryTarget {
    pub(super) to: DeliveryRecipient,
    pub(super) retries: RetryPolicy,
    pub(super) per_second_max: Option<u32>,
    /// The queue for messages that cannot be delivered.
    pub(super) dead_letters: Option<ResourceKey>,
    /// `None` for a message published directly to the endpoint.
    pub(super) subscribed: Option<SubscriptionDetails>,
    /// Which deliveries are logged.
    pub(super) log: StatusLog,
}

/// The subscription details needed to format a message.
pub(super) struct SubscriptionDetails {
    pub(super) topic_arn: String,
    pub(super) arn: String,
    pub(super) raw: bool,
    pub(super) has_created_function: bool,
    pub(super) content_type: String,
    pub(super) signature: SignatureVersion,
}

impl DeliveryTarget {
    /// The target's name in logs.
    pub(super) fn name(&self) -> String {
        match (&self.subscribed, &self.to) {
            (Some(subscribed), _) => subscribed.arn.clone(),
            (None, DeliveryRecipient::Device(device)) => device.to_string(),
            // Phone numbers are personal data.
            (None, _) => "a phone".to_owned(),
        }
    }
}

/// The result of a subscription lookup: `None` if the subscription has ended.
type Found = Arc<OnceCell<Option<Arc<DeliveryTarget>>>>;

/// Recently looked-up subscriptions, by topic group and subscription id.
#[derive(Default)]
pub(super) struct DeliveryTargetCache(Mutex<BTreeMap<(GroupId, Bytes), (Instant, Found)>>);

impl DeliveryTargetCache {
    fn slot(&self, topic: GroupId, id: &Bytes) -> Found {
        let (mut known, now) = (self.0.lock(), Instant::now());
        if known.len() >= KNOWN_MAX {
            known.retain(|_, (fetched, _)| now.duration_since(*fetched) < FRESH);
        }
        let (fetched, found) =
            known.entry((topic, id.clone())).or_insert_with(|| (now, Found::default()));
        if now.duration_since(*fetched) >= FRESH {
            (*fetched, *found) = (now, Found::default());
        }
        found.clone()
    }
}

impl EndpointWorker {
    /// Resolves the target of a message from `sender`. Returns `None` if its subscription has
    /// ended.
    ///
    /// # Errors
    /// If the topic does not answer.
    pub(super) async fn target(
        &self,
        sender: &ResourceKey,
        fields: &DeliveryFields,
    ) -> Result<Option<Arc<DeliveryTarget>>, RouteError> {
        let catalog = &self.internal.catalog;
        if sender.resource_type() != ResourceType::Topic {
            return Ok(direct_target(catalog, sender, fields).map(Arc::new));
        }
        let Some(view) = catalog.local_resource::<TopicResource>(sender) else {
            return Ok(None);
        };
        if is_confirmation(fields) {
            return Ok(confirmed(catalog, sender, &view, fields).map(Arc::new));
        }
        let group = view.log().group;
        let fetch = async || {
            let list = ListTopicSubscriptions {
                id: fields.subscription.clone(),
                max: 1,
                ..ListTopicSubscriptions::default()
            };
            let mut listed = self.internal.subscriptions(group, list).await?;
            let found = listed.subscriptions.pop().filter(|found| !found.is_pending());
            Ok(found.and_then(|found| subscribed(catalog, sender, &view, &found)).map(Arc::new))
        };
        let slot = self.targets.slot(group, &fields.subscription);
        slot.get_or_try_init(fetch).await.cloned()
    }
}

/// The target of a notification.
fn subscribed(
    catalog: &CatalogView,
    topic: &ResourceKey,
    view: &TopicView,
    found: &TopicSubscription,
) -> Option<DeliveryTarget> {
    let protocol = DeliveryProtocol::named(&found.protocol)?;
    let settings = SubscriptionSettings::of(&found.attributes);
    let attributes = &view.record.attributes;
    let policy = EffectivePolicy::of_attributes(attributes, &found.attributes);
    let is_http = matches!(protocol, DeliveryProtocol::Http | DeliveryProtocol::Https);
    let retries = if is_http { policy.healthy_retry_policy } else { RetryPolicy::of(protocol) };
    let throttle = policy.throttle_policy.filter(|_| is_http);
    let content_type = policy.request_policy.header_content_type;
    Some(DeliveryTarget {
        to: recipient(catalog, topic, protocol, &found.endpoint)?,
        retries,
        per_second_max: throttle.map(|throttle| throttle.max_receives_per_second),
        dead_letters: settings.dead_letters.map(|queue| key_of(&queue.0)),
        subscribed: Some(SubscriptionDetails {
            raw: settings.raw,
            has_created_function: found.attributes.contains_key(CREATED_FUNCTION),
            ..subscription(topic, view, &found.id, content_type)?
        }),
        log: match protocol {
            DeliveryProtocol::Sms => of_texts(catalog, topic),
            _ => StatusLog::of_topic(attributes, protocol),
        },
    })
}

/// The target of a confirmation, whose subscription is pending or has ended.
fn confirmed(
    catalog: &CatalogView,
    topic: &ResourceKey,
    view: &TopicView,
    fields: &DeliveryFields,
) -> Option<DeliveryTarget> {
    let protocol = DeliveryProtocol::named(&fields.protocol).unwrap_or(DeliveryProtocol::Http);
    let policy = EffectivePolicy::of_attributes(&view.record.attributes, &BTreeMap::new());
    let content_type = fields.content_type.clone();
    Some(DeliveryTarget {
        to: recipient(catalog, topic, protocol, &fields.endpoint)?,
        retries: match protocol {
            DeliveryProtocol::Http => policy.healthy_retry_policy,
            _ => RetryPolicy::of(protocol),
        },
        per_second_max: None,
        dead_letters: None,
        subscribed: Some(subscription(topic, view, &fields.subscription, content_type)?),
        log: StatusLog::default(),
    })
}

/// The target of a message published directly to one endpoint.
fn direct_target(
    catalog: &CatalogView,
    sender: &ResourceKey,
    fields: &DeliveryFields,
) -> Option<DeliveryTarget> {
    let protocol = match sender.resource_type() {
        ResourceType::PlatformApplication => DeliveryProtocol::Application,
        _ => DeliveryProtocol::Sms,
    };
    Some(DeliveryTarget {
        to: recipient(catalog, sender, protocol, &fields.endpoint)?,
        retries: RetryPolicy::of(protocol),
        per_second_max: None,
        dead_letters: None,
        subscribed: None,
        log: match protocol {
            DeliveryProtocol::Application => catalog
                .read(|c| Some(StatusLog::of_application(&c.resource(sender)?.attributes)))
                .unwrap_or_default(),
            _ => of_texts(catalog, sender),
        },
    })
}

/// The delivery status log settings for an account's SMS messages.
fn of_texts(catalog: &CatalogView, sender: &ResourceKey) -> StatusLog {
    let key = text_messages_key(&sender.account, &sender.region);
    let log = catalog.read(|c| Some(StatusLog::of_text_messages(&c.resource(&key)?.attributes)));
    log.unwrap_or_default()
}

fn subscription(
    key: &ResourceKey,
    view: &TopicView,
    id: &[u8],
    content_type: String,
) -> Option<SubscriptionDetails> {
    let topic = topic_of(key)?;
    let topic_arn = topic.to_string();
    let id = SubscriptionId(id.try_into().ok()?);
    Some(SubscriptionDetails {
        topic_arn,
        arn: SubscriptionRef { topic, id }.to_string(),
        raw: false,
        has_created_function: false,
        content_type,
        signature: view.settings.signature_version,
    })
}
