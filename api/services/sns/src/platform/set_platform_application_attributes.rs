//! `SetPlatformApplicationAttributes`.

use std::fmt;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::super::topic_attributes::Map;
use super::application_attributes::ApplicationAttributes;
use super::application_ref::ApplicationRef;
use super::wire;

/// What to change of which application.
pub struct Input {
    /// The application.
    pub application: ApplicationRef,
    /// The attributes as they were given, credentials included.
    given: Map,
}

impl Input {
    /// The change, to be applied [against](ApplicationAttributes::against) the current attributes.
    /// Call this once the application is found: AWS looks for it before it checks attributes.
    ///
    /// # Errors
    /// `InvalidParameter` for an unknown name, an invalid value or incomplete credentials.
    pub fn change(&self) -> Result<ApplicationAttributes, ApiError> {
        ApplicationAttributes::of_change(self.given.clone(), &self.application)
    }
}

impl fmt::Debug for Input {
    /// Shows no credentials.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut input = f.debug_struct("Input");
        input.field("application", &self.application);
        input.field("given", &self.given.keys()).finish()
    }
}

/// The request as it comes.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    platform_application_arn: Option<String>,
    attributes: Option<Map>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let application = wire::application(wire.platform_application_arn, caller)?;
        Ok(Input {
            given: wire::attributes(wire.attributes)?,
            application,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.application.arn())
    }
}

/// Nothing.
pub type Output = super::super::Done;
