//! Amazon CloudWatch: metrics, metric math and alarms.
//!
//! The wire types are generated from `operations.toml`.

use api_wire::protocol::{Codec, ServiceSpec};

pub mod alarm;
pub mod errors;
#[rustfmt::skip]
mod generated;
pub mod math;
pub mod put_metric_data;
pub mod stat;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon CloudWatch",
    signing_name: "monitoring",
    target_prefix: "GraniteServiceVersion20100801",
    version: "2010-08-01",
    protocols: &[Codec::AwsJson10, Codec::RpcCbor, Codec::Query],
    json_namespace: "com.amazonaws.cloudwatch",
    query_compatible: true,
    xml_namespace: "http://monitoring.amazonaws.com/doc/2010-08-01/",
    xml_errors_have_detail: false,
    takes_gzip: true,
    ..ServiceSpec::UNKNOWN
};
