//! SetTopicAttributes.

use api_sns::endpoint::Protocol;
use api_sns::set_topic_attributes::{Input, Output};
use raft::command::topic::{List, TopicOp};

use super::{Context, Result, ask_topic, change_topic, current_topic, read_subscriptions};
use crate::view::TopicViewExt;

/// Subscriptions that are asked for their protocols. Only a topic's greatest message depends on
/// them.
const SUBSCRIPTIONS_MAX: u32 = 1_000;

pub(super) async fn set_topic_attributes(context: &Context<'_>, input: Input) -> Result<Output> {
    let mut subscribed: Vec<Protocol> = Vec::new();
    if input.change.depends_on_subscriptions() {
        let topic = current_topic(context, &input.topic).await?;
        let list = List {
            max: SUBSCRIPTIONS_MAX,
            ..List::default()
        };
        let listed = read_subscriptions(context, &topic, list).await?.subscriptions;
        let protocols = listed.iter().filter_map(|one| Protocol::named(&one.protocol));
        subscribed.extend(protocols);
    }
    change_topic::change(context, &input.topic, |topic| {
        let change = input.change.clone();
        change.against(&topic.record.attributes, subscribed.iter().copied())
    })
    .await?;
    // A quiet topic would keep an archive that was switched off. Its leader's replica of the
    // catalog may also be behind when the old period ends.
    if input.change.is_of_archive() {
        let topic = current_topic(context, &input.topic).await?;
        ask_topic(context, &topic, TopicOp::Configure(topic.configure())).await?;
    }
    Ok(Output {})
}
