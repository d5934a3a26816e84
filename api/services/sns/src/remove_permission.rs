//! `RemovePermission`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::topic_arn::TopicRef;
use super::wire;

/// Which permission to take back. It does not matter whether it is there.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
    /// What the permission is called.
    pub label: String,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    topic_arn: Option<String>,
    label: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            topic: wire::topic(wire.topic_arn, caller)?,
            label: wire::required(wire.label, "label")?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
