//! `GetSMSSandboxAccountStatus`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

/// Nothing: it is the caller's account.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Input {}

impl protocol::Input for Input {
    type Wire = Input;

    fn check(wire: Input, _: &Caller) -> Result<Input, ApiError> {
        Ok(wire)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Whether the account may send to verified numbers only.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// Whether it is so.
    pub is_in_sandbox: bool,
}
