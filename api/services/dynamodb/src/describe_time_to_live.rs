//! `DescribeTimeToLive`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::table::TableRef;
use super::table::TableSettings;

/// The table whose time to live is asked for.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    table_name: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            table: TableRef::read(wire.table_name, caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The attribute that says when an item ends.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    time_to_live_description: Description,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Description {
    time_to_live_status: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    attribute_name: Option<String>,
}

impl Output {
    /// What a table's settings say.
    pub fn new(settings: &TableSettings) -> Output {
        let attribute_name = settings.time_to_live.clone();
        let status = if attribute_name.is_some() {
            "ENABLED"
        } else {
            "DISABLED"
        };
        Output {
            time_to_live_description: Description {
                time_to_live_status: status,
                attribute_name,
            },
        }
    }
}
