//! `SetEndpointAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::super::topic_attributes::Map;
use super::device_attributes::DeviceChange;
use super::endpoint_ref::EndpointRef;
use super::wire;

/// What to change of which endpoint.
#[derive(Debug)]
pub struct Input {
    /// The endpoint.
    pub endpoint: EndpointRef,
    /// The change.
    pub change: DeviceChange,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    endpoint_arn: Option<String>,
    attributes: Option<Map>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let endpoint = wire::endpoint(wire.endpoint_arn, caller)?;
        Ok(Input {
            change: DeviceChange::check(endpoint.application.platform, wire.attributes)?,
            endpoint,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.endpoint.arn())
    }
}

/// Nothing.
pub type Output = super::super::Done;
