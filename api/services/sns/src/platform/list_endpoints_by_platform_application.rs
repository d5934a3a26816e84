//! `ListEndpointsByPlatformApplication`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::super::page::Page;
use super::super::topic_attributes::Map;
use super::application_ref::ApplicationRef;
use super::device_attributes::DeviceAttributes;
use super::endpoint_ref::EndpointRef;
use super::wire;

/// Whose endpoints to list.
#[derive(Debug)]
pub struct Input {
    /// The application.
    pub application: ApplicationRef,
    /// The page, by the endpoints' numbers, which count from the application's first one.
    pub page: Page<u64>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    platform_application_arn: Option<String>,
    next_token: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let application = wire::application(wire.platform_application_arn, caller)?;
        let list = ["ListEndpointsByPlatformApplication", &application.to_string()];
        Ok(Input {
            page: Page::check(wire.next_token, &list, |number| number.parse().ok())?,
            application,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.application.arn())
    }
}

/// A page of endpoints.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    endpoints: Vec<Endpoint>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next_token: Option<String>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Endpoint {
    endpoint_arn: EndpointRef,
    attributes: Map,
}

impl Output {
    /// Fills the page from the application's endpoints with their numbers. They are sorted by these
    /// and all behind [`Page::after`].
    pub fn new(
        page: &Page<u64>,
        endpoints: impl Iterator<Item = (u64, EndpointRef, DeviceAttributes)>,
    ) -> Output {
        let (endpoints, next_token) = page.fill(endpoints, |(number, ..)| *number);
        let show = |(_, endpoint_arn, attributes): (u64, EndpointRef, DeviceAttributes)| Endpoint {
            endpoint_arn,
            attributes: attributes.to_map(),
        };
        Output {
            endpoints: endpoints.into_iter().map(show).collect(),
            next_token,
        }
    }
}
