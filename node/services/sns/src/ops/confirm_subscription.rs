//! ConfirmSubscription. As on AWS, the token decides: `TopicArn` only has to be in the same region.

use api_sns::confirm_subscription::{Input, Output};
use api_sns::errors;
use raft::command::topic::{Confirm, TopicAnswer, TopicOp};

use super::confirmations::topic_of_token;
use super::{Context, Result, ask_topic, subscription_ref, unexpected_reply};
use crate::view::topic_key;

pub(super) async fn confirm_subscription(context: &Context<'_>, input: Input) -> Result<Output> {
    let mut named = topic_of_token(context, &input.token);
    if named.is_none() && context.catch_up().await.is_ok() {
        named = topic_of_token(context, &input.token);
    }
    let named = named.filter(|named| named.region == input.topic.region);
    let name = named.unwrap_or(input.topic);
    // AWS: a topic that does not exist has no subscription that waits for the token.
    let topic = context.resource(&topic_key(&name)).await?;
    let topic = topic.ok_or_else(errors::unknown_token)?;
    let confirm = Confirm {
        token: input.token,
        // AWS: this counts only if the request is signed.
        authenticated: input.authenticate_on_unsubscribe
            && context.call.caller.access_key.is_some(),
    };
    match ask_topic(context, &topic, TopicOp::Confirm(confirm)).await? {
        TopicAnswer::Subscription(subscription) => Ok(Output {
            subscription_arn: subscription_ref(&name, &subscription)?,
        }),
        TopicAnswer::Refused(_) => Err(errors::unknown_token()),
        other => Err(unexpected_reply(&other)),
    }
}
