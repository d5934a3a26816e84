//! AWS STS: temporary credentials, and the tokens of identity providers.

use api_wire::protocol::{Codec, ServiceSpec};

#[rustfmt::skip]
mod generated;
pub mod oidc;
mod patterns;
pub mod session;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "AWS STS",
    signing_name: "sts",
    version: "2011-06-15",
    protocols: &[Codec::Query],
    xml_namespace: "https://sts.amazonaws.com/doc/2011-06-15/",
    xml_errors_have_detail: false,
    ..ServiceSpec::UNKNOWN
};
