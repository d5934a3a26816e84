//! Changes attributes of a topic, which depend on those that it has.

use api_sns::errors;
use api_sns::topic_arn::TopicRef;
use node_core::service::change_attributes::{self, Attributes};

use super::{Context, Result};
use crate::view::{TopicView, topic_key};

/// `change` gives the attributes that the topic is to have.
pub(super) async fn change(
    context: &Context<'_>,
    topic: &TopicRef,
    change: impl Fn(&TopicView) -> Result<Attributes>,
) -> Result<()> {
    let missing = errors::topic_does_not_exist;
    change_attributes::change(context, &topic_key(topic), missing, change).await
}
