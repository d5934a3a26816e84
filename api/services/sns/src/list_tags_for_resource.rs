//! `ListTagsForResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::tags::{Tag, Tags, to_list};
use serde::Serialize;

use super::topic_arn::TopicRef;
use super::wire::OnlyResource;

/// Whose tags to list.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
}

impl protocol::Input for Input {
    type Wire = OnlyResource;

    fn check(wire: OnlyResource, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            topic: wire.topic(caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// All tags of the topic.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    tags: Vec<Tag>,
}

impl Output {
    /// The tags, sorted by key.
    pub fn new(tags: Tags) -> Output {
        Output {
            tags: to_list(tags),
        }
    }
}
