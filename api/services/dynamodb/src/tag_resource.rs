//! `TagResource`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::table::TableRef;
use super::tags::{self, Tag, Tags};

/// New tags of a table.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
    /// The tags.
    pub tags: Tags,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    resource_arn: Option<String>,
    #[serde(default)]
    tags: Vec<Tag>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            table: tags::resource(wire.resource_arn)?,
            tags: tags::check(wire.tags)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// Nothing more to say.
pub type Output = super::Done;
