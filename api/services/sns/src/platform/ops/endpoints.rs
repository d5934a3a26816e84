//! Platform endpoints and their attributes.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::page::Page;
use crate::platform::application_ref::ApplicationRef;
use crate::platform::device_attributes::{DeviceAttributes, DeviceChange};
use crate::platform::endpoint_ref::EndpointRef;
use crate::platform::wire::{self, OnlyEndpoint};
use crate::wire::Map;

/// `CreatePlatformEndpoint`.
pub mod create_platform_endpoint {
    use super::*;

    /// The endpoint to create, or to find if the application has one with the same token.
    #[derive(Debug)]
    pub struct Input {
        /// The endpoint's application.
        pub application: ApplicationRef,
        pub attributes: DeviceAttributes,
    }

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
        pub endpoint_arn: EndpointRef,
    }
}

/// `DeleteEndpoint`.
pub mod delete_endpoint {
    use super::*;

    /// The endpoint to delete. It need not exist.
    #[derive(Debug)]
    pub struct Input {
        pub endpoint: EndpointRef,
    }

    impl protocol::Input for Input {
        type Wire = OnlyEndpoint;

        fn check(wire: OnlyEndpoint, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input { endpoint: wire.endpoint(caller)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.endpoint.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `ListEndpointsByPlatformApplication`.
pub mod list_endpoints_by_platform_application {
    use super::*;

    /// The application whose endpoints to list.
    #[derive(Debug)]
    pub struct Input {
        pub application: ApplicationRef,
        /// The page, by the endpoints' numbers, which count from the application's first one.
        pub page: Page<u64>,
    }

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
        /// Fills the page from the application's endpoints with their numbers. They are sorted by
        /// these and all after [`Page::after`].
        pub fn new(
            page: &Page<u64>,
            endpoints: impl Iterator<Item = (u64, EndpointRef, DeviceAttributes)>,
        ) -> Output {
            let (endpoints, next_token) = page.fill(endpoints, |(number, ..)| *number);
            let show = |(_, endpoint_arn, attributes): (u64, EndpointRef, DeviceAttributes)| {
                Endpoint { endpoint_arn, attributes: attributes.to_map() }
            };
            Output { endpoints: endpoints.into_iter().map(show).collect(), next_token }
        }
    }
}

/// `GetEndpointAttributes`.
pub mod get_endpoint_attributes {
    use super::*;

    pub use crate::platform::delete_endpoint::Input;

    /// All attributes of the endpoint.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        attributes: Map,
    }

    impl Output {
        /// Shows an endpoint's attributes.
        pub fn new(attributes: &DeviceAttributes) -> Output {
            Output { attributes: attributes.to_map() }
        }
    }
}

/// `SetEndpointAttributes`.
pub mod set_endpoint_attributes {
    use super::*;

    /// The endpoint and its attribute changes.
    #[derive(Debug)]
    pub struct Input {
        pub endpoint: EndpointRef,
        /// The change.
        pub change: DeviceChange,
    }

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

    pub type Output = crate::Done;
}
