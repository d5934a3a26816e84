//! Unsubscribe. A subscription that does not exist is no error.

use api_sns::endpoint::Protocol;
use api_sns::errors;
use api_sns::unsubscribe::{Input, Output};
use raft::command::topic::{DeliveryKind, Subscription, TopicOp, Unsubscribe};

use super::{Context, Result, ask_topic, confirmations, find_subscription};

pub(super) async fn unsubscribe(context: &Context<'_>, input: Input) -> Result<Output> {
    let found = find_subscription(context, &input.subscription).await;
    let (topic, subscription) = match found {
        Err(error) if error == errors::subscription_does_not_exist() => return Ok(Output {}),
        found => found?,
    };
    if subscription.is_pending() {
        return Err(errors::subscription_is_pending());
    }
    if subscription.authenticated && context.call.caller.access_key.is_none() {
        return Err(errors::unsubscribe_needs_signature());
    }
    let token = match asks_endpoint(context, &subscription) {
        true => confirmations::new_token(&topic)?,
        false => String::new(),
    };
    let end = Unsubscribe {
        id: subscription.id.clone(),
        token: token.clone(),
    };
    ask_topic(context, &topic, TopicOp::Unsubscribe(end)).await?;
    if !token.is_empty() {
        let (name, kind) = (&input.subscription.topic, DeliveryKind::UnsubscribeConfirmation);
        confirmations::send(context, name, &topic, &subscription, kind, &token).await?;
    }
    Ok(Output {})
}

/// AWS lets an endpoint restore a subscription that somebody else than its owner has ended, such as
/// who followed the link in a message.
fn asks_endpoint(context: &Context<'_>, subscription: &Subscription) -> bool {
    let caller = &context.call.caller;
    let is_owner = caller.access_key.is_some() && caller.account.as_str() == subscription.owner;
    let protocol = Protocol::named(&subscription.protocol);
    !is_owner && matches!(protocol, Some(Protocol::Http | Protocol::Https))
}
