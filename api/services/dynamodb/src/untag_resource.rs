//! `UntagResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::table::TableRef;
use super::tags;

/// Tags that a table is to lose.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
    /// The tags' keys.
    pub tag_keys: Vec<String>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    resource_arn: Option<String>,
    #[serde(default)]
    tag_keys: Vec<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            table: tags::resource(wire.resource_arn)?,
            tag_keys: wire.tag_keys,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// Nothing more to say.
pub type Output = super::Done;
