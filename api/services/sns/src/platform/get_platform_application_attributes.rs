//! `GetPlatformApplicationAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::super::topic_attributes::Map;
use super::application_attributes::shown;
use super::application_ref::ApplicationRef;
use super::wire::OnlyApplication;

/// Whose attributes to get.
#[derive(Debug)]
pub struct Input {
    /// The application.
    pub application: ApplicationRef,
}

impl protocol::Input for Input {
    type Wire = OnlyApplication;

    fn check(wire: OnlyApplication, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            application: wire.application(caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.application.arn())
    }
}

/// All that the application shows.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    attributes: Map,
}

impl Output {
    /// Shows an application's attributes, all of which are given.
    pub fn new(attributes: &Map) -> Output {
        Output {
            attributes: shown(attributes),
        }
    }
}
