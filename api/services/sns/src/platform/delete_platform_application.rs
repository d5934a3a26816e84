//! `DeletePlatformApplication`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::application_ref::ApplicationRef;
use super::wire::OnlyApplication;

/// What to delete, with its endpoints. It need not exist.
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

/// Nothing.
pub type Output = super::super::Done;
