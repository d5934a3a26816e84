//! Reading and writing one item.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::errors::missing;
use crate::expression::path::Path;
use crate::expression::placeholders::Placeholders;
use crate::expression::projection::{self, project};
use crate::expression::update::Update;
use crate::item::parameters::{Parameters, check_mix, return_values};
use crate::item::reports::WireReports;
use crate::item::{Action, Report, Reports, Write, WriteInput};
use crate::table::TableRef;
use crate::value::wire::{self, WireItem};
use crate::value::{Item, item_bytes};

/// A read of one item.
#[derive(Debug)]
pub struct GetTableItem {
    pub table: TableRef,
    pub key: Item,
    shown: Shown,
    reports: Reports,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct GetItemRequest {
    table_name: Option<String>,
    key: Option<WireItem>,
    #[serde(flatten)]
    shown: WireShown,
    #[serde(flatten)]
    reports: WireReports,
}

/// The wire form of the projection.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct WireShown {
    #[serde(skip_serializing_if = "Option::is_none")]
    attributes_to_get: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    projection_expression: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expression_attribute_names: Option<BTreeMap<String, String>>,
}

/// The attributes to return, or `None` for all.
#[derive(Clone, Debug, Default)]
pub(crate) struct Shown(Option<Vec<Path>>);

impl WireShown {
    pub(crate) fn check(self) -> Result<Shown, ApiError> {
        check_mix(
            &[("AttributesToGet", self.attributes_to_get.is_some())],
            &[("ProjectionExpression", self.projection_expression.is_some())],
        )?;
        let has_expressions = self.projection_expression.is_some();
        let names = self.expression_attribute_names;
        let mut placeholders = Placeholders::of(names, None, has_expressions)?;
        let paths = match (self.projection_expression, self.attributes_to_get) {
            (Some(text), _) => Some(projection::read(&text, &mut placeholders)?),
            (None, Some(names)) => Some(names.iter().map(|name| Path::attribute(name)).collect()),
            (None, None) => None,
        };
        placeholders.finish()?;
        Ok(Shown(paths))
    }
}

impl Shown {
    /// The part of an item that is asked for.
    pub(crate) fn of(&self, item: Item) -> Item {
        match &self.0 {
            Some(paths) => project(&item, paths),
            None => item,
        }
    }
}

impl protocol::Input for GetTableItem {
    type Wire = GetItemRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        Ok(GetTableItem {
            table: TableRef::read(request.table_name, caller)?,
            key: wire::item(request.key.ok_or_else(|| missing("key"))?)?,
            shown: request.shown.check()?,
            reports: request.reports.check()?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The item, if there is one.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct GetItemOutput {
    #[serde(skip_serializing_if = "Option::is_none")]
    item: Option<Item>,
    #[serde(flatten)]
    report: Report,
}

impl GetItemOutput {
    /// Builds the output from the item, if one was found.
    pub fn new(input: &GetTableItem, item: Option<Item>) -> GetItemOutput {
        let bytes = item.as_ref().map_or(0, item_bytes);
        GetItemOutput {
            item: item.map(|item| input.shown.of(item)),
            report: input.reports.of_read(&input.table, bytes),
        }
    }
}

/// A write that creates or replaces an item.
#[derive(Debug)]
pub struct PutTableItem(pub WriteInput);

/// A write that changes attributes of an item, and creates the item if it does not exist.
#[derive(Debug)]
pub struct UpdateTableItem(pub WriteInput);

/// A write that deletes an item.
#[derive(Debug)]
pub struct DeleteTableItem(pub WriteInput);

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct PutItemRequest {
    table_name: Option<String>,
    item: Option<WireItem>,
    return_values: Option<String>,
    #[serde(flatten)]
    parameters: Parameters,
    #[serde(flatten)]
    reports: WireReports,
}

/// The request of `UpdateItem` and `DeleteItem`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct KeyedWriteRequest {
    table_name: Option<String>,
    key: Option<WireItem>,
    return_values: Option<String>,
    #[serde(flatten)]
    parameters: Parameters,
    #[serde(flatten)]
    reports: WireReports,
}

impl KeyedWriteRequest {
    /// `member` is the name of `key` in an error message.
    fn check(
        self,
        member: &str,
        caller: &Caller,
        action: fn(Item, Option<Update>) -> Action,
    ) -> Result<WriteInput, ApiError> {
        let key = wire::item(self.key.ok_or_else(|| missing(member))?)?;
        let checked = self.parameters.check()?;
        let action = action(key, checked.update);
        Ok(WriteInput {
            table: TableRef::read(self.table_name, caller)?,
            returns: return_values(
                self.return_values.as_deref(),
                matches!(action, Action::Update(..)),
            )?,
            write: Write { action, condition: checked.condition, shows_item: checked.shows_item },
            reports: self.reports.check()?,
        })
    }
}

impl protocol::Input for PutTableItem {
    type Wire = PutItemRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let PutItemRequest { table_name, item, return_values, parameters, reports } = request;
        let request =
            KeyedWriteRequest { table_name, key: item, return_values, parameters, reports };
        request.check("item", caller, |item, _| Action::Put(item)).map(PutTableItem)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.0.table.arn())
    }
}

impl protocol::Input for UpdateTableItem {
    type Wire = KeyedWriteRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let action = |key, update: Option<Update>| Action::Update(key, update.unwrap_or_default());
        request.check("key", caller, action).map(UpdateTableItem)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.0.table.arn())
    }
}

impl protocol::Input for DeleteTableItem {
    type Wire = KeyedWriteRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        request.check("key", caller, |key, _| Action::Delete(key)).map(DeleteTableItem)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.0.table.arn())
    }
}
