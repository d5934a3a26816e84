//! The URLs in message bodies. A `GET` of either needs no credentials.

use api_wire::endpoint::EndpointUrl;

/// `SubscribeURL`, which confirms a subscription. The token must need no percent-encoding.
pub fn subscribe_url(endpoint: &EndpointUrl, topic_arn: &str, token: &str) -> String {
    format!("{endpoint}/?Action=ConfirmSubscription&TopicArn={topic_arn}&Token={token}")
}

/// `UnsubscribeURL`, which ends a subscription.
pub fn unsubscribe_url(endpoint: &EndpointUrl, subscription_arn: &str) -> String {
    format!("{endpoint}/?Action=Unsubscribe&SubscriptionArn={subscription_arn}")
}
