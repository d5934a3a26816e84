//! `DeleteEndpoint`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::endpoint_ref::EndpointRef;
use super::wire::OnlyEndpoint;

/// What to delete. It need not exist.
#[derive(Debug)]
pub struct Input {
    /// The endpoint.
    pub endpoint: EndpointRef,
}

impl protocol::Input for Input {
    type Wire = OnlyEndpoint;

    fn check(wire: OnlyEndpoint, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            endpoint: wire.endpoint(caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.endpoint.arn())
    }
}

/// Nothing.
pub type Output = super::super::Done;
