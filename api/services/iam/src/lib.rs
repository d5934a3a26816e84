//! AWS IAM: its wire types, and the formats of ids, session tokens and policy documents.

use api_wire::protocol::{Codec, ServiceSpec};

pub mod documents;
pub mod errors;
#[rustfmt::skip]
mod generated;
pub mod ids;
pub mod managed;
mod patterns;
pub mod simulation;
pub mod token;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "AWS IAM",
    signing_name: "iam",
    version: "2010-05-08",
    protocols: &[Codec::Query],
    xml_namespace: "https://iam.amazonaws.com/doc/2010-05-08/",
    xml_errors_have_detail: false,
    invalid: &specs::INVALID_INPUT,
    ..ServiceSpec::UNKNOWN
};
