//! AWS Lambda: its requests, responses and errors.
//!
//! The wire types and the routes are generated from `operations.toml`.

use api_wire::protocol::{Codec, ServiceSpec};

pub mod archive;
pub mod batch_response;
pub mod errors;
#[rustfmt::skip]
mod generated;
mod patterns;
pub mod room;
pub mod runner;
pub mod runtimes;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "AWS Lambda",
    signing_name: "lambda",
    protocols: &[Codec::RestJson],
    routes: ROUTES,
    clock_skew_minutes: 5,
    throttled: errors::throttled,
    invalid: &specs::INVALID_PARAMETER_VALUE,
    ..ServiceSpec::UNKNOWN
};
