//! Amazon CloudWatch Logs: groups, streams, events and filter patterns.
//!
//! The wire types are generated from `operations.toml`.

use api_wire::protocol::{Codec, ServiceSpec};

mod checks;
#[rustfmt::skip]
mod generated;
mod pattern;
mod put;

pub use checks::*;
pub use generated::*;
pub use pattern::LogFilterPattern;
pub use put::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon CloudWatch Logs",
    signing_name: "logs",
    target_prefix: "Logs_20140328",
    protocols: &[Codec::AwsJson11],
    clock_skew_minutes: 5,
    invalid: &specs::INVALID_PARAMETER,
    ..ServiceSpec::UNKNOWN
};
