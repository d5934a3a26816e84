//! `AddToCounter`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

/// What to add to which counter.
#[derive(Debug)]
pub struct Input {
    /// Its name.
    pub name: String,
    /// How much.
    pub by: i64,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    counter_name: Option<String>,
    by: i64,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input { name: super::name(wire.counter_name)?, by: wire.by })
    }

    fn resource<'a>(&'a self, caller: &'a Caller) -> Option<Arn<'a>> {
        Some(super::arn(&self.name, caller))
    }
}

/// The counter.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// What it comes to.
    pub value: i64,
}
