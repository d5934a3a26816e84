//! `UpdateTimeToLive`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::errors::invalid;
use super::table::name::missing;
use super::table::{TableRef, TableSettings};

/// A table's new setting.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
    specification: Specification,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    table_name: Option<String>,
    time_to_live_specification: Option<Specification>,
}

/// The setting as it comes, and as it is answered.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Specification {
    attribute_name: String,
    enabled: bool,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let specification = wire.time_to_live_specification;
        Ok(Input {
            table: TableRef::read(wire.table_name, caller)?,
            specification: specification.ok_or_else(|| missing("timeToLiveSpecification"))?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

impl Input {
    /// Changes a table's settings.
    ///
    /// # Errors
    /// If they are so already, or another attribute has the time.
    pub fn change(&self, settings: &mut TableSettings) -> Result<(), ApiError> {
        let (name, before) = (&self.specification.attribute_name, &settings.time_to_live);
        settings.time_to_live = match (before, self.specification.enabled) {
            (None, true) => Some(name.clone()),
            (Some(before), false) if before == name => None,
            (None, false) => return Err(invalid("TimeToLive is already disabled")),
            (Some(before), true) if before == name => {
                return Err(invalid("TimeToLive is already enabled"));
            }
            (Some(before), _) => {
                return Err(invalid(format!(
                    "TimeToLive is active on a different AttributeName: current AttributeName is {before}"
                )));
            }
        };
        Ok(())
    }

    /// What is answered then.
    pub fn output(self) -> Output {
        Output {
            time_to_live_specification: self.specification,
        }
    }
}

/// The setting as it is now.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    time_to_live_specification: Specification,
}
