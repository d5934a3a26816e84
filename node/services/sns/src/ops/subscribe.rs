//! Creates, confirms and ends subscriptions.

use std::time::Duration;

use api_sns::endpoint::{DeliveryProtocol, SubscriptionEndpoint};
use api_sns::platform::EndpointRef;
use api_sns::subscription_attributes::{CREATED_FUNCTION, SubscriptionSettings};
use api_sns::{
    ConfirmSubscriptionOutput, ConfirmationAttempt, EmptyOutput, NewSubscription, OnSubscription,
    SubscribeOutput, UnsubscribeInput, errors,
};
use bytes::Bytes;
use node_core::service::functions::FunctionLocation;
use node_core::service::update::AttributeStrings;
use raft::command::topic::{
    ConfirmSubscription, CreateSubscription, DeliveryKind, EndSubscription, TopicAnswer, TopicOp,
    TopicRejection, TopicSubscription,
};

use super::companions::find_or_make_with;
use super::confirmations::{self, link_key};
use super::platform::find_device;
use super::subscription_attributes::replay;
use super::{
    Context, Result, call_topic, find_subscription, find_topic, subscription_ref, unexpected_reply,
};
use crate::links::{LinkKey, issuer_of};
use crate::view::{
    DeliveryQueue, PlatformApplication, TopicResource, TopicView, TopicViewExt, application_key,
    deliveries_key, topic_key,
};

/// How long a call waits for the signing key. Generating it usually takes less than a second.
const KEY_TIMEOUT: Duration = Duration::from_secs(5);

/// The caller's own resource gets messages immediately. HTTP endpoints, email addresses and queues
/// of other accounts must confirm first. Repeating the call resends the confirmation.
pub(super) async fn subscribe(
    context: &Context<'_>,
    input: NewSubscription,
) -> Result<SubscribeOutput> {
    let topic = find_topic(context, &input.topic).await?;
    input.check_with(&topic.settings)?;
    check_endpoint(context, &input.endpoint).await?;
    let wanted = prepare(context, &input, &topic).await?;
    let quotas = &context.backend.limits.quotas;
    let quota = if topic.settings.fifo { quotas.fifo_subscriptions } else { quotas.subscriptions };
    let subscribe = CreateSubscription {
        // A topic counts subscriptions in a `u32` anyway.
        quota: u32::try_from(quota).ok(),
        subscription: Some(wanted),
        replay: SubscriptionSettings::of(&input.attributes).replay.map(replay),
        given: input.attributes,
    };
    let subscription = match call_topic(context, &topic, TopicOp::Subscribe(subscribe)).await? {
        TopicAnswer::Subscription(subscription) => subscription,
        TopicAnswer::Rejected(reason) => {
            return Err(match TopicRejection::try_from(reason) {
                Ok(TopicRejection::SubscriptionDiffers) => {
                    errors::subscription_has_other_attributes()
                }
                Ok(TopicRejection::TooManySubscriptions) => errors::too_many_subscriptions(),
                Ok(TopicRejection::TooManyReminders) => context.call.framing.throttled(),
                _ => unexpected_reply(&reason),
            });
        }
        other => return Err(unexpected_reply(&other)),
    };
    if subscription.is_pending() {
        let (kind, token) = (DeliveryKind::SubscriptionConfirmation, &subscription.token);
        if let Some(queue) = input.endpoint.queue() {
            confirmations::send_to_queue(context, &input.topic, &topic, &queue.0, token).await?;
        } else {
            confirmations::send(context, &input.topic, &topic, &subscription, kind, token).await?;
        }
    }
    let arn = subscription_ref(&input.topic, &subscription)?;
    Ok(SubscribeOutput::new(&arn, subscription.is_pending(), input.return_arn))
}

/// Creates what a subscription's deliveries need, and returns the subscription to store.
async fn prepare(
    context: &Context<'_>,
    input: &NewSubscription,
    topic: &TopicView,
) -> Result<TopicSubscription> {
    let (protocol, env) = (input.endpoint.protocol, &context.backend.env);
    let needs_confirmation = input.endpoint.needs_confirmation(&context.call.caller.account);
    let mut subscription = TopicSubscription {
        protocol: protocol.to_string(),
        endpoint: input.endpoint.address.clone(),
        owner: context.call.caller.account.to_string(),
        principal: context.requester.identity.principal.arn().to_owned(),
        attributes: stored_attributes(context, input).await?,
        ..TopicSubscription::default()
    };
    let signing = &context.service.signing;
    if needs_confirmation || !matches!(protocol, DeliveryProtocol::Sqs | DeliveryProtocol::Firehose)
    {
        let (key, attributes) = (deliveries_key(&input.topic), LinkKey::new_attributes(env));
        find_or_make_with::<DeliveryQueue<TopicResource>>(context, &key, attributes).await?;
    } else if protocol == DeliveryProtocol::Sqs
        && signing.for_queues(&topic.settings).is_some()
        && !SubscriptionSettings::of(&input.attributes).raw
    {
        // Prepare the key now, so that the first message need not wait for it or for the catalog.
        // The subscription succeeds even without a key.
        signing.has_key(KEY_TIMEOUT).await;
    }
    if needs_confirmation {
        let key = link_key(context, &input.topic).await?;
        subscription.id = Bytes::copy_from_slice(&key.new_id(env));
        subscription.token = key.new_token(topic.log().group)?;
    }
    Ok(subscription)
}

/// Checks that messages can reach an endpoint. A queue need not exist yet.
async fn check_endpoint(context: &Context<'_>, endpoint: &SubscriptionEndpoint) -> Result<()> {
    check_gateway(context, endpoint.protocol)?;
    match endpoint.protocol {
        DeliveryProtocol::Application => {
            let device = EndpointRef::read(&endpoint.address);
            let device = device.ok_or_else(errors::endpoint_does_not_exist)?;
            let key = application_key(&device.application);
            let found = match context.resource::<PlatformApplication>(&key).await? {
                Some(application) => find_device(context, &application, &device).await?,
                None => None,
            };
            let missing = || errors::no_endpoint_to_subscribe(&device);
            found.ok_or_else(missing)?;
            let platform = device.application.platform;
            let unreachable = || errors::no_push_service("Endpoint", platform);
            platform.is_reachable().then_some(()).ok_or_else(unreachable)
        }
        _ => Ok(()),
    }
}

/// As on AWS, the token decides: `TopicArn` only has to be in the same region.
pub(super) async fn confirm_subscription(
    context: &Context<'_>,
    input: ConfirmationAttempt,
) -> Result<ConfirmSubscriptionOutput> {
    let unknown = || {
        // This only records the denial. The caller gets AWS's error.
        let (topic, reason) = (input.topic.to_string(), "because its token is invalid");
        drop(context.deny("SNS:ConfirmSubscription", &topic, reason));
        errors::unknown_token()
    };
    let mut issuer = issuer_of(&context.backend.catalog, &input.token);
    if issuer.is_none() {
        context.catch_up().await?;
        issuer = issuer_of(&context.backend.catalog, &input.token);
    }
    let name = issuer.ok_or_else(unknown)?;
    if name.region != input.topic.region {
        return Err(errors::wrong_topic_to_confirm());
    }
    // AWS reports a missing topic as an unknown token.
    let topic = context.resource(&topic_key(&name)).await?;
    let topic = topic.ok_or_else(unknown)?;
    let confirm = ConfirmSubscription {
        token: input.token.clone(),
        // AWS: this counts only if the request is signed.
        authenticated: input.authenticate_on_unsubscribe
            && context.call.caller.access_key.is_some(),
    };
    match call_topic(context, &topic, TopicOp::Confirm(confirm)).await? {
        TopicAnswer::Subscription(subscription) => Ok(ConfirmSubscriptionOutput {
            subscription_arn: Some(subscription_ref(&name, &subscription)?.to_string()),
        }),
        TopicAnswer::Rejected(_) => Err(unknown()),
        other => Err(unexpected_reply(&other)),
    }
}

/// Succeeds if the subscription does not exist.
pub(super) async fn unsubscribe(
    context: &Context<'_>,
    input: OnSubscription<UnsubscribeInput>,
) -> Result<EmptyOutput> {
    let found = find_subscription(context, &input.subscription).await;
    let (topic, subscription) = match found {
        Err(error) if error == errors::subscription_does_not_exist() => {
            return Ok(EmptyOutput {});
        }
        found => found?,
    };
    if subscription.is_pending() {
        return Err(errors::subscription_is_pending());
    }
    if subscription.authenticated && context.call.caller.access_key.is_none() {
        return Err(errors::unsubscribe_needs_signature());
    }
    let token = if needs_unsubscribe_confirmation(context, &subscription) {
        link_key(context, &input.subscription.topic).await?.new_token(topic.log().group)?
    } else {
        String::new()
    };
    let end = EndSubscription { id: subscription.id.clone(), token: token.clone() };
    call_topic(context, &topic, TopicOp::Unsubscribe(end)).await?;
    if !token.is_empty() {
        let (name, kind) = (&input.subscription.topic, DeliveryKind::UnsubscribeConfirmation);
        confirmations::send(context, name, &topic, &subscription, kind, &token).await?;
    }
    Ok(EmptyOutput {})
}

/// AWS lets an endpoint restore a subscription that someone other than its owner ended, for example
/// through the unsubscribe link.
fn needs_unsubscribe_confirmation(context: &Context<'_>, subscription: &TopicSubscription) -> bool {
    let caller = &context.call.caller;
    let is_owner = caller.access_key.is_some() && caller.account.as_str() == subscription.owner;
    let protocol = DeliveryProtocol::named(&subscription.protocol);
    !is_owner && matches!(protocol, Some(DeliveryProtocol::Http | DeliveryProtocol::Https))
}

/// Checks that this node has a gateway for a protocol.
///
/// # Errors
/// `InvalidParameter`, naming the flag that configures the gateway.
pub(super) fn check_gateway(context: &Context<'_>, protocol: DeliveryProtocol) -> Result<()> {
    let gateways = &context.service.config.gateways;
    let has_inbox = gateways.inbox.is_some();
    let (is_there, flag) = match protocol {
        DeliveryProtocol::Email | DeliveryProtocol::EmailJson => {
            (has_inbox || gateways.mail.is_some(), "--smtp-url")
        }
        DeliveryProtocol::Sms => (has_inbox || gateways.texts.is_some(), "--sms-gateway"),
        DeliveryProtocol::Application
        | DeliveryProtocol::Firehose
        | DeliveryProtocol::Http
        | DeliveryProtocol::Https
        | DeliveryProtocol::Lambda
        | DeliveryProtocol::Sqs => (true, ""),
    };
    if is_there { Ok(()) } else { Err(errors::no_gateway(protocol, flag)) }
}

/// The attributes of a new subscription, with the hidden one for a function.
async fn stored_attributes(
    context: &Context<'_>,
    input: &NewSubscription,
) -> Result<AttributeStrings> {
    let mut attributes = input.attributes.clone();
    if input.endpoint.protocol == DeliveryProtocol::Lambda
        && let FunctionLocation::Catalog = find_function(context, &input.endpoint.address).await?
    {
        attributes.insert(CREATED_FUNCTION.to_owned(), true.to_string());
    }
    Ok(attributes)
}

/// Finds a function that the caller may subscribe. Its policy is checked at each delivery.
async fn find_function(context: &Context<'_>, arn: &str) -> Result<FunctionLocation> {
    context.catch_up().await?;
    let location = context.backend.destinations.locate(arn);
    crate::permissions::check_function(context, arn, location.as_ref())?;
    location.ok_or_else(errors::no_function)
}
