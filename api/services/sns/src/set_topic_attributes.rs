//! `SetTopicAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::topic_arn::TopicRef;
use super::topic_attributes::Change;
use super::wire;

/// What to change of which topic.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
    /// The change, which is yet to be checked [against](Change::against) the topic.
    pub change: Change,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    topic_arn: Option<String>,
    attribute_name: Option<String>,
    attribute_value: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let topic = wire::topic(wire.topic_arn, caller)?;
        let change = Change::check(wire.attribute_name, wire.attribute_value, &topic)?;
        Ok(Input { topic, change })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
