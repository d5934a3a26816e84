//! The parameters that item writes share: conditions and updates in expression or legacy form, and
//! return values.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use serde::Deserialize;

use super::write::ReturnValues;
use crate::errors::{invalid, not_in_enum};
use crate::expression::condition::Condition;
use crate::expression::legacy::{self, AttributeUpdate, Expectation};
use crate::expression::placeholders::Placeholders;
use crate::expression::update::Update;
use crate::value::wire::WireItem;

/// The wire form of the shared members.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct Parameters {
    condition_expression: Option<String>,
    update_expression: Option<String>,
    expression_attribute_names: Option<BTreeMap<String, String>>,
    expression_attribute_values: Option<WireItem>,
    expected: Option<BTreeMap<String, Expectation>>,
    conditional_operator: Option<String>,
    attribute_updates: Option<BTreeMap<String, AttributeUpdate>>,
    return_values_on_condition_check_failure: Option<String>,
}

/// The parsed members.
pub(crate) struct Checked {
    pub(crate) condition: Option<Condition>,
    pub(crate) update: Option<Update>,
    pub(crate) shows_item: bool,
}

impl Parameters {
    pub(crate) fn check(self) -> Result<Checked, ApiError> {
        check_mix(
            &[
                ("AttributeUpdates", self.attribute_updates.is_some()),
                ("Expected", self.expected.is_some()),
            ],
            &[
                ("UpdateExpression", self.update_expression.is_some()),
                ("ConditionExpression", self.condition_expression.is_some()),
            ],
        )?;
        let has_expressions =
            self.condition_expression.is_some() || self.update_expression.is_some();
        let mut placeholders = Placeholders::of(
            self.expression_attribute_names,
            self.expression_attribute_values,
            has_expressions,
        )?;
        let update = match (self.update_expression, self.attribute_updates) {
            (Some(text), _) => Some(Update::read(&text, &mut placeholders)?),
            (None, Some(updates)) => Some(legacy::update(updates)?),
            (None, None) => None,
        };
        let condition = match (self.condition_expression, self.expected) {
            (Some(text), _) => {
                let member = "ConditionExpression";
                Some(Condition::read(member, &text, &mut placeholders)?)
            }
            (None, Some(expected)) if !expected.is_empty() => {
                Some(legacy::condition(expected, self.conditional_operator.as_deref())?)
            }
            (None, _) => None,
        };
        placeholders.finish()?;
        let shows_item = match self.return_values_on_condition_check_failure.as_deref() {
            None | Some("NONE") => false,
            Some("ALL_OLD") => true,
            Some(other) => {
                return Err(not_in_enum(
                    other,
                    "returnValuesOnConditionCheckFailure",
                    "ALL_OLD, NONE",
                ));
            }
        };
        Ok(Checked { condition, update, shows_item })
    }
}

/// Rejects a request that mixes legacy parameters and expressions.
pub(crate) fn check_mix(older: &[(&str, bool)], newer: &[(&str, bool)]) -> Result<(), ApiError> {
    let used = |members: &[(&str, bool)]| {
        let used = members.iter().filter(|(_, is_used)| *is_used);
        used.map(|(name, _)| *name).collect::<Vec<_>>().join(", ")
    };
    let (older, newer) = (used(older), used(newer));
    match older.is_empty() || newer.is_empty() {
        true => Ok(()),
        false => Err(invalid(format!(
            "Can not use both expression and non-expression parameters in the same request: Non-expression parameters: {{{older}}} Expression parameters: {{{newer}}}"
        ))),
    }
}

/// Reads `ReturnValues`. Only updates have all of them.
pub(crate) fn return_values(text: Option<&str>, is_update: bool) -> Result<ReturnValues, ApiError> {
    match text {
        None | Some("NONE") => Ok(ReturnValues::None),
        Some("ALL_OLD") => Ok(ReturnValues::AllOld),
        Some("ALL_NEW") if is_update => Ok(ReturnValues::AllNew),
        Some("UPDATED_OLD") if is_update => Ok(ReturnValues::UpdatedOld),
        Some("UPDATED_NEW") if is_update => Ok(ReturnValues::UpdatedNew),
        Some("ALL_NEW" | "UPDATED_OLD" | "UPDATED_NEW") => {
            Err(invalid("Return values set to invalid value"))
        }
        Some(other) => Err(not_in_enum(
            other,
            "returnValues",
            "ALL_NEW, UPDATED_OLD, ALL_OLD, NONE, UPDATED_NEW",
        )),
    }
}
