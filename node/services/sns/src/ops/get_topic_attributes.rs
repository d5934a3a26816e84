//! GetTopicAttributes.

use api_sns::data_protection::ATTRIBUTE;
use api_sns::get_topic_attributes::{Input, Output};
use api_sns::topic_attributes::{SubscriptionCounts, shown};
use api_wire::timestamp::Timestamp;
use raft::command::topic::List;

use super::{Context, Result, current_topic, read_subscriptions};

pub(super) async fn get_topic_attributes(context: &Context<'_>, input: Input) -> Result<Output> {
    let topic = current_topic(context, &input.topic).await?;
    let listed = read_subscriptions(context, &topic, List::default()).await?;
    let counts = SubscriptionCounts {
        confirmed: listed.confirmed,
        pending: listed.pending,
        deleted: listed.deleted,
    };
    let mut attributes = topic.record.attributes.clone();
    attributes.remove(ATTRIBUTE);
    let archive_begin = Timestamp::from_millis(listed.archive_begin_ms);
    let archive_begin = archive_begin.filter(|_| listed.archive_begin_ms > 0);
    Ok(Output {
        attributes: shown(&input.topic, &attributes, counts, archive_begin),
    })
}
