//! `Query`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::item::find::WireFind;
use super::item::{Find, Page};
use super::table::TableRef;
use super::table::name::missing;

/// Items of one partition key that are asked for.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
    /// What is looked for.
    pub find: Find,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    table_name: Option<String>,
    scan_index_forward: Option<bool>,
    #[serde(flatten)]
    find: WireFind,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut find = wire.find.check()?;
        find.is_backward = wire.scan_index_forward == Some(false);
        if find.keys.is_none() {
            return Err(missing("keyConditionExpression"));
        }
        Ok(Input {
            table: TableRef::read(wire.table_name, caller)?,
            find,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The items, in the order of their sort keys.
pub type Output = Page;
