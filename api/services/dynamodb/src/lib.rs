//! The subset of Amazon DynamoDB that the Kinesis Client Library and the DynamoDB lock client use.
//! It serves small tables of leases, locks and worker state. The code here is pure.
//!
//! The table of operations and the wire types of tables are generated from `operations.toml`.
//! Operations on items have hand-written wire types.

use api_wire::protocol::{Codec, ServiceSpec};

pub mod errors;
mod expression;
#[rustfmt::skip]
mod generated;
pub mod item;
mod ops;
pub mod table;
pub mod tags;
pub mod transaction;
pub mod value;

pub use generated::*;
pub use ops::*;

/// The service description for the protocol layer.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "Amazon DynamoDB",
    signing_name: "dynamodb",
    target_prefix: "DynamoDB_20120810",
    protocols: &[Codec::AwsJson10],
    json_namespace: "com.amazonaws.dynamodb.v20120810",
    throttled: errors::throughput_exceeded,
    invalid: &errors::VALIDATION,
    ..ServiceSpec::UNKNOWN
};
