//! `DescribeContinuousBackups`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::table::TableRef;
use super::table::TableSettings;

/// The table whose backups are asked for.
#[derive(Debug)]
pub struct Input {
    /// The table.
    pub table: TableRef,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    table_name: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            table: TableRef::read(wire.table_name, caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.table.arn())
    }
}

/// What is kept of the setting. There are no backups.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    continuous_backups_description: Description,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Description {
    continuous_backups_status: &'static str,
    point_in_time_recovery_description: Recovery,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Recovery {
    point_in_time_recovery_status: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    recovery_period_in_days: Option<u32>,
}

impl Output {
    /// What a table's settings say.
    pub fn new(settings: &TableSettings) -> Output {
        let is_on = settings.recovery_days.is_some();
        Output {
            continuous_backups_description: Description {
                continuous_backups_status: "ENABLED",
                point_in_time_recovery_description: Recovery {
                    point_in_time_recovery_status: if is_on { "ENABLED" } else { "DISABLED" },
                    recovery_period_in_days: settings.recovery_days,
                },
            },
        }
    }
}
