//! Millrace's own operations, which the command line and the console share.
//!
//! Times are milliseconds since 1970, and rates are per second. The console has the same types in
//! `node/console/src/api/types.ts`.

use std::borrow::Cow;
use std::fmt::Display;

use api_wire::error::{ApiError, ErrorSpec, specs};
use api_wire::protocol::{Codec, Service, operations};

#[macro_use]
mod shapes;

mod cluster;
mod diagnosis;
mod input;
mod overview;
mod peek;
mod redrive;
mod stream;
mod topic;

pub use cluster::*;
pub use diagnosis::*;
pub use input::*;
pub use overview::*;
pub use peek::*;
pub use redrive::*;
pub use stream::*;
pub use topic::*;

operations! {
    AssignBucket { on_resource: false, has_result: true, members: &[] }
    DeleteMessages { on_resource: false, has_result: true, members: &[] }
    DiagnoseQueue { on_resource: false, has_result: true, members: &[] }
    GetCluster { on_resource: false, has_result: true, members: &[] }
    GetOverview { on_resource: false, has_result: true, members: &[] }
    GetSession { on_resource: false, has_result: true, members: &[] }
    InspectStream { on_resource: false, has_result: true, members: &[] }
    InspectTopic { on_resource: false, has_result: true, members: &[] }
    ListEvents { on_resource: false, has_result: true, members: &[] }
    PeekMessages { on_resource: false, has_result: true, members: &[] }
    RedriveMessages { on_resource: false, has_result: true, members: &[] }
    ReleaseMessages { on_resource: false, has_result: true, members: &[] }
    SummarizeDeadLetters { on_resource: false, has_result: true, members: &[] }
    TestFilters { on_resource: false, has_result: true, members: &[] }
}

/// How the protocols serve this service.
pub const SERVICE: Service = Service {
    title: "Millrace",
    signing_name: "millrace",
    target_prefix: "Millrace",
    protocols: &[Codec::AwsJson10],
    json_namespace: "millrace",
    invalid: &VALIDATION,
    ..Service::UNKNOWN
};

specs! {
    /// A member is out of range, or does not apply to the resource.
    VALIDATION = ErrorSpec::sender("ValidationException");
    /// The resource does not exist.
    RESOURCE_NOT_FOUND = ErrorSpec::sender("ResourceNotFoundException");
}

/// [`VALIDATION`].
pub fn invalid(message: impl Into<Cow<'static, str>>) -> ApiError {
    ApiError::new(&VALIDATION, message)
}

/// [`RESOURCE_NOT_FOUND`].
pub fn not_found(resource: impl Display) -> ApiError {
    ApiError::new(&RESOURCE_NOT_FOUND, format!("{resource} does not exist."))
}
