//! Amazon Kinesis Video Streams: its requests, responses and errors.
//!
//! The wire types and the routes are generated from `operations.toml`.

use api_wire::protocol::{Codec, ServiceSpec};
use api_wire::tags::{self, TagRule, TagRulePass};

pub mod errors;
#[rustfmt::skip]
mod generated;
mod names;

pub use generated::*;
pub use names::NamesStream;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon Kinesis Video Streams",
    signing_name: "kinesisvideo",
    protocols: &[Codec::RestJson],
    routes: ROUTES,
    clock_skew_minutes: 5,
    throttled: errors::throttled,
    invalid: &specs::INVALID_ARGUMENT,
    denied: Some(&errors::DENIED),
    ..ServiceSpec::UNKNOWN
};

/// The model's pattern of tag keys and values.
fn is_tag(text: &str) -> bool {
    const SYMBOLS: TagRulePass = &[(TagRule::KeySymbols("_.:/=+-@"), |at| errors::invalid(at.key))];
    tags::check(&[SYMBOLS], [(text.to_owned(), String::new())], "").is_ok()
}
