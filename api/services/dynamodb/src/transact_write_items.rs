//! `TransactWriteItems`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors::{invalid, invalid_parameters};
use super::item::parameters::Parameters;
use super::item::{Action, Write};
use super::table::TableRef;
use super::table::name::missing;
use super::value::wire::{self, WireItem};

/// Writes of one transaction.
pub(super) const WRITES_MAX: usize = 100;

/// Writes that are done all together, or not at all.
#[derive(Debug)]
pub struct Input {
    /// Each with its table.
    pub writes: Vec<(TableRef, Write)>,
    /// Requests with the same token take effect once.
    pub token: Option<String>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    transact_items: Option<Vec<WireItems>>,
    client_request_token: Option<String>,
}

/// One of these is there.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct WireItems {
    condition_check: Option<WireWrite>,
    put: Option<WireWrite>,
    delete: Option<WireWrite>,
    update: Option<WireWrite>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct WireWrite {
    table_name: Option<String>,
    item: Option<WireItem>,
    key: Option<WireItem>,
    #[serde(flatten)]
    parameters: Parameters,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let items = wire.transact_items.ok_or_else(|| missing("transactItems"))?;
        if !(1..=WRITES_MAX).contains(&items.len()) {
            return Err(invalid(format!(
                "1 validation error detected: Value at 'transactItems' failed to satisfy constraint: Member must have length between 1 and {WRITES_MAX}"
            )));
        }
        let writes = items.into_iter().map(|item| item.check(caller));
        Ok(Input {
            writes: writes.collect::<Result<_, _>>()?,
            token: wire.client_request_token,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

impl WireItems {
    fn check(self, caller: &Caller) -> Result<(TableRef, Write), ApiError> {
        let one = "TransactItems can only contain one of Check, Put, Update or Delete";
        let kinds = [self.condition_check, self.put, self.delete, self.update];
        let mut given = kinds.into_iter().enumerate();
        let mut given = given.by_ref().filter_map(|(kind, write)| Some((kind, write?)));
        let (Some((kind, wire)), None) = (given.next(), given.next()) else {
            return Err(invalid(one));
        };
        let checked = wire.parameters.check()?;
        let named =
            |item: Option<WireItem>, member| wire::item(item.ok_or_else(|| missing(member))?);
        let update = checked.update;
        let action = match kind {
            0 if checked.condition.is_none() => {
                return Err(missing("transactItems.member.conditionCheck.conditionExpression"));
            }
            0 => Action::Check(named(wire.key, "transactItems.member.conditionCheck.key")?),
            1 => Action::Put(named(wire.item, "transactItems.member.put.item")?),
            2 => Action::Delete(named(wire.key, "transactItems.member.delete.key")?),
            _ => {
                let key = named(wire.key, "transactItems.member.update.key")?;
                let update = update.ok_or_else(|| {
                    invalid_parameters("An update of a transaction needs an UpdateExpression")
                })?;
                Action::Update(key, update)
            }
        };
        let write = Write {
            action,
            condition: checked.condition,
            shows_item: checked.shows_item,
        };
        Ok((TableRef::read(wire.table_name, caller)?, write))
    }
}

/// Nothing more to say.
pub type Output = super::Done;
