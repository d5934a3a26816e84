//! Subscribe. A resource of an account, such as a queue, gets messages at once. HTTP endpoints and
//! email addresses have to confirm that they want them. The same call asks them again.

use std::time::Duration;

use api_sns::endpoint::{Endpoint, Protocol};
use api_sns::errors;
use api_sns::platform::EndpointRef;
use api_sns::subscribe::{Input, Output};
use api_sns::subscription_attributes::SubscriptionSettings;
use raft::command::topic::{
    DeliveryKind, Subscribe, Subscription, TopicAnswer, TopicOp, TopicRefusal,
};

use super::companions::{find_or_make, until_all_deliver};
use super::platform::find_device;
use super::set_subscription_attributes::replay;
use super::{
    Context, Result, ask_topic, confirmations, find_topic, gateways, subscription_ref,
    unexpected_reply,
};
use crate::view::{Deliveries, PlatformApplication, Topic, application_key, deliveries_key};

/// How long a call waits for the key that signs notifications. Making it usually takes less than a
/// second.
const KEY_TIMEOUT: Duration = Duration::from_secs(5);

pub(super) async fn subscribe(context: &Context<'_>, input: Input) -> Result<Output> {
    let topic = find_topic(context, &input.topic).await?;
    input.check_with(&topic.settings)?;
    let protocol = input.endpoint.protocol;
    check(context, &input.endpoint).await?;
    let signing = &context.service.signing;
    if protocol != Protocol::Sqs {
        find_or_make::<Deliveries<Topic>>(context, &deliveries_key(&input.topic)).await?;
    } else if signing.for_queues(&topic.settings).is_some()
        && !SubscriptionSettings::of(&input.attributes).raw
    {
        // Then the first message need not wait for the key, or for the catalog that keeps it.
        // Without a key the subscription is made all the same.
        signing.has_key(KEY_TIMEOUT).await;
    }
    let token = match protocol.needs_confirmation() {
        true => confirmations::new_token(&topic)?,
        false => String::new(),
    };
    let quotas = &context.backend.limits.quotas;
    let quota = match topic.settings.fifo {
        true => quotas.fifo_subscriptions,
        false => quotas.subscriptions,
    };
    let subscribe = Subscribe {
        // A topic cannot count further than a `u32` anyway.
        quota: u32::try_from(quota).ok(),
        subscription: Some(Subscription {
            protocol: protocol.to_string(),
            endpoint: input.endpoint.address,
            owner: context.call.caller.account.to_string(),
            principal: context.call.caller.principal_arn(),
            attributes: input.attributes.clone(),
            token,
            ..Subscription::default()
        }),
        replay: SubscriptionSettings::of(&input.attributes).replay.map(replay),
        given: input.attributes,
    };
    let subscription = match ask_topic(context, &topic, TopicOp::Subscribe(subscribe)).await? {
        TopicAnswer::Subscription(subscription) => subscription,
        TopicAnswer::Refused(why) => {
            return Err(match TopicRefusal::try_from(why) {
                Ok(TopicRefusal::SubscriptionDiffers) => {
                    errors::subscription_has_other_attributes()
                }
                Ok(TopicRefusal::TooManySubscriptions) => errors::too_many_subscriptions(),
                Ok(TopicRefusal::TooManyReminders) => context.call.framing.throttled(),
                _ => unexpected_reply(&why),
            });
        }
        other => return Err(unexpected_reply(&other)),
    };
    if subscription.is_pending() {
        let (kind, token) = (DeliveryKind::SubscriptionConfirmation, &subscription.token);
        confirmations::send(context, &input.topic, &topic, &subscription, kind, token).await?;
    }
    let arn = subscription_ref(&input.topic, &subscription)?;
    Ok(Output::new(&arn, subscription.is_pending(), input.return_arn))
}

/// Checks that messages can reach an endpoint. A queue may come later.
async fn check(context: &Context<'_>, endpoint: &Endpoint) -> Result<()> {
    gateways::check(context, endpoint.protocol)?;
    if !matches!(
        endpoint.protocol,
        Protocol::Sqs | Protocol::Http | Protocol::Https
    ) {
        until_all_deliver(context).await?;
    }
    match endpoint.protocol {
        Protocol::Lambda => gateways::check_function(context, &endpoint.address),
        Protocol::Application => {
            let device = EndpointRef::read(&endpoint.address);
            let device = device.ok_or_else(errors::endpoint_does_not_exist)?;
            let key = application_key(&device.application);
            let found = match context.resource::<PlatformApplication>(&key).await? {
                Some(application) => find_device(context, &application, &device).await?,
                None => None,
            };
            let missing = || errors::no_endpoint_to_subscribe(&device);
            found.map(drop).ok_or_else(missing)
        }
        _ => Ok(()),
    }
}
