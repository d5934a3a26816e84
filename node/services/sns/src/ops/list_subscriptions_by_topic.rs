//! ListSubscriptionsByTopic.

use api_sns::list_subscriptions_by_topic::{Input, Output};

use super::{Context, Result, current_topic, list_subscriptions};

pub(super) async fn list_subscriptions_by_topic(
    context: &Context<'_>,
    input: Input,
) -> Result<Output> {
    let topic = current_topic(context, &input.topic).await?;
    let after = input.page.after();
    let listed = list_subscriptions::of_topic(context, &input.topic, &topic, after).await?;
    Ok(Output::new(&input.page, listed.into_iter()))
}
