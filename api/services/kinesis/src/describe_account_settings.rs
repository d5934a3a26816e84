//! `DescribeAccountSettings`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;

use super::wire::Nothing;

pub use super::account_settings::AccountSettings as Output;

/// The settings of the caller's account.
#[derive(Debug)]
pub struct Input {}

impl protocol::Input for Input {
    type Wire = Nothing;

    fn check(_: Nothing, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {})
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}
