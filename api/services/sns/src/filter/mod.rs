//! Filter policies of subscriptions: which messages of a topic a subscription gets.
//!
//! [`FilterPolicy::parse`] checks a policy when a client sets it. A [`FilterMatcher`] compiles all
//! policies of a topic together, so that a message costs little more with a thousand policies than
//! with one.
//!
//! ```text
//! text -> json -> policy (leaf, operators/*) -> branches of conditions
//! message -> attributes or body -> fields -> index (arrays) -> matcher
//! ```
//!
//! The rules are those of AWS's open-source matcher, event-ruler, with the limits that SNS adds.
//! Where the documentation and recordings of AWS differ, the recordings win:
//!
//! - Numbers may exceed ±10^9 and have more than five decimals. They are compared as doubles.
//! - An `$or` that is not an array of at least two objects is an error, not an ordinary key.
//! - `exists: false` does not match a message without any attributes.
//! - `exists: true` does not match `null`.
//! - The network `0.0.0.0/0` includes IPv6 addresses.
//!
//! This module does not limit the number of policies per topic, or decide when a change takes
//! effect. An empty string or `{}` removes a policy on AWS, and never reaches this module.

mod arrays;
mod attributes;
mod body;
mod condition;
mod error;
mod fields;
mod index;
mod json;
mod leaf;
mod limits;
mod matcher;
mod operators;
mod pattern;
mod policy;
mod scope;
mod subject;
#[cfg(test)]
mod tests;
mod value;

pub use error::FilterPolicyError;
pub use matcher::{FilterInput, FilterMatcher, FilterMismatch, FilterOutcome};
pub use pattern::{EventPattern, PatternAlternative};
pub use policy::FilterPolicy;
pub use scope::{FilterScope, UnknownScope};
