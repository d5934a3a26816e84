//! `PutItem`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::item::capacity::WireCapacity;
use super::item::parameters::{Parameters, return_values};
use super::item::{Action, Write, WriteInput, WriteOutput};
use super::table::TableRef;
use super::table::name::missing;
use super::value::wire::{self, WireItem};

/// An item that is to be written.
#[derive(Debug)]
pub struct Input(pub WriteInput);

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    table_name: Option<String>,
    item: Option<WireItem>,
    return_values: Option<String>,
    #[serde(flatten)]
    parameters: Parameters,
    #[serde(flatten)]
    capacity: WireCapacity,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let item = wire.item.ok_or_else(|| missing("item"))?;
        let item = wire::item(item)?;
        let checked = wire.parameters.check()?;
        Ok(Input(WriteInput {
            table: TableRef::read(wire.table_name, caller)?,
            write: Write {
                action: Action::Put(item),
                condition: checked.condition,
                shows_item: checked.shows_item,
            },
            returns: return_values(wire.return_values.as_deref(), false)?,
            capacity: wire.capacity.check()?,
        }))
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.0.table.arn())
    }
}

/// The attributes that were asked for.
pub type Output = WriteOutput;
