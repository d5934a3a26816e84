//! The action and the resource of each operation, and a topic's permission to send to a queue.
//! AWS's messages spell SNS's actions with `SNS:`.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_sns::endpoint::DeliveryProtocol;
use api_sns::page::AccountListing;
use api_sns::platform::*;
use api_sns::sms::*;
use api_sns::subscription_arn::SubscriptionRef;
use api_sns::topic_arn::TopicRef;
use api_sns::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol::OperationInput;
use api_wire::types::AccountId;
use node_core::access::{
    AccessControl, AccessMode, ConditionKeys, PolicyTarget, Requester, request_tags, tag_keys,
};
use node_core::routing::catalog::CatalogView;
use node_core::routing::router::RouteError;
use node_core::service::ServiceRequest;
use node_core::service::functions::FunctionLocation;
use node_sqs::view::QueueView;
use raft::command::catalog::ResourceKey;
use raft::command::topic::TopicSubscription;
use raft::types::GroupId;

use crate::Sns;
use crate::links::LinkKey;

/// The service principal of SNS.
pub(crate) const PRINCIPAL: &str = "sns.amazonaws.com";

type Checked = Result<(), ApiError>;

node_core::permissions! { Sns, |context, input|
    Publication, BatchPublication
        => context.authorize_input("SNS:Publish", input, &ConditionKeys::default());
    NewTopic => create(context, input);
    TopicUpdate => if context.is_root_of(input) {
        Ok(())
    } else {
        with_roles(context, input, &input.change.to_map())
    };
    NewPlatformApplication
        => with_roles(context, input, &input.attributes.clone().into_map());
    PlatformApplicationUpdate => {
        // The handler reports an invalid change.
        let change = input.change().map(ApplicationAttributes::into_map);
        with_roles(context, input, &change.unwrap_or_default())
    };
    SmsAttributeUpdate
        => with_roles(context, input, &input.change.clone().apply_to(&BTreeMap::new()));
    TopicTagging => own_action(context, input, &request_tags(&input.tags));
    TopicUntagging => own_action(context, input, &tag_keys(&input.tag_keys));
    NewSubscription => new_subscription(context, input);
    ConfirmationAttempt => on_subscription(context, &input.topic);
    OnSubscription<GetSubscriptionAttributesInput>, OnSubscription<UnsubscribeInput>,
    SubscriptionUpdate => match context.requester.account() {
        Some(_) => on_subscription(context, &input.subscription.topic),
        None => on_link(context, &input.subscription),
    };

    TopicGrant, TopicRevocation, EmptyDataProtectionPolicy,
    OnTopic<DeleteTopicInput>, OnTopic<GetTopicAttributesInput>,
    OnTopic<GetDataProtectionPolicyInput>, OnTopic<ListTagsForResourceInput>,
    AccountListing<ListTopicsInput>, AccountListing<ListSubscriptionsInput>,
    TopicSubscriptionListing,
    OnPlatformApplication<DeletePlatformApplicationInput>,
    OnPlatformApplication<GetPlatformApplicationAttributesInput>,
    AccountListing<ListPlatformApplicationsInput>,
    NewPlatformEndpoint, PlatformEndpointUpdate, PlatformEndpointListing,
    OnPlatformEndpoint<DeleteEndpointInput>, OnPlatformEndpoint<GetEndpointAttributesInput>,
    GetSmsAttributesInput, AccountListing<ListOriginationNumbersInput>,
    OnPhoneNumber<CheckIfPhoneNumberIsOptedOutInput>, OnPhoneNumber<OptInPhoneNumberInput>,
    AccountListing<ListPhoneNumbersOptedOutInput>,
    GetSmsSandboxAccountStatusInput, AccountListing<ListSmsSandboxPhoneNumbersInput>,
    NewSandboxNumber, SandboxVerification, OnPhoneNumber<DeleteSmsSandboxPhoneNumberInput>
        => own_action(context, input, &ConditionKeys::default());
}

fn action(request: &ServiceRequest<'_>) -> String {
    format!("SNS:{}", request.call.operation.0.name)
}

fn own_action(
    request: &ServiceRequest<'_>,
    input: &impl OperationInput,
    keys: &ConditionKeys,
) -> Checked {
    request.authorize_input(&action(request), input, keys)
}

/// SNS writes delivery status logs as the roles in these attributes, so the caller must pass them.
fn pass_roles(request: &ServiceRequest<'_>, attributes: &BTreeMap<String, String>) -> Checked {
    let mut roles = delivery_status::roles(attributes);
    roles.try_for_each(|role| node_identity::pass_role(request, role, PRINCIPAL))
}

fn with_roles(
    request: &ServiceRequest<'_>,
    input: &impl OperationInput,
    set: &BTreeMap<String, String>,
) -> Checked {
    own_action(request, input, &ConditionKeys::default())?;
    pass_roles(request, set)
}

fn create(request: &ServiceRequest<'_>, input: &NewTopic) -> Checked {
    let keys = request_tags(input.tags.iter().flatten());
    own_action(request, input, &keys)?;
    pass_roles(request, &input.attributes.given)?;
    match &input.tags {
        Some(tags) if !tags.is_empty() => request.authorize_input("SNS:TagResource", input, &keys),
        _ => Ok(()),
    }
}

fn new_subscription(request: &ServiceRequest<'_>, input: &NewSubscription) -> Checked {
    let (protocol, address) = (input.endpoint.protocol, &input.endpoint.address);
    let keys = endpoint_keys(&protocol.to_string(), address);
    own_action(request, input, &keys)?;
    check_attributes(request, &input.topic, &input.attributes)?;
    match protocol {
        DeliveryProtocol::Application => {
            check_endpoint_owner(request, address, Arn::parse(address).map(|arn| arn.account))
        }
        _ => Ok(()),
    }
}

/// Checks that a function is the subscriber's. URLs are found by name alone, so they belong to the
/// operator's account whatever the ARN says.
pub(crate) fn check_function(
    request: &ServiceRequest<'_>,
    arn: &str,
    location: Option<&FunctionLocation>,
) -> Checked {
    match location {
        Some(FunctionLocation::Catalog) => {
            check_endpoint_owner(request, arn, Arn::parse(arn).map(|arn| arn.account))
        }
        _ => check_endpoint_owner(request, arn, Some(AccountId::default_account().as_str())),
    }
}

/// Devices and functions do not confirm a subscription, so only their account may subscribe them.
fn check_endpoint_owner(
    request: &ServiceRequest<'_>,
    address: &str,
    owner: Option<&str>,
) -> Checked {
    let reason = "because the endpoint belongs to another account";
    if owner == request.requester.account() {
        Ok(())
    } else {
        request.deny(&action(request), address, reason)
    }
}

/// Checks the role and the dead-letter queue that a subscription's new attributes name, if any.
pub(crate) fn check_attributes(
    request: &ServiceRequest<'_>,
    topic: &TopicRef,
    attributes: &BTreeMap<String, String>,
) -> Checked {
    let settings = subscription_attributes::SubscriptionSettings::of(attributes);
    // A dead-letter queue does not confirm, so it must not be a stranger's.
    if let Some(queue) = settings.dead_letters.filter(|queue| queue.0.account != topic.account) {
        let arn = queue.0.arn();
        check_endpoint_owner(request, &arn.to_string(), Some(arn.account))?;
    }
    settings.role.map_or(Ok(()), |role| node_identity::pass_role(request, &role, PRINCIPAL))
}

fn endpoint_keys(protocol: &str, address: &str) -> ConditionKeys {
    ConditionKeys::default().with("sns:Protocol", protocol).with("sns:Endpoint", address)
}

/// A change can widen a filter or replay the archive. So a subscriber in another account must still
/// have the right to subscribe.
pub(crate) fn check_change(
    request: &ServiceRequest<'_>,
    topic: &TopicRef,
    subscription: &TopicSubscription,
) -> Checked {
    if request.requester.account() == Some(topic.account.as_str()) {
        return Ok(());
    }
    let keys = endpoint_keys(&subscription.protocol, &subscription.endpoint);
    request.authorize_arn("SNS:Subscribe", topic.arn(), &keys)
}

/// A topic's policy cannot grant these actions, so a subscriber in another account needs only its
/// own permission. The handler then checks the token, or calls [`check_owner`].
fn on_subscription(request: &ServiceRequest<'_>, topic: &TopicRef) -> Checked {
    const OPEN: &str =
        r#"{"Statement":{"Effect":"Allow","Principal":"*","Action":"*","Resource":"*"}}"#;
    let (action, keys) = (action(request), ConditionKeys::default());
    match request.requester.account() {
        None => Ok(()),
        Some(account) if account == topic.account.as_str() => {
            request.authorize_arn(&action, topic.arn(), &keys)
        }
        Some(_) => {
            request.authorize(&action, &PolicyTarget::new(topic, OPEN, &BTreeMap::new()), &keys)
        }
    }
}

/// An unsigned caller may follow the unsubscribe link of an endpoint that had to confirm. Only such
/// subscriptions have a signed id.
fn on_link(request: &ServiceRequest<'_>, subscription: &SubscriptionRef) -> Checked {
    let key = LinkKey::find(&request.backend.catalog, &subscription.topic);
    if key.is_some_and(|key| key.has_issued(subscription.id.0)) {
        return Ok(());
    }
    let reason = "because the subscription has no link for unsigned callers";
    request.deny(&action(request), &subscription.topic.to_string(), reason)
}

/// Only the accounts of a subscription, of its topic and of its queue may use it. An unsigned
/// caller has already passed [`on_link`].
pub(crate) fn check_owner(
    request: &ServiceRequest<'_>,
    topic: &TopicRef,
    subscription: &TopicSubscription,
) -> Checked {
    let queue = Arn::parse(&subscription.endpoint).filter(|arn| arn.service == "sqs");
    let is_allowed = request.requester.account().is_none_or(|account| {
        account == subscription.owner
            || account == topic.account.as_str()
            || queue.is_some_and(|queue| queue.account == account)
    });
    let reason = "because the subscription belongs to another account";
    if is_allowed { Ok(()) } else { request.deny(&action(request), &topic.to_string(), reason) }
}

/// Looks up a queue for a delivery from the resource `source_arn`. Returns `None` if the queue does
/// not exist, or if its policy does not let SNS send for that resource.
///
/// # Errors
/// If the catalog is needed and has no leader within `timeout`.
pub(crate) async fn admitting_queue(
    access: &AccessControl,
    catalog: &CatalogView,
    key: &ResourceKey,
    source_arn: &str,
    timeout: Duration,
) -> Result<Option<Arc<QueueView>>, RouteError> {
    const SEND: &str = "sqs:SendMessage";
    let unavailable = |_| RouteError::Unavailable(GroupId::CATALOG);
    let mut queue: Option<Arc<QueueView>> =
        catalog.resource(key, timeout).await.map_err(unavailable)?;
    if access.mode() == AccessMode::Off {
        return Ok(queue);
    }
    let (sns, keys) = (Requester::service(PRINCIPAL, source_arn), ConditionKeys::default());
    let arn = Arn::new("sqs", &key.region, &key.account, &key.name);
    if queue
        .as_ref()
        .is_none_or(|queue| access.decide(&sns, SEND, &queue.target(arn), &keys).is_allowed())
    {
        return Ok(queue);
    }
    if access.mode() == AccessMode::Enforce {
        // A denied message is not tried again, so an old policy must not decide.
        catalog.catch_up(timeout).await.map_err(unavailable)?;
        queue = catalog.local_resource(key);
    }
    Ok(queue.filter(|queue| access.check(&sns, SEND, &queue.target(arn), &keys).is_ok()))
}
