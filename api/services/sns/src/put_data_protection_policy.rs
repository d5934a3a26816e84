//! `PutDataProtectionPolicy`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::topic_arn::TopicRef;
use super::{data_protection, wire};

/// Which policy to give which topic.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
    /// The policy; an empty one removes the topic's.
    pub policy: String,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    resource_arn: Option<String>,
    data_protection_policy: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let topic = wire::resource(wire.resource_arn, caller)?;
        let policy = wire::required(wire.data_protection_policy, "dataProtectionPolicy")?;
        Ok(Input {
            topic,
            policy: data_protection::check(policy)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
