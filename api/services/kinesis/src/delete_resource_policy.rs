//! `DeleteResourcePolicy`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::resource::{OnlyResource, Resource};

/// Whose policy is to go.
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
