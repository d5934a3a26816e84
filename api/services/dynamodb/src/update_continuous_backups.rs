//! `UpdateContinuousBackups`. The setting is kept and shown; there are no backups.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::{Integer, in_range};
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors::invalid_parameters;
use super::table::TableRef;
use super::table::name::missing;

/// Days for which a table can be restored, if a request does not say.
const DAYS: u32 = 35;

/// A table's new setting.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
    /// For how many days it can be restored; none to switch that off.
    pub recovery_days: Option<u32>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    table_name: Option<String>,
    point_in_time_recovery_specification: Option<Specification>,
}

/// The setting as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Specification {
    point_in_time_recovery_enabled: bool,
    recovery_period_in_days: Option<Integer>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let specification = wire.point_in_time_recovery_specification;
        let specification =
            specification.ok_or_else(|| missing("pointInTimeRecoverySpecification"))?;
        let days = in_range(specification.recovery_period_in_days, 1, DAYS).map_err(|_| {
            invalid_parameters(format!("RecoveryPeriodInDays must be between 1 and {DAYS}"))
        })?;
        let is_on = specification.point_in_time_recovery_enabled;
        Ok(Input {
            table: TableRef::read(wire.table_name, caller)?,
            recovery_days: is_on.then_some(days.unwrap_or(DAYS)),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// The setting as it is now.
pub type Output = super::describe_continuous_backups::Output;
