//! `BatchWriteItem`.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::errors::invalid;
use super::item::{Action, Write};
use super::table::TableRef;
use super::table::name::missing;
use super::value::wire::{self, WireItem};

/// Writes of one request.
const WRITES_MAX: usize = 25;

/// Items that are to come or to go, each for itself.
#[derive(Debug)]
pub struct Input {
    /// By table.
    pub tables: Vec<(TableRef, Vec<Write>)>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    request_items: Option<BTreeMap<String, Vec<WireWrite>>>,
}

#[derive(Debug, Deserialize)]
enum WireWrite {
    PutRequest {
        #[serde(rename = "Item")]
        item: WireItem,
    },
    DeleteRequest {
        #[serde(rename = "Key")]
        key: WireItem,
    },
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let tables = wire.request_items.ok_or_else(|| missing("requestItems"))?;
        let tables = tables.into_iter().map(|(name, writes)| {
            let writes = writes.into_iter().map(|write| {
                Ok(Write {
                    action: match write {
                        WireWrite::PutRequest { item } => Action::Put(wire::item(item)?),
                        WireWrite::DeleteRequest { key } => Action::Delete(wire::item(key)?),
                    },
                    condition: None,
                    shows_item: false,
                })
            });
            Ok((
                TableRef::read(Some(name), caller)?,
                writes.collect::<Result<_, ApiError>>()?,
            ))
        });
        let tables: Vec<(TableRef, Vec<Write>)> = tables.collect::<Result<_, ApiError>>()?;
        match tables.iter().map(|(_, writes)| writes.len()).sum() {
            0 => Err(missing("requestItems.member")),
            1..=WRITES_MAX => Ok(Input { tables }),
            _ => Err(invalid("Too many items requested for the BatchWriteItem call")),
        }
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// All is done.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// Always empty.
    unprocessed_items: BTreeMap<String, ()>,
}
