//! The parameters that `Query` and `Scan` share, and their resolution against a table.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use serde::Deserialize;

use super::parameters::check_mix;
use super::reports::{CapacityReportMembers, RequestedReports};
use crate::errors::{invalid, invalid_parameters, not_in_enum, violation};
use crate::expression::condition::{ComparisonKind, ConditionOperand, ItemCondition};
use crate::expression::legacy::{self, LegacyCondition};
use crate::expression::path::DocumentPath;
use crate::expression::placeholders::ExpressionPlaceholders;
use crate::expression::projection;
use crate::table::{ItemPosition, KeyAttributes, TableSettings};
use crate::value::wire::{self, UncheckedItem};
use crate::value::{AttributeValue, ItemAttributes};

/// The wire form of the shared members.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct ItemSearchMembers {
    index_name: Option<String>,
    select: Option<String>,
    attributes_to_get: Option<Vec<String>>,
    limit: Option<i64>,
    consistent_read: Option<bool>,
    conditional_operator: Option<String>,
    exclusive_start_key: Option<UncheckedItem>,
    projection_expression: Option<String>,
    filter_expression: Option<String>,
    key_condition_expression: Option<String>,
    expression_attribute_names: Option<BTreeMap<String, String>>,
    expression_attribute_values: Option<UncheckedItem>,
    /// The legacy filter, which has a different name in each operation.
    #[serde(alias = "ScanFilter")]
    query_filter: Option<BTreeMap<String, LegacyCondition>>,
    key_conditions: Option<BTreeMap<String, LegacyCondition>>,
    #[serde(flatten)]
    reports: CapacityReportMembers,
}

/// The parameters of a query or scan.
#[derive(Debug)]
pub struct ItemSearch {
    /// The index to read, or `None` for the table itself.
    pub index: Option<String>,
    /// The key condition. Only queries have one.
    pub(crate) keys: Option<ItemCondition>,
    pub(crate) filter: Option<ItemCondition>,
    /// None for all attributes.
    pub(crate) projection: Option<Vec<DocumentPath>>,
    pub(crate) only_counts: bool,
    /// The maximum number of items to evaluate.
    pub(crate) limit: Option<usize>,
    pub(crate) after: Option<ItemAttributes>,
    pub(crate) is_consistent: bool,
    pub(crate) is_backward: bool,
    /// A parallel scan's segment and total number of segments.
    pub(crate) segment: Option<(u32, u32)>,
    pub(crate) reports: RequestedReports,
}

/// The range of places to search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ItemPositionRange {
    /// The first one.
    pub first: ItemPosition,
    /// The last one.
    pub last: ItemPosition,
}

impl ItemPositionRange {
    /// The part of the range after `position`.
    pub fn after(self, position: ItemPosition) -> Option<ItemPositionRange> {
        let next = u128::from_be_bytes(position).checked_add(1)?;
        let first = self.first.max(next.to_be_bytes());
        (first <= self.last).then_some(ItemPositionRange { first, ..self })
    }
}

impl ItemSearchMembers {
    pub(crate) fn check(self) -> Result<ItemSearch, ApiError> {
        let has_legacy_keys = self.key_conditions.is_some();
        check_mix(
            &[
                ("AttributesToGet", self.attributes_to_get.is_some()),
                ("QueryFilter", self.query_filter.is_some()),
                ("KeyConditions", has_legacy_keys),
            ],
            &[
                ("ProjectionExpression", self.projection_expression.is_some()),
                ("FilterExpression", self.filter_expression.is_some()),
                ("KeyConditionExpression", self.key_condition_expression.is_some()),
            ],
        )?;
        let has_expressions = self.projection_expression.is_some()
            || self.filter_expression.is_some()
            || self.key_condition_expression.is_some();
        let (names, values) = (self.expression_attribute_names, self.expression_attribute_values);
        let mut placeholders = ExpressionPlaceholders::of(names, values, has_expressions)?;
        let mut condition =
            |member, text: Option<String>, legacy_members, operator| match (text, legacy_members) {
                (Some(text), _) => ItemCondition::read(member, &text, &mut placeholders).map(Some),
                (None, Some(legacy_members)) => {
                    legacy::condition(legacy_members, operator).map(Some)
                }
                (None, None) => Ok(None),
            };
        let operator = self.conditional_operator.as_deref();
        let (text, legacy_members) = (self.key_condition_expression, self.key_conditions);
        let keys = condition("KeyConditionExpression", text, legacy_members, None)?;
        let (text, legacy_members) = (self.filter_expression, self.query_filter);
        let filter = condition("FilterExpression", text, legacy_members, operator)?;
        let projection = match (self.projection_expression, self.attributes_to_get) {
            (Some(text), _) => Some(projection::read(&text, &mut placeholders)?),
            (None, Some(names)) => {
                Some(names.iter().map(|name| DocumentPath::attribute(name)).collect())
            }
            (None, None) => None,
        };
        placeholders.finish()?;
        let only_counts = match self.select.as_deref() {
            Some("COUNT") => true,
            None | Some("ALL_ATTRIBUTES" | "ALL_PROJECTED_ATTRIBUTES" | "SPECIFIC_ATTRIBUTES") => {
                false
            }
            Some(other) => {
                let values = "SPECIFIC_ATTRIBUTES, COUNT, ALL_ATTRIBUTES, ALL_PROJECTED_ATTRIBUTES";
                return Err(not_in_enum(other, "select", values));
            }
        };
        let limit = self.limit.map(|limit| match usize::try_from(limit) {
            Ok(limit @ 1..) => Ok(limit),
            _ => Err(violation(limit, "limit", "have value greater than or equal to 1")),
        });
        Ok(ItemSearch {
            index: self.index_name,
            keys,
            filter,
            projection,
            only_counts,
            limit: limit.transpose()?,
            after: self.exclusive_start_key.map(wire::item).transpose()?,
            is_consistent: self.consistent_read == Some(true),
            is_backward: false,
            segment: None,
            reports: self.reports.check()?,
        })
    }
}

impl ItemSearch {
    /// The maximum number of items in a page.
    pub fn limit(&self) -> Option<usize> {
        self.limit
    }

    /// Whether the table has the requested index, if one is requested.
    pub fn has_index(&self, settings: &TableSettings) -> bool {
        let index = self.index.as_ref();
        index.is_none_or(|name| settings.index(name).is_ok())
    }

    /// The keys to search by: the table's or the index's.
    pub(crate) fn keys_in(&self, settings: &TableSettings) -> Result<KeyAttributes, ApiError> {
        let Some(name) = &self.index else {
            return settings.keys();
        };
        let index = settings.index(name)?;
        let mut global = settings.global_secondary_indexes.iter();
        if self.is_consistent && global.any(|global| global.index_name == *name) {
            return Err(invalid("Consistent reads are not supported on global secondary indexes"));
        }
        settings.keys_of(index)
    }

    /// The range of places that may hold matching items.
    ///
    /// # Errors
    /// If it does not fit the table.
    pub fn position_range(
        &self,
        settings: &TableSettings,
    ) -> Result<Option<ItemPositionRange>, ApiError> {
        let keys = self.keys_in(settings)?;
        let table_keys = settings.keys()?;
        let (mut first, mut last) = ([0; 16], [u8::MAX; 16]);
        if let Some(condition) = &self.keys {
            let partition = partition(condition, &keys)?;
            if let Some(filter) = &self.filter {
                check_filter(filter, &keys)?;
            }
            if self.index.is_none() {
                (first, last) = table_keys.partition_range(partition);
            }
        }
        if let Some((segment, segments)) = self.segment {
            let begin = |segment: u32| (u64::from(segment) << 32).div_ceil(u64::from(segments));
            let Some(end) = begin(segment + 1).checked_sub(1) else {
                return Ok(None);
            };
            // A segment that starts after the last place is empty.
            let (Ok(begin), Ok(end)) = (u32::try_from(begin(segment)), u32::try_from(end)) else {
                return Ok(None);
            };
            first[..4].copy_from_slice(&begin.to_be_bytes());
            last[..4].copy_from_slice(&end.to_be_bytes());
        }
        if let Some(after) = &self.after {
            let key = table_keys.of_item(after);
            let is_complete = key.is_some() && keys.of_item(after).is_some();
            let key = key.filter(|_| is_complete);
            let key = key.ok_or_else(|| invalid("The provided starting key is invalid"))?;
            // A query has its own order, in which the rest may be anywhere.
            if self.keys.is_none() {
                return Ok(ItemPositionRange { first, last }.after(table_keys.position(&key)));
            }
        }
        Ok((first <= last).then_some(ItemPositionRange { first, last }))
    }
}

/// A query's partition key value. The query may also have one condition on the sort key.
fn partition<'a>(
    condition: &'a ItemCondition,
    keys: &KeyAttributes,
) -> Result<&'a AttributeValue, ApiError> {
    let conditions = match condition {
        ItemCondition::All(conditions) => &conditions[..],
        one => std::slice::from_ref(one),
    };
    let (mut partition, mut sort) = (None, false);
    for condition in conditions {
        let (ItemCondition::Compare(ConditionOperand::Path(path), _, ConditionOperand::Value(_))
        | ItemCondition::Between(
            ConditionOperand::Path(path),
            ConditionOperand::Value(_),
            ConditionOperand::Value(_),
        )
        | ItemCondition::BeginsWith(ConditionOperand::Path(path), ConditionOperand::Value(_))) =
            condition
        else {
            return Err(invalid("Query key condition not supported"));
        };
        let is_plain = path.steps.is_empty();
        match condition {
            ItemCondition::Compare(_, ComparisonKind::Equal, ConditionOperand::Value(value))
                if is_plain && path.root == keys.partition() && partition.is_none() =>
            {
                partition = Some(value);
            }
            ItemCondition::Compare(_, ComparisonKind::NotEqual, _) => {
                return Err(invalid("Query key condition not supported"));
            }
            _ if is_plain && Some(path.root.as_str()) == keys.sort() && !sort => sort = true,
            _ if is_plain && path.root == keys.partition() => {
                return Err(invalid("Query key condition not supported"));
            }
            _ => return Err(missing_key_error(keys, partition.is_some())),
        }
    }
    let value = partition.ok_or_else(|| missing_key_error(keys, false))?;
    let key = ItemAttributes::from([(keys.partition().to_owned(), value.clone())]);
    if keys.has_partition_of(&key) {
        Ok(value)
    } else {
        Err(invalid_parameters("Condition parameter type does not match schema type"))
    }
}

fn missing_key_error(keys: &KeyAttributes, has_partition: bool) -> ApiError {
    let name = match (has_partition, keys.sort()) {
        (true, Some(sort)) => sort,
        _ => keys.partition(),
    };
    invalid(format!("Query condition missed key schema element: {name}"))
}

/// A query's filter may not refer to key attributes.
fn check_filter(filter: &ItemCondition, keys: &KeyAttributes) -> Result<(), ApiError> {
    match keys.names().find(|name| filter.depends_on(name)) {
        Some(name) => Err(invalid(format!(
            "Filter Expression can only contain non-primary key attributes: Primary key attribute: {name}"
        ))),
        None => Ok(()),
    }
}
