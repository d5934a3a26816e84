//! Time to live and continuous backups.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};

use crate::errors::{invalid, missing, not_served};
use crate::table::{TableRef, TableSettings};
use crate::{
    ContinuousBackupsDescription, ContinuousBackupsStatus, PointInTimeRecoveryDescription,
    PointInTimeRecoveryStatus, TimeToLiveDescription, TimeToLiveStatus,
    UpdateContinuousBackupsInput, UpdateTimeToLiveInput, UpdateTimeToLiveOutput,
};

/// A change of the attribute that holds an item's expiry time.
#[derive(Debug)]
pub struct UpdateTimeToLive {
    pub table: TableRef,
    specification: TimeToLiveSpecification,
}

/// The model's `TimeToLiveSpecification`, in requests and responses.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct TimeToLiveSpecification {
    attribute_name: String,
    enabled: bool,
}

impl FromRequest for UpdateTimeToLive {
    type Request = UpdateTimeToLiveInput;

    fn parse(request: UpdateTimeToLiveInput, caller: &Caller) -> Result<Self, ApiError> {
        let specification = request.time_to_live_specification;
        Ok(UpdateTimeToLive {
            table: TableRef::read(request.table_name, caller)?,
            specification: specification.ok_or_else(|| missing("timeToLiveSpecification"))?,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

impl UpdateTimeToLive {
    /// Changes a table's settings.
    ///
    /// # Errors
    /// If the setting already has this value, or another attribute holds the expiry time.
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

    /// The output after the change.
    pub fn output(self) -> UpdateTimeToLiveOutput {
        UpdateTimeToLiveOutput { time_to_live_specification: Some(self.specification) }
    }
}

impl TimeToLiveDescription {
    pub fn new(settings: &TableSettings) -> TimeToLiveDescription {
        let attribute_name = settings.time_to_live.clone();
        let status = match attribute_name {
            Some(_) => TimeToLiveStatus::Enabled,
            None => TimeToLiveStatus::Disabled,
        };
        TimeToLiveDescription { time_to_live_status: Some(status), attribute_name }
    }
}

/// A request that leaves point-in-time recovery off. Tables keep no history, so it cannot be on.
#[derive(Debug)]
pub struct UpdateContinuousBackups {
    pub table: TableRef,
}

/// The model's `PointInTimeRecoverySpecification`.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct RecoverySpecification {
    point_in_time_recovery_enabled: bool,
    recovery_period_in_days: Option<IgnoredAny>,
}

impl FromRequest for UpdateContinuousBackups {
    type Request = UpdateContinuousBackupsInput;

    fn parse(request: UpdateContinuousBackupsInput, caller: &Caller) -> Result<Self, ApiError> {
        let specification = request.point_in_time_recovery_specification;
        let specification =
            specification.ok_or_else(|| missing("pointInTimeRecoverySpecification"))?;
        let is_on = specification.point_in_time_recovery_enabled;
        not_served("PointInTimeRecoveryEnabled", is_on.then_some(()))?;
        not_served("RecoveryPeriodInDays", specification.recovery_period_in_days)?;
        Ok(UpdateContinuousBackups { table: TableRef::read(request.table_name, caller)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

impl ContinuousBackupsDescription {
    /// The description of every table: point-in-time recovery is off.
    pub fn without_recovery() -> ContinuousBackupsDescription {
        ContinuousBackupsDescription {
            continuous_backups_status: ContinuousBackupsStatus::Enabled,
            point_in_time_recovery_description: Some(PointInTimeRecoveryDescription {
                point_in_time_recovery_status: Some(PointInTimeRecoveryStatus::Disabled),
                ..Default::default()
            }),
        }
    }
}
