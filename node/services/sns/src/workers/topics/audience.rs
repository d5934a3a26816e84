//! Matches a topic's messages to its subscribers.

use std::collections::BTreeMap;
use std::sync::{Arc, Weak};

use api_sns::endpoint::DeliveryProtocol;
use api_sns::filter::{FilterInput, FilterMatcher, FilterMismatch, FilterPolicy};
use api_sns::notification::unsubscribe_url;
use api_sns::platform::EndpointRef;
use api_sns::subscription_arn::{SubscriptionId, SubscriptionRef};
use api_sns::subscription_attributes::SubscriptionSettings;
use api_sns::topic_arn::TopicRef;
use api_sqs::queue_arn::QueueArn;
use api_wire::endpoint::EndpointUrl;
use node_sqs::view::key_of;
use parking_lot::Mutex;
use raft::command::catalog::ResourceKey;
use raft::command::queue::{AcceptMessages, IncomingMessage, QueueOp, origin_of_subscription};
use raft::command::topic::{PartitionSpread, TopicSubscription};
use raft::group::Group;
use raft::machine::topic::Topic;
use raft::types::{GroupId, Millis};
use tokio::task::{JoinError, spawn_blocking};

use super::message::OutgoingTopicMessage;
use super::streams::SubscribedStream;

/// The parts of a subscription that delivery needs.
pub(super) struct TopicSubscriber {
    pub(super) number: u64,
    /// The number of ended subscriptions directly before this one.
    pub(super) ended_before: u64,
    /// The last part of the subscription's ARN.
    pub(super) id: SubscriptionId,
    /// The delivery protocol.
    pub(super) protocol: DeliveryProtocol,
    /// Selects the subscriber's text in a structured message: the protocol, or an app's platform.
    pub(super) text_key: &'static str,
    /// The endpoint, as it was subscribed.
    pub(super) address: String,
    /// The subscribed delivery stream, if any.
    pub(super) stream: Option<SubscribedStream>,
    /// The subscribed queue, if any. Other endpoints are served through the topic's delivery queue.
    pub(super) queue: Option<ResourceKey>,
    /// The partitions of the queue or stream over which messages are spread.
    pub(super) spreads: Vec<PartitionSpread>,
    /// Whether messages are delivered without an envelope.
    pub(super) raw: bool,
    /// The dead-letter queue.
    pub(super) dead_letters: Option<ResourceKey>,
    pub(super) unsubscribe_url: String,
    /// Messages up to this sequence are replayed to it.
    pub(super) replayed_until: u64,
    /// Only messages after this sequence are delivered.
    after: u64,
    /// If set, messages published after this time are not delivered.
    until: Option<Millis>,
}

impl TopicSubscriber {
    /// The command that makes a partition accept the subscription's messages or dead letters.
    pub(super) fn accept(
        &self,
        topic: GroupId,
        dead_letters: bool,
        messages: Vec<IncomingMessage>,
    ) -> QueueOp {
        QueueOp::Accept(AcceptMessages {
            origin: origin_of_subscription(topic, self.number, dead_letters),
            messages,
            ended_before: self.ended_before,
        })
    }

    pub(super) fn is_queue_with_envelopes(&self) -> bool {
        self.queue.is_some() && !self.raw
    }

    /// Whether a message is within the subscription's range.
    pub(super) fn is_for(&self, message: &OutgoingTopicMessage) -> bool {
        let is_too_late = self.until.is_some_and(|until| message.published() > until);
        self.after < message.sequence && !is_too_late
    }
}

/// The subscribers of a topic.
pub(super) struct TopicAudience {
    pub(super) subscribers: BTreeMap<u64, TopicSubscriber>,
    /// Subscribers without a filter policy.
    unfiltered: Vec<u64>,
    /// Subscribers with one.
    filtered: Vec<u64>,
    /// Whether a queue gets envelopes.
    has_envelopes: bool,
    matcher: FilterMatcher<u64>,
}

impl TopicAudience {
    fn new<'a>(
        topic: &TopicRef,
        endpoint: &EndpointUrl,
        subscriptions: impl Iterator<Item = &'a Arc<TopicSubscription>>,
    ) -> TopicAudience {
        let (mut subscribers, mut unfiltered) = (BTreeMap::new(), Vec::new());
        let mut policies = Vec::new();
        let mut last = 0;
        for subscription in subscriptions {
            let number = subscription.number;
            let before = std::mem::replace(&mut last, number);
            let settings = SubscriptionSettings::of(&subscription.attributes);
            let Some(mut subscriber) = subscriber(topic, endpoint, subscription, &settings) else {
                continue;
            };
            // Gaps in the numbering are subscriptions that have ended.
            subscriber.ended_before = number - before - 1;
            match settings.filter.map(|(text, scope)| FilterPolicy::parse(&text, scope)) {
                None => unfiltered.push(number),
                Some(Ok(policy)) => policies.push((number, policy)),
                // The API rejects such policies. Deliver nothing rather than unwanted messages.
                Some(Err(error)) => {
                    tracing::error!(%topic, number, %error, "cannot parse a filter policy");
                }
            }
            subscribers.insert(number, subscriber);
        }
        let filtered = policies.iter().map(|(number, _)| *number).collect();
        let policies = policies.iter().map(|(number, policy)| (*number, policy));
        TopicAudience {
            has_envelopes: subscribers.values().any(TopicSubscriber::is_queue_with_envelopes),
            subscribers,
            unfiltered,
            filtered,
            matcher: FilterMatcher::new(policies),
        }
    }

    /// Counts the messages that each policy rejected, given those that it matched.
    pub(super) fn rejections(
        &self,
        messages: &[OutgoingTopicMessage],
        shares: &BTreeMap<u64, Vec<&OutgoingTopicMessage>>,
    ) -> Vec<(SubscriptionId, u64)> {
        let rejections = self.filtered.iter().filter_map(|number| {
            let to = &self.subscribers[number];
            let first = messages.partition_point(|message| message.sequence <= to.after);
            let offered = messages[first..].partition_point(|message| to.is_for(message));
            let rejected = offered.saturating_sub(shares.get(number).map_or(0, Vec::len));
            (rejected > 0).then_some((to.id, rejected as u64))
        });
        rejections.collect()
    }

    /// Finds the subscribers that get a message.
    pub(super) fn of_message(&self, message: &OutgoingTopicMessage) -> MessageReceivers {
        let filtered = self
            .matcher
            .filter(&FilterInput { attributes: &message.attributes, body: message.text() });
        let all = self.unfiltered.iter().copied().chain(filtered.matching);
        let all = all.filter(|number| self.subscribers[number].is_for(message));
        let unmatched = filtered.unmatched.into_iter();
        MessageReceivers {
            numbers: all.collect(),
            unmatched: unmatched.map(|(why, count)| (why, count as u64)).collect(),
        }
    }
}

/// The subscribers that get a message.
pub(super) struct MessageReceivers {
    /// The numbers of the subscriptions.
    pub(super) numbers: Vec<u64>,
    /// The number of subscribers excluded by their filter policy, by reason.
    pub(super) unmatched: Vec<(FilterMismatch, u64)>,
}

fn subscriber(
    topic: &TopicRef,
    endpoint: &EndpointUrl,
    subscription: &TopicSubscription,
    settings: &SubscriptionSettings,
) -> Option<TopicSubscriber> {
    if subscription.is_pending() {
        return None;
    }
    let protocol = DeliveryProtocol::named(&subscription.protocol)?;
    let queue = match protocol {
        DeliveryProtocol::Sqs => Some(QueueArn::read(&subscription.endpoint)?.0),
        _ => None,
    };
    let stream = match protocol {
        DeliveryProtocol::Firehose => {
            Some(SubscribedStream::new(&subscription.endpoint, settings.role.clone()?)?)
        }
        _ => None,
    };
    let text_key = match protocol {
        DeliveryProtocol::Application => {
            let device = EndpointRef::read(&subscription.endpoint)?;
            device.application.platform.as_str()
        }
        _ => protocol.as_str(),
    };
    let id = SubscriptionId(subscription.id.as_ref().try_into().ok()?);
    let arn = SubscriptionRef { topic: topic.clone(), id };
    let dead_letters = settings.dead_letters.as_ref();
    Some(TopicSubscriber {
        number: subscription.number,
        ended_before: 0,
        id,
        protocol,
        text_key,
        address: subscription.endpoint.clone(),
        stream,
        queue: queue.as_ref().map(key_of),
        spreads: subscription.spreads.clone(),
        raw: settings.raw,
        dead_letters: dead_letters.map(|QueueArn(queue)| key_of(queue)),
        unsubscribe_url: unsubscribe_url(endpoint, &arn.to_string()),
        replayed_until: subscription.replayed_until,
        after: subscription.after,
        until: (subscription.until_ms > 0).then_some(Millis(subscription.until_ms)),
    })
}

/// Maximum subscriptions to process inline. More would block a runtime thread long enough for
/// publishers to notice.
const AT_ONCE_MAX: usize = 256;

/// Audiences by topic, until their subscriptions change.
#[derive(Default)]
pub(super) struct AudienceCache(Mutex<BTreeMap<GroupId, Known>>);

struct Known {
    /// Subscription versions restart when a replica is opened.
    replica: Weak<Group>,
    version: u64,
    audience: Arc<TopicAudience>,
}

/// A snapshot of a topic's subscriptions.
pub(super) enum AudienceSnapshot {
    Known(Arc<TopicAudience>),
    Changed(u64, Vec<Arc<TopicSubscription>>),
}

impl AudienceSnapshot {
    /// Whether any queue may get envelopes. True if that is not known yet.
    pub(super) fn may_have_envelopes(&self) -> bool {
        match self {
            AudienceSnapshot::Known(audience) => audience.has_envelopes,
            AudienceSnapshot::Changed(..) => true,
        }
    }
}

impl AudienceCache {
    /// Call this while reading the messages, so that both come from the same state.
    pub(super) fn find(&self, group: &Arc<Group>, topic: &Topic) -> AudienceSnapshot {
        let version = topic.subscriptions_version();
        let all = self.0.lock();
        let known = all.get(&group.id()).filter(|known| {
            known.version == version && known.replica.as_ptr() == Arc::as_ptr(group)
        });
        match known {
            Some(known) => AudienceSnapshot::Known(known.audience.clone()),
            None => AudienceSnapshot::Changed(version, topic.subscriptions().cloned().collect()),
        }
    }

    /// Returns the cached audience, or builds a new one.
    ///
    /// # Errors
    /// If the node shuts down meanwhile.
    pub(super) async fn resolve(
        &self,
        group: &Arc<Group>,
        topic: &TopicRef,
        endpoint: &EndpointUrl,
        found: AudienceSnapshot,
    ) -> Result<Arc<TopicAudience>, JoinError> {
        let (version, subscriptions) = match found {
            AudienceSnapshot::Known(audience) => return Ok(audience),
            AudienceSnapshot::Changed(version, subscriptions) => (version, subscriptions),
        };
        let (topic, endpoint) = (topic.clone(), endpoint.clone());
        let is_large = subscriptions.len() > AT_ONCE_MAX;
        let new = move || Arc::new(TopicAudience::new(&topic, &endpoint, subscriptions.iter()));
        let audience = if is_large { spawn_blocking(new).await? } else { new() };
        let known = Known { replica: Arc::downgrade(group), version, audience: audience.clone() };
        let mut all = self.0.lock();
        // Drop the entries of closed replicas.
        all.retain(|_, known| known.replica.strong_count() > 0);
        all.insert(group.id(), known);
        Ok(audience)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_subscriber_knows_which_subscriptions_before_it_have_ended() {
        let topic = TopicRef::read("arn:aws:sns:us-east-1:000000000000:news").unwrap();
        let subscription = |number, token: &str| {
            Arc::new(TopicSubscription {
                number,
                id: vec![7; 16].into(),
                protocol: "sqs".into(),
                endpoint: format!("arn:aws:sqs:us-east-1:000000000000:q{number}"),
                token: token.into(),
                ..TopicSubscription::default()
            })
        };
        // The fifth one waits to be confirmed.
        let all = [(3, ""), (4, ""), (5, "token"), (8, "")];
        let all = all.map(|(number, token)| subscription(number, token));
        let endpoint = EndpointUrl::parse("http://localhost").unwrap();
        let audience = TopicAudience::new(&topic, &endpoint, all.iter());
        let ended = audience.subscribers.values();
        let ended = ended.map(|subscriber| (subscriber.number, subscriber.ended_before));
        assert!(ended.eq([(3, 2), (4, 0), (8, 2)]));
    }
}
