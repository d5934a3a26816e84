//! `UntagResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::topic_arn::TopicRef;
use super::{tags, wire};

/// Which tags to take from which topic.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
    /// The keys of the tags. It does not matter whether the topic has them.
    pub tag_keys: Vec<String>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    resource_arn: Option<String>,
    tag_keys: Option<Vec<String>>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            topic: wire::resource(wire.resource_arn, caller)?,
            tag_keys: tags::check_keys(wire::required(wire.tag_keys, "tagKeys")?)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
