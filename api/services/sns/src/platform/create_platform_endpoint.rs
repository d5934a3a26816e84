//! `CreatePlatformEndpoint`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::super::topic_attributes::Map;
use super::application_ref::ApplicationRef;
use super::device_attributes::DeviceAttributes;
use super::endpoint_ref::EndpointRef;
use super::wire;

/// The endpoint to create, or to find if the application has one with the same token.
#[derive(Debug)]
pub struct Input {
    /// Whose endpoint.
    pub application: ApplicationRef,
    /// Its attributes.
    pub attributes: DeviceAttributes,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    platform_application_arn: Option<String>,
    token: Option<String>,
    custom_user_data: Option<String>,
    attributes: Option<Map>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let application = wire::application(wire.platform_application_arn, caller)?;
        let (token, user_data) = (wire.token, wire.custom_user_data);
        let platform = application.platform;
        Ok(Input {
            attributes: DeviceAttributes::of_new(platform, token, user_data, wire.attributes)?,
            application,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.application.arn())
    }
}

/// The endpoint's ARN.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// The endpoint.
    pub endpoint_arn: EndpointRef,
}
