//! `CreatePlatformApplication`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::super::topic_attributes::Map;
use super::super::wire::required;
use super::application_attributes::ApplicationAttributes;
use super::application_ref::{ApplicationName, ApplicationRef};
use super::platforms::Platform;

/// The application to create, or to find if it is already there.
#[derive(Debug)]
pub struct Input {
    /// The application.
    pub application: ApplicationRef,
    /// Its attributes.
    pub attributes: ApplicationAttributes,
}

/// The request as it comes.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    name: Option<String>,
    platform: Option<String>,
    attributes: Option<Map>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let name = required(wire.name, "name")?;
        let platform = required(wire.platform, "platform")?;
        let attributes = super::wire::attributes(wire.attributes)?;
        let name = ApplicationName::check(&name)?;
        let application = ApplicationRef::own(caller, Platform::of_new(&platform)?, name);
        Ok(Input {
            attributes: ApplicationAttributes::of_new(attributes, &application)?,
            application,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.application.arn())
    }
}

/// The application's ARN.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// The application.
    pub platform_application_arn: ApplicationRef,
}
