//! AWS STS, as far as tools call it to learn their account before they begin.

use api_wire::protocol::{Codec, Service};

#[rustfmt::skip]
mod generated;
mod identity;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: Service = Service {
    title: "AWS STS",
    signing_name: "sts",
    version: "2011-06-15",
    protocols: &[Codec::Query],
    xml_namespace: "https://sts.amazonaws.com/doc/2011-06-15/",
    xml_errors_have_detail: false,
    ..Service::UNKNOWN
};
