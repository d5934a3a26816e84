//! Millrace's own operations, which the command line and the console share.
//!
//! Times are milliseconds since 1970, and rates are per second. A test generates the console's
//! types, `node/console/src/api/types.ts`, from the ones here.

use std::borrow::Cow;
use std::fmt::Display;

use api_wire::error::{ApiError, ErrorSpec, specs};
use api_wire::protocol::{Codec, ServiceSpec};

#[macro_use]
mod shapes;

mod cluster;
mod dev;
mod diagnosis;
mod input;
mod overview;
mod peek;
mod redrive;
mod stream;
mod topic;
#[cfg(test)]
mod typescript;

pub use cluster::*;
pub use dev::*;
pub use diagnosis::*;
pub use input::*;
pub use overview::*;
pub use peek::*;
pub use redrive::*;
pub use stream::*;
pub use topic::*;

calls! {
    AssignBucket(BucketAssignment) -> Empty;
    DeleteMessages(Selection) -> Receipts;
    DiagnoseQueue(OnResource) -> Diagnosis;
    GetCluster(Empty) -> Cluster;
    GetClusterUsage(UsageInput) -> ClusterUsage;
    GetOverview(OverviewInput) -> Overview;
    GetSession(Empty) -> Session;
    InspectStream(OnResource) -> Stream;
    InspectTopic(PageOfResource) -> Topic;
    ListEvents(EventsInput) -> Events;
    PeekMessages(Peek) -> Page;
    RedriveMessages(Selection) -> Receipts;
    ReleaseMessages(Selection) -> Receipts;
    SummarizeDeadLetters(PageOfResource) -> DeadLetterSummary;
    TestFilters(FilterTest) -> FilterResults;
}

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Millrace",
    signing_name: "millrace",
    target_prefix: "Millrace",
    protocols: &[Codec::AwsJson10],
    json_namespace: "millrace",
    invalid: &VALIDATION,
    ..ServiceSpec::UNKNOWN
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
