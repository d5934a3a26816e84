//! Amazon Data Firehose: its requests, responses and errors.
//!
//! The wire types are generated from `operations.toml`. [`destination`] turns a request into
//! [`settings`], which is all that the workers read.

use api_wire::protocol::{Codec, ServiceSpec};

pub mod destination;
pub mod errors;
pub mod formats;
#[rustfmt::skip]
mod generated;
pub mod keys;
mod patterns;
pub mod records;
pub mod settings;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon Data Firehose",
    signing_name: "firehose",
    target_prefix: "Firehose_20150804",
    protocols: &[Codec::AwsJson11],
    clock_skew_minutes: 5,
    throttled: errors::throttled,
    invalid: &specs::INVALID_ARGUMENT,
    ..ServiceSpec::UNKNOWN
};
