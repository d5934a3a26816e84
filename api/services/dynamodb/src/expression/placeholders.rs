//! Placeholders for names and values in a request's expressions.

use std::collections::{BTreeMap, BTreeSet};

use api_wire::error::ApiError;

use crate::errors::invalid;
use crate::value::AttributeValue;
use crate::value::wire::{self, UncheckedItem};

/// `ExpressionAttributeNames` and `ExpressionAttributeValues`. Each has to be used.
#[derive(Debug, Default)]
pub(crate) struct ExpressionPlaceholders {
    names: BTreeMap<String, String>,
    values: BTreeMap<String, AttributeValue>,
    used: BTreeSet<String>,
}

impl ExpressionPlaceholders {
    /// Checks those of a request. `has_expressions` says whether it has anything to use them in.
    pub(crate) fn of(
        names: Option<BTreeMap<String, String>>,
        values: Option<UncheckedItem>,
        has_expressions: bool,
    ) -> Result<ExpressionPlaceholders, ApiError> {
        for (member, is_present, is_empty) in [
            ("Names", names.is_some(), names.as_ref().is_some_and(BTreeMap::is_empty)),
            ("Values", values.is_some(), values.as_ref().is_some_and(BTreeMap::is_empty)),
        ] {
            if is_present && !has_expressions {
                return Err(invalid(format!(
                    "ExpressionAttribute{member} can only be specified when using expressions"
                )));
            }
            if is_empty {
                return Err(invalid(format!("ExpressionAttribute{member} must not be empty")));
            }
        }
        Ok(ExpressionPlaceholders {
            names: names.unwrap_or_default(),
            values: wire::item(values.unwrap_or_default())?,
            used: BTreeSet::new(),
        })
    }

    /// The name that a placeholder such as `#owner` stands for.
    pub(super) fn name(&mut self, placeholder: &str) -> Option<&str> {
        let name = self.names.get(placeholder)?;
        self.used.insert(placeholder.to_owned());
        Some(name)
    }

    /// The value that a placeholder such as `:owner` stands for.
    pub(super) fn value(&mut self, placeholder: &str) -> Option<&AttributeValue> {
        let value = self.values.get(placeholder)?;
        self.used.insert(placeholder.to_owned());
        Some(value)
    }

    /// Checks that every placeholder was used. Call it after parsing all expressions.
    pub(crate) fn finish(&self) -> Result<(), ApiError> {
        let unused = |keys: Vec<&String>| {
            let keys = keys.into_iter().filter(|key| !self.used.contains(*key));
            keys.cloned().collect::<Vec<_>>().join(", ")
        };
        for (member, unused) in [
            ("Names", unused(self.names.keys().collect())),
            ("Values", unused(self.values.keys().collect())),
        ] {
            if !unused.is_empty() {
                return Err(invalid(format!(
                    "Value provided in ExpressionAttribute{member} unused in expressions: keys: {{{unused}}}"
                )));
            }
        }
        Ok(())
    }
}
