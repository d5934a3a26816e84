//! The ports that clients of the AWS API connect to.

pub mod http;
pub mod not_ready;
