//! Amazon EC2 Auto Scaling: its requests, responses and errors, and the rules of scaling.
//!
//! The wire types are generated from `operations.toml`. Every decision is a pure method of
//! [`group::ScalingGroup`].

use api_wire::protocol::{Codec, ServiceSpec};

pub mod advance;
mod describe;
pub mod errors;
#[rustfmt::skip]
mod generated;
pub mod group;
pub mod notification;
pub mod policy;
pub mod replicas;
pub mod scale;
mod schedule;
pub mod settings;
pub mod supervisors;
#[cfg(test)]
mod tests;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon EC2 Auto Scaling",
    signing_name: "autoscaling",
    version: "2011-01-01",
    protocols: &[Codec::Query],
    xml_namespace: "http://autoscaling.amazonaws.com/doc/2011-01-01/",
    xml_errors_have_detail: false,
    invalid: &specs::VALIDATION,
    ..ServiceSpec::UNKNOWN
};

/// Whether XML can carry a string.
fn is_xml(text: &str) -> bool {
    text.chars().all(|c| matches!(c, '\t' | '\n' | '\r' | ' '..='\u{fffd}' | '\u{10000}'..))
}
