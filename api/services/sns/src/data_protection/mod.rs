//! Data protection policies of topics: what happens to messages with personal data.
//!
//! A [`Protection`] is a compiled policy. Its statements name kinds of data ([`identifiers`]),
//! which [`finder`] searches for in the message body. The subject and attributes are not searched:
//! AWS documents policies for the payload only.

use api_wire::error::ApiError;

use super::errors::invalid_because;
use super::json_text::object;

mod audit;
mod custom;
mod deidentify;
mod finder;
mod identifiers;
mod inbound;
mod keywords;
mod metered;
mod operation;
mod principal;
mod protection;
mod statement;
#[cfg(test)]
mod tests;

pub use audit::{Audit, Found};
pub use protection::{Protection, Rules, Verdict};

/// The name under which a topic's policy is kept. Clients do not see it as an attribute.
pub const ATTRIBUTE: &str = "DataProtectionPolicy";
/// A policy is at most this long.
pub(crate) const POLICY_BYTES_MAX: usize = 30_720;

/// A result whose error is the reason for rejecting a policy.
type Rejected<T> = Result<T, String>;

/// Checks a policy. An empty one removes the topic's.
pub(super) fn check(policy: String) -> Result<String, ApiError> {
    if !policy.is_empty() {
        Protection::parse(&policy)?;
    }
    Ok(policy)
}

impl Protection {
    /// Reads a policy.
    ///
    /// # Errors
    /// `InvalidParameter` if it is not one, or names data that cannot be found.
    pub fn parse(policy: &str) -> Result<Protection, ApiError> {
        let read = || {
            if policy.len() > POLICY_BYTES_MAX {
                return Err("Policy must not be longer than 30720 characters".to_owned());
            }
            let document = object(policy).ok_or("Policy is not valid JSON")?;
            Protection::read(&document)
        };
        read().map_err(|reason| invalid_because(ATTRIBUTE, reason))
    }
}
