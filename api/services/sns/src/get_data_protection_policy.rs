//! `GetDataProtectionPolicy`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::topic_arn::TopicRef;
use super::wire::OnlyResource;

/// Whose policy to get.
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

/// The topic's policy.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// As it was set; absent if the topic has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub data_protection_policy: Option<String>,
}
