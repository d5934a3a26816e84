//! The databases and tables of AWS Glue, from which Firehose takes the columns of its files.
//!
//! The wire types are generated from `operations.toml`.

use api_wire::protocol::{Codec, ServiceSpec};
use serde::{Deserialize, Serialize};

#[rustfmt::skip]
mod generated;

pub use generated::*;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "AWS Glue",
    signing_name: "glue",
    target_prefix: "AWSGlue",
    protocols: &[Codec::AwsJson11],
    clock_skew_minutes: 5,
    invalid: &specs::INVALID_INPUT,
    ..ServiceSpec::UNKNOWN
};

/// A version of a table. Letter case does not matter in the names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TableRef {
    /// The owner, which Glue calls `CatalogId`.
    pub account: String,
    /// The region.
    pub region: String,
    /// The database's name.
    pub database: String,
    /// The table's name.
    pub table: String,
    /// The version, from 0. `None` means the latest.
    pub version: Option<u64>,
}
