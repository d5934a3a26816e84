//! `ListTagsOfResource`. There is one page: tables have few tags.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::tags::{Tag, Tags, to_list};
use serde::{Deserialize, Serialize};

use super::table::TableRef;
use super::tags;

/// The table whose tags are asked for.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    resource_arn: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            table: tags::resource(wire.resource_arn)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The tags.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    tags: Vec<Tag>,
}

impl Output {
    /// These tags.
    pub fn new(tags: Tags) -> Output {
        Output {
            tags: to_list(tags),
        }
    }
}
