//! AWS KMS with symmetric keys: its requests, responses and errors.
//!
//! The wire types are generated from `operations.toml`. The other modules have the rules that need
//! no stored key.

use api_wire::protocol::{Codec, ServiceSpec};

pub mod checks;
pub mod errors;
#[rustfmt::skip]
mod generated;
mod key_ref;
pub mod policy;

pub use generated::*;
pub use key_ref::{KeyName, KeyRef};

/// Pairs that a ciphertext is bound to. They are not secret.
pub type EncryptionContext = std::collections::BTreeMap<String, String>;

/// How the protocols serve this service.
pub const SERVICE: ServiceSpec = ServiceSpec {
    title: "AWS KMS",
    signing_name: "kms",
    target_prefix: "TrentService",
    protocols: &[Codec::AwsJson11],
    omits_empty_output: true,
    clock_skew_minutes: 5,
    invalid: &specs::LIMIT_EXCEEDED,
    ..ServiceSpec::UNKNOWN
};
