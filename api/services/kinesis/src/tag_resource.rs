//! `TagResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::resource::Resource;
use super::tags::{self, Tags};
use super::violations::Violations;

/// Tags for a stream or a consumer.
#[derive(Debug)]
pub struct Input {
    /// The resource.
    pub resource: Resource,
    /// The tags. Those that it has already get new values.
    pub tags: Tags,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "ResourceARN")]
    resource_arn: Option<String>,
    tags: Option<Tags>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let tags = tags::needed(&mut model, wire.tags);
        Ok(Input {
            resource: Resource::check(model, wire.resource_arn.as_deref(), caller)?,
            tags: tags::check(tags)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.resource.arn())
    }
}
