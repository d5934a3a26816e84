//! `GetTopicAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::topic_arn::TopicRef;
use super::topic_attributes::Map;
use super::wire::OnlyTopic;

/// Whose attributes to get.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
}

impl protocol::Input for Input {
    type Wire = OnlyTopic;

    fn check(wire: OnlyTopic, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            topic: wire.topic(caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// All that the topic [shows](super::topic_attributes::shown).
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// By name.
    pub attributes: Map,
}
