//! `UntagResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::resource::Resource;
use super::tags;
use super::violations::Violations;

/// Tags that a stream or a consumer is to lose.
#[derive(Debug)]
pub struct Input {
    /// The resource.
    pub resource: Resource,
    /// Their keys. It need not have them.
    pub keys: Vec<String>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "ResourceARN")]
    resource_arn: Option<String>,
    tag_keys: Option<Vec<String>>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let keys = tags::needed_keys(&mut model, wire.tag_keys);
        let resource = Resource::check(model, wire.resource_arn.as_deref(), caller)?;
        Ok(Input { resource, keys })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.resource.arn())
    }
}
