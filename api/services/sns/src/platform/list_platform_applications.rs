//! `ListPlatformApplications`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::super::page::Page;
use super::super::topic_attributes::Map;
use super::application_attributes::shown;
use super::application_ref::ApplicationRef;

/// Which of the caller's applications to list.
#[derive(Debug)]
pub struct Input {
    /// The page, by ARN.
    pub page: Page<ApplicationRef>,
}

/// The request as it comes.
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
        Ok(Input {
            page: Page::check(wire.next_token, &list, ApplicationRef::read)?,
        })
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
    /// Fills the page from the caller's applications with all their attributes. They are sorted and
    /// all behind [`Page::after`].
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
