//! Retention periods: how long records are kept.

use api_wire::error::ApiError;
use api_wire::integer::{Integer, in_range};
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors;
use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

const HOURS_MIN: u32 = 24;
/// 365 days.
const HOURS_MAX: u32 = 8760;

/// A new retention period as requests have it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct RetentionWire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    retention_period_hours: Option<Integer>,
}

impl RetentionWire {
    /// The stream, and the period in hours. Its bounds are none of the model.
    pub(super) fn check(self, caller: &Caller) -> Result<(StreamRef, u32), ApiError> {
        let mut model = Violations::default();
        if self.retention_period_hours.is_none() {
            model.missing("retentionPeriodHours");
        }
        let (name, arn) = (self.stream_name.as_deref(), self.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        let hours = in_range(self.retention_period_hours, HOURS_MIN, HOURS_MAX);
        let hours = hours.map_err(|hours| match hours < i64::from(HOURS_MIN) {
            true => errors::retention_too_short(hours, HOURS_MIN),
            false => errors::retention_too_long(hours, HOURS_MAX),
        })?;
        Ok((stream, hours.unwrap_or(HOURS_MIN)))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::example::refusal;
    use crate::increase_stream_retention_period::Input;

    #[test]
    fn records_are_kept_from_a_day_to_a_year() {
        let of = |hours: i64| {
            refusal::<Input>(json!({ "StreamName": "s", "RetentionPeriodHours": hours }))
        };
        assert_eq!((of(24), of(8760)), (String::new(), String::new()));
        for (hours, how, bound, side) in [
            (23, "Minimum", 24, "short"),
            (-1, "Minimum", 24, "short"),
            (8761, "Maximum", 8760, "long"),
        ] {
            assert_eq!(
                of(hours),
                format!(
                    "InvalidArgumentException: {how} allowed retention period is {bound} hours. \
                     Requested retention period ({hours} hours) is too {side}."
                )
            );
        }
        let message = refusal::<Input>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'retentionPeriodHours'"), "{message}");
    }
}
