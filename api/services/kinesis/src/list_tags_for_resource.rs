//! `ListTagsForResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::resource::{OnlyResource, Resource};
use super::tags::{self, Tag, Tags};

/// Whose tags to list.
#[derive(Debug)]
pub struct Input {
    /// The resource.
    pub resource: Resource,
}

impl protocol::Input for Input {
    type Wire = OnlyResource;

    fn check(wire: OnlyResource, caller: &Caller) -> Result<Input, ApiError> {
        let resource = wire.resource(caller)?;
        Ok(Input { resource })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.resource.arn())
    }
}

/// All tags.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    tags: Vec<Tag>,
}

impl From<Tags> for Output {
    fn from(tags: Tags) -> Output {
        Output {
            tags: tags::listed(tags),
        }
    }
}
