//! `TransactGetItems`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::json::Json;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::errors::invalid;
use super::get_item::{Shown, WireShown};
use super::table::TableRef;
use super::table::name::missing;
use super::transact_write_items::WRITES_MAX;
use super::transaction::check_total;
use super::value::Item;
use super::value::wire::{self, WireItem};

/// Items that are asked for as they are at one moment.
#[derive(Debug)]
pub struct Input {
    /// The items.
    pub items: Vec<Asked>,
}

/// An item that is asked for.
#[derive(Debug)]
pub struct Asked {
    /// Its table.
    pub table: TableRef,
    /// Its key.
    pub key: Item,
    shown: Shown,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    transact_items: Option<Vec<WireItems>>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct WireItems {
    get: WireGet,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct WireGet {
    table_name: Option<String>,
    key: Option<WireItem>,
    #[serde(flatten)]
    shown: WireShown,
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
        let items = items.into_iter().map(|WireItems { get }| {
            let key = get.key.ok_or_else(|| missing("transactItems.member.get.key"))?;
            Ok(Asked {
                table: TableRef::read(get.table_name, caller)?,
                key: wire::item(key)?,
                shown: get.shown.check()?,
            })
        });
        Ok(Input {
            items: items.collect::<Result<_, ApiError>>()?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// The items, in the order in which they were asked for.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    responses: Vec<Response>,
    #[serde(skip)]
    bytes: usize,
}

#[derive(Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Response {
    /// None if there is no such item.
    #[serde(skip_serializing_if = "Option::is_none")]
    item: Option<Json>,
}

impl Output {
    /// Adds what was found for the next item.
    ///
    /// # Errors
    /// `ValidationException` if the items are too large for one transaction.
    pub fn add(&mut self, asked: &Asked, item: Option<Item>) -> Result<(), ApiError> {
        let item = item.map(|item| Json::of(&asked.shown.of(item)));
        self.bytes += item.as_ref().map_or(0, Json::bytes);
        self.responses.push(Response { item });
        check_total(self.bytes)
    }
}
