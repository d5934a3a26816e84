//! The AWS API's port, and the admin port beside it, as real programs and strangers meet them.

mod addresses;
mod admin_port;
mod browsers;
mod early;
pub(crate) mod https;
mod lockout;
