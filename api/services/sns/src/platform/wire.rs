//! The wire forms that operations on applications and endpoints share.

use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::super::wire::required;
use super::application_ref::ApplicationRef;
use super::endpoint_ref::EndpointRef;
use crate::wire::Map;

/// The wire form of operations that take an application and nothing else.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct OnlyApplication {
    platform_application_arn: Option<String>,
}

impl OnlyApplication {
    pub(super) fn application(self, caller: &Caller) -> Result<ApplicationRef, ApiError> {
        application(self.platform_application_arn, caller)
    }
}

/// The wire form of operations that take an endpoint and nothing else.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct OnlyEndpoint {
    endpoint_arn: Option<String>,
}

impl OnlyEndpoint {
    pub(super) fn endpoint(self, caller: &Caller) -> Result<EndpointRef, ApiError> {
        endpoint(self.endpoint_arn, caller)
    }
}

/// The member `Attributes` where it is required. A form cannot distinguish an empty map from a
/// missing one.
pub(super) fn attributes(attributes: Option<Map>) -> Result<Map, ApiError> {
    required(attributes.filter(|attributes| !attributes.is_empty()), "attributes")
}

/// The application that `PlatformApplicationArn` names.
pub(super) fn application(
    arn: Option<String>,
    caller: &Caller,
) -> Result<ApplicationRef, ApiError> {
    ApplicationRef::parse(arn.as_deref(), "PlatformApplicationArn", caller)
}

/// The endpoint that `EndpointArn` names.
pub(super) fn endpoint(arn: Option<String>, caller: &Caller) -> Result<EndpointRef, ApiError> {
    EndpointRef::parse(arn.as_deref(), "EndpointArn", caller)
}
