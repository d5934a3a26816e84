//! Lists subscriptions.

use api_sns::endpoint::{DeliveryProtocol, SubscriptionEndpoint};
use api_sns::page::{AccountListing, PAGE_LENGTH};
use api_sns::subscription_arn::SubscriptionRef;
use api_sns::topic_arn::TopicRef;
use api_sns::{
    ListSubscriptionsByTopicOutput, ListSubscriptionsInput, ListSubscriptionsOutput,
    ListedSubscription, TopicSubscriptionListing,
};
use api_wire::types::AccountId;
use futures::future::join_all;
use raft::command::topic::{ListTopicSubscriptions, TopicSubscription};

use super::topics::own_topics;
use super::{
    Context, Result, current_topic, read_subscriptions, subscription_ref, unexpected_reply,
};
use crate::view::{TopicResource, TopicView, topic_key};

/// Number of topics queried concurrently.
const TOPICS_AT_ONCE: usize = 16;

/// Lists the subscriptions of the caller's topics. The catalog does not store subscriptions, so
/// topics are queried in name order until the page is full.
pub(super) async fn list_subscriptions(
    context: &Context<'_>,
    input: AccountListing<ListSubscriptionsInput>,
) -> Result<ListSubscriptionsOutput> {
    let after = input.page.after();
    // Start with the topic on which the previous page ended.
    let mut topics: Vec<TopicRef> = after.iter().map(|last| last.topic.clone()).collect();
    let first = after.map(|last| &last.topic.name);
    topics.extend(own_topics(context, first, usize::MAX).await?);
    let mut listed = Vec::new();
    for topics in topics.chunks(TOPICS_AT_ONCE) {
        let requests = topics.iter().map(|topic| {
            let after = after.filter(|last| last.topic == *topic);
            list_if_exists(context, topic, after)
        });
        for of_topic in join_all(requests).await {
            listed.extend(of_topic?);
        }
        if listed.len() > PAGE_LENGTH {
            break;
        }
    }
    Ok(ListSubscriptionsOutput::new(&input.page, listed.into_iter()))
}

async fn list_if_exists(
    context: &Context<'_>,
    topic: &TopicRef,
    after: Option<&SubscriptionRef>,
) -> Result<Vec<ListedSubscription>> {
    match context.resource::<TopicResource>(&topic_key(topic)).await? {
        Some(view) => of_topic(context, topic, &view, after).await,
        // The topic was deleted meanwhile.
        None => Ok(Vec::new()),
    }
}

/// Lists one page of a topic's subscriptions, plus one extra entry.
pub(super) async fn of_topic(
    context: &Context<'_>,
    topic: &TopicRef,
    view: &TopicView,
    after: Option<&SubscriptionRef>,
) -> Result<Vec<ListedSubscription>> {
    let list = ListTopicSubscriptions {
        after: after.map_or_else(Vec::new, |last| last.id.0.to_vec()).into(),
        max: PAGE_LENGTH as u32 + 1,
        ..ListTopicSubscriptions::default()
    };
    let subscriptions = read_subscriptions(context, view, list).await?.subscriptions;
    let listed = subscriptions.iter().map(|one| listed(topic, one));
    listed.collect()
}

fn listed(topic: &TopicRef, subscription: &TopicSubscription) -> Result<ListedSubscription> {
    Ok(ListedSubscription {
        subscription: subscription_ref(topic, subscription)?,
        owner: owner(subscription)?,
        endpoint: endpoint(subscription)?,
        pending: subscription.is_pending(),
    })
}

/// The account that subscribed.
pub(super) fn owner(subscription: &TopicSubscription) -> Result<AccountId> {
    AccountId::parse(&subscription.owner).ok_or_else(|| unexpected_reply(subscription))
}

/// The subscribed endpoint.
pub(super) fn endpoint(subscription: &TopicSubscription) -> Result<SubscriptionEndpoint> {
    let protocol = DeliveryProtocol::named(&subscription.protocol);
    Ok(SubscriptionEndpoint {
        protocol: protocol.ok_or_else(|| unexpected_reply(subscription))?,
        address: subscription.endpoint.clone(),
    })
}

pub(super) async fn list_subscriptions_by_topic(
    context: &Context<'_>,
    input: TopicSubscriptionListing,
) -> Result<ListSubscriptionsByTopicOutput> {
    let topic = current_topic(context, &input.topic).await?;
    let after = input.page.after();
    let listed = of_topic(context, &input.topic, &topic, after).await?;
    Ok(ListSubscriptionsOutput::new(&input.page, listed.into_iter()).into())
}
