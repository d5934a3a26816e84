//! SetSubscriptionAttributes.

use api_sns::errors;
use api_sns::set_subscription_attributes::{Input, Output};
use api_wire::timestamp::Timestamp;
use raft::command::topic::{Replay, SetSubscription, TopicAnswer, TopicOp};

use super::list_subscriptions::endpoint;
use super::{Context, Result, ask_topic, find_subscription, unexpected_reply};

pub(super) async fn set_subscription_attributes(
    context: &Context<'_>,
    input: Input,
) -> Result<Output> {
    let (topic, subscription) = find_subscription(context, &input.subscription).await?;
    let before = &subscription.attributes;
    let endpoint = endpoint(&subscription)?;
    let replay = input.change.replay().map(replay);
    let mut changes = input.change.against(before, &endpoint, &topic.settings)?;
    for name in before.keys() {
        // An empty value removes an attribute.
        changes.entry(name.clone()).or_default();
    }
    changes.retain(|name, value| before.get(name).map_or("", String::as_str) != value);
    let set = SetSubscription {
        id: subscription.id.clone(),
        changes,
        replay,
    };
    match ask_topic(context, &topic, TopicOp::SetSubscription(set)).await? {
        TopicAnswer::Subscription(_) => Ok(Output {}),
        // The only refusal: it has ended meanwhile.
        TopicAnswer::Refused(_) => Err(errors::subscription_does_not_exist()),
        other => Err(unexpected_reply(&other)),
    }
}

/// A replay as the topic's machine has it.
pub(super) fn replay(replay: api_sns::subscription_attributes::Replay) -> Replay {
    Replay {
        from_ms: replay.from.as_millis(),
        until_ms: replay.until.map_or(0, Timestamp::as_millis),
    }
}
