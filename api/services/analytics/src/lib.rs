//! Operations, checks and errors of Managed Service for Apache Flink.
//!
//! The wire types are generated from `operations.toml`, except those of [`runner`].

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol::{Codec, OperationInput, ServiceSpec};
use api_wire::sigv4::Caller;

pub mod errors;
#[rustfmt::skip]
mod generated;
pub mod runner;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon Managed Service for Apache Flink",
    signing_name: "kinesisanalytics",
    target_prefix: "KinesisAnalytics_20180523",
    protocols: &[Codec::AwsJson11],
    clock_skew_minutes: 5,
    invalid: &specs::INVALID_ARGUMENT,
    ..ServiceSpec::UNKNOWN
};

/// The limit of a request's body, if the operation in `X-Amz-Target` has one of its own.
pub fn body_bytes_max(target: &[u8]) -> Option<usize> {
    match target.strip_prefix(SERVICE.target_prefix.as_bytes())? {
        // A jar of 50 MiB travels as Base64.
        b".CreateApplication" | b".UpdateApplication" => Some(67 << 20),
        // JSON needs up to six bytes for each byte of text.
        b".PutApplicationLogs" => Some(7 << 20),
        _ => None,
    }
}

/// Lets handlers take the runners' messages as they are.
macro_rules! inputs {
    ($($type:ty),*) => {$(
        impl OperationInput for $type {
            type Wire = Self;

            fn check(wire: Self, _: &Caller) -> Result<Self, ApiError> {
                Ok(wire)
            }

            fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
                None
            }
        }
    )*};
}

inputs!(runner::FlinkHeartbeat, runner::ReadCode, runner::ApplicationLogs);
