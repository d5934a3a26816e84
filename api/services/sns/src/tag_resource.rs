//! `TagResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::tags::{self, TagWire, Tags};
use super::topic_arn::TopicRef;
use super::wire;

/// Which tags to give which topic. A tag that it has gets the new value.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
    /// The tags.
    pub tags: Tags,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    resource_arn: Option<String>,
    tags: Option<Vec<TagWire>>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            topic: wire::resource(wire.resource_arn, caller)?,
            tags: tags::check(wire::required(wire.tags, "tags")?)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
