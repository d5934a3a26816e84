//! Platform applications and their attributes.

use std::fmt;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::page::Page;
use crate::platform::application_attributes::{ApplicationAttributes, shown};
use crate::platform::application_ref::{ApplicationName, ApplicationRef};
use crate::platform::platforms::Platform;
use crate::platform::wire::{self, OnlyApplication};
use crate::wire::Map;
use crate::wire::required;

/// `CreatePlatformApplication`.
pub mod create_platform_application {
    use super::*;

    /// The application to create, or to find if it is already there.
    #[derive(Debug)]
    pub struct Input {
        pub application: ApplicationRef,
        pub attributes: ApplicationAttributes,
    }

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
            let attributes = crate::platform::wire::attributes(wire.attributes)?;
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
        pub platform_application_arn: ApplicationRef,
    }
}

/// `DeletePlatformApplication`.
pub mod delete_platform_application {
    use super::*;

    /// The application to delete, with its endpoints. It need not exist.
    #[derive(Debug)]
    pub struct Input {
        pub application: ApplicationRef,
    }

    impl protocol::Input for Input {
        type Wire = OnlyApplication;

        fn check(wire: OnlyApplication, caller: &Caller) -> Result<Input, ApiError> {
            Ok(Input { application: wire.application(caller)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.application.arn())
        }
    }

    pub type Output = crate::Done;
}

/// `ListPlatformApplications`.
pub mod list_platform_applications {
    use super::*;

    /// The page of the caller's applications to list.
    #[derive(Debug)]
    pub struct Input {
        /// The page, by ARN.
        pub page: Page<ApplicationRef>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        next_token: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let (region, account) = (caller.region.as_str(), caller.account.as_str());
            let list = ["ListPlatformApplications", region, account];
            Ok(Input { page: Page::check(wire.next_token, &list, ApplicationRef::read)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// A page of applications.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        platform_applications: Vec<Application>,
        #[serde(skip_serializing_if = "Option::is_none")]
        next_token: Option<String>,
    }

    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    struct Application {
        platform_application_arn: ApplicationRef,
        attributes: Map,
    }

    impl Output {
        /// Fills the page from the caller's applications with all their attributes. They are sorted
        /// and all after [`Page::after`].
        pub fn new(
            page: &Page<ApplicationRef>,
            applications: impl Iterator<Item = (ApplicationRef, Map)>,
        ) -> Output {
            let (applications, next_token) = page.fill(applications, |(arn, _)| arn.clone());
            let show = |(platform_application_arn, attributes)| Application {
                platform_application_arn,
                attributes: shown(&attributes),
            };
            Output {
                platform_applications: applications.into_iter().map(show).collect(),
                next_token,
            }
        }
    }
}

/// `GetPlatformApplicationAttributes`.
pub mod get_platform_application_attributes {
    use super::*;

    pub use crate::platform::delete_platform_application::Input;

    /// The application's visible attributes.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        attributes: Map,
    }

    impl Output {
        /// Builds the output from all of an application's attributes.
        pub fn new(attributes: &Map) -> Output {
            Output { attributes: shown(attributes) }
        }
    }
}

/// `SetPlatformApplicationAttributes`.
pub mod set_platform_application_attributes {
    use super::*;

    /// The application and its attribute changes.
    pub struct Input {
        pub application: ApplicationRef,
        /// The attributes as they were given, credentials included.
        given: Map,
    }

    impl Input {
        /// The change, to be [applied](ApplicationAttributes::apply_to) to the current
        /// attributes. Call this once the application is found: AWS looks for it before it checks
        /// attributes.
        ///
        /// # Errors
        /// `InvalidParameter` for an unknown name, an invalid value or incomplete credentials.
        pub fn change(&self) -> Result<ApplicationAttributes, ApiError> {
            ApplicationAttributes::of_change(self.given.clone(), &self.application)
        }
    }

    impl fmt::Debug for Input {
        /// Hides the credentials.
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            let mut input = f.debug_struct("Input");
            input.field("application", &self.application);
            input.field("given", &self.given.keys()).finish()
        }
    }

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
            Ok(Input { given: wire::attributes(wire.attributes)?, application })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            Some(self.application.arn())
        }
    }

    pub type Output = crate::Done;
}
