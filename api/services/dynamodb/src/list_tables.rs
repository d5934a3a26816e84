//! `ListTables`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::errors::within;

/// Names of a page.
const PAGE_LENGTH: usize = 100;

/// Tables that are asked for.
#[derive(Debug)]
pub struct Input {
    /// Only those behind this name.
    pub after: Option<String>,
    /// The maximum number of tables to return.
    pub limit: usize,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    exclusive_start_table_name: Option<String>,
    limit: Option<Integer>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        let limit = within(wire.limit, "limit", 1, PAGE_LENGTH as u32)?;
        let limit = limit.map_or(PAGE_LENGTH, |limit| limit as usize);
        Ok(Input {
            after: wire.exclusive_start_table_name,
            limit,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Names of tables.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    table_names: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_evaluated_table_name: Option<String>,
}

impl Output {
    /// A page of these names, of which there is one more if there is a next page.
    pub fn new(input: &Input, mut names: Vec<String>) -> Output {
        let more = names.len() > input.limit;
        names.truncate(input.limit);
        Output {
            last_evaluated_table_name: names.last().filter(|_| more).cloned(),
            table_names: names,
        }
    }
}
