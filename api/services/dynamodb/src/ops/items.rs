//! Reading and writing one item.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::errors::missing;
use crate::expression::path::DocumentPath;
use crate::expression::placeholders::ExpressionPlaceholders;
use crate::expression::projection::{self, project};
use crate::expression::update::UpdateExpression;
use crate::item::parameters::{WriteMembers, check_mix, return_values};
use crate::item::reports::CapacityReportMembers;
use crate::item::{CapacityReport, ConditionalWrite, ItemAction, RequestedReports, WriteItemInput};
use crate::table::TableRef;
use crate::value::wire::{self, UncheckedItem};
use crate::value::{ItemAttributes, item_bytes};

/// A read of one item.
#[derive(Debug)]
pub struct GetTableItem {
    pub table: TableRef,
    pub key: ItemAttributes,
    shown: ItemProjection,
    reports: RequestedReports,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct GetItemRequest {
    table_name: Option<String>,
    key: Option<UncheckedItem>,
    #[serde(flatten)]
    shown: ProjectionMembers,
    #[serde(flatten)]
    reports: CapacityReportMembers,
}

/// The wire form of the projection.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct ProjectionMembers {
    #[serde(skip_serializing_if = "Option::is_none")]
    attributes_to_get: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    projection_expression: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    expression_attribute_names: Option<BTreeMap<String, String>>,
}

/// The attributes to return, or `None` for all.
#[derive(Clone, Debug, Default)]
pub(crate) struct ItemProjection(Option<Vec<DocumentPath>>);

impl ProjectionMembers {
    pub(crate) fn check(self) -> Result<ItemProjection, ApiError> {
        check_mix(
            &[("AttributesToGet", self.attributes_to_get.is_some())],
            &[("ProjectionExpression", self.projection_expression.is_some())],
        )?;
        let has_expressions = self.projection_expression.is_some();
        let names = self.expression_attribute_names;
        let mut placeholders = ExpressionPlaceholders::of(names, None, has_expressions)?;
        let paths = match (self.projection_expression, self.attributes_to_get) {
            (Some(text), _) => Some(projection::read(&text, &mut placeholders)?),
            (None, Some(names)) => {
                Some(names.iter().map(|name| DocumentPath::attribute(name)).collect())
            }
            (None, None) => None,
        };
        placeholders.finish()?;
        Ok(ItemProjection(paths))
    }
}

impl ItemProjection {
    /// The part of an item that is asked for.
    pub(crate) fn of(&self, item: ItemAttributes) -> ItemAttributes {
        match &self.0 {
            Some(paths) => project(&item, paths),
            None => item,
        }
    }
}

impl protocol::OperationInput for GetTableItem {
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
    item: Option<ItemAttributes>,
    #[serde(flatten)]
    report: CapacityReport,
}

impl GetItemOutput {
    /// Builds the output from the item, if one was found.
    pub fn new(input: &GetTableItem, item: Option<ItemAttributes>) -> GetItemOutput {
        let bytes = item.as_ref().map_or(0, item_bytes);
        GetItemOutput {
            item: item.map(|item| input.shown.of(item)),
            report: input.reports.of_read(&input.table, bytes),
        }
    }
}

/// A write that creates or replaces an item.
#[derive(Debug)]
pub struct PutTableItem(pub WriteItemInput);

/// A write that changes attributes of an item, and creates the item if it does not exist.
#[derive(Debug)]
pub struct UpdateTableItem(pub WriteItemInput);

/// A write that deletes an item.
#[derive(Debug)]
pub struct DeleteTableItem(pub WriteItemInput);

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct PutItemRequest {
    table_name: Option<String>,
    item: Option<UncheckedItem>,
    return_values: Option<String>,
    #[serde(flatten)]
    parameters: WriteMembers,
    #[serde(flatten)]
    reports: CapacityReportMembers,
}

/// The request of `UpdateItem` and `DeleteItem`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct KeyedWriteRequest {
    table_name: Option<String>,
    key: Option<UncheckedItem>,
    return_values: Option<String>,
    #[serde(flatten)]
    parameters: WriteMembers,
    #[serde(flatten)]
    reports: CapacityReportMembers,
}

impl KeyedWriteRequest {
    /// `member` is the name of `key` in an error message.
    fn check(
        self,
        member: &str,
        caller: &Caller,
        action: fn(ItemAttributes, Option<UpdateExpression>) -> ItemAction,
    ) -> Result<WriteItemInput, ApiError> {
        let key = wire::item(self.key.ok_or_else(|| missing(member))?)?;
        let checked = self.parameters.check()?;
        let action = action(key, checked.update);
        Ok(WriteItemInput {
            table: TableRef::read(self.table_name, caller)?,
            returns: return_values(
                self.return_values.as_deref(),
                matches!(action, ItemAction::Update(..)),
            )?,
            write: ConditionalWrite {
                action,
                condition: checked.condition,
                shows_item: checked.shows_item,
            },
            reports: self.reports.check()?,
        })
    }
}

impl protocol::OperationInput for PutTableItem {
    type Wire = PutItemRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let PutItemRequest { table_name, item, return_values, parameters, reports } = request;
        let request =
            KeyedWriteRequest { table_name, key: item, return_values, parameters, reports };
        request.check("item", caller, |item, _| ItemAction::Put(item)).map(PutTableItem)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.0.table.arn())
    }
}

impl protocol::OperationInput for UpdateTableItem {
    type Wire = KeyedWriteRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let action = |key, update: Option<UpdateExpression>| {
            ItemAction::Update(key, update.unwrap_or_default())
        };
        request.check("key", caller, action).map(UpdateTableItem)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.0.table.arn())
    }
}

impl protocol::OperationInput for DeleteTableItem {
    type Wire = KeyedWriteRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        request.check("key", caller, |key, _| ItemAction::Delete(key)).map(DeleteTableItem)
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.0.table.arn())
    }
}
