//! `GetEndpointAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::super::topic_attributes::Map;
use super::device_attributes::DeviceAttributes;
use super::endpoint_ref::EndpointRef;
use super::wire::OnlyEndpoint;

/// Whose attributes to get.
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

/// All attributes of the endpoint.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    attributes: Map,
}

impl Output {
    /// Shows an endpoint's attributes.
    pub fn new(attributes: &DeviceAttributes) -> Output {
        Output {
            attributes: attributes.to_map(),
        }
    }
}
