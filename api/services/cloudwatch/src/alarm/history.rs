//! The entries of an alarm's history.

use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{AlarmDefinition, AlarmStatus, stored_enum};
use crate::{AlarmHistoryItem, AlarmType, DescribeAlarmHistoryInput, HistoryItemType};

/// An event of an alarm. It outlives the alarm.
#[derive(Serialize, Deserialize)]
pub struct HistoryEntry {
    name: String,
    #[serde(deserialize_with = "stored_enum")]
    alarm_type: AlarmType,
    #[serde(deserialize_with = "stored_enum")]
    item_type: HistoryItemType,
    at_ms: u64,
    summary: String,
    data: String,
}

impl HistoryEntry {
    /// A change of settings. `change` is `Create`, `Update` or `Delete`.
    pub fn configuration(alarm: &AlarmDefinition, change: &str, at_ms: u64) -> HistoryEntry {
        let summary = format!("Alarm \"{}\" {}d", alarm.name(), change.to_lowercase());
        let data = json!({"version": "1.0", "type": change});
        HistoryEntry::new(alarm, HistoryItemType::ConfigurationUpdate, at_ms, &summary, &data)
    }

    /// The change from `old` to the alarm's current state.
    pub fn state(alarm: &AlarmDefinition, old: &AlarmStatus) -> HistoryEntry {
        let summary = format!("Alarm updated from {} to {}", old.value, alarm.status.value);
        let [old, new] = [old, &alarm.status].map(|status| {
            let mut shown = json!({"stateValue": status.value, "stateReason": status.reason});
            if status.data.is_some() {
                shown["stateReasonData"] = status.parsed_data();
            }
            shown
        });
        let data = json!({"version": "1.0", "oldState": old, "newState": new});
        HistoryEntry::new(alarm, HistoryItemType::StateUpdate, alarm.changed_ms, &summary, &data)
    }

    /// The outcome of the action `arn`.
    pub fn action(
        alarm: &AlarmDefinition,
        arn: &str,
        error: Option<&str>,
        at_ms: u64,
    ) -> HistoryEntry {
        let (state, summary) = match error {
            None => ("Succeeded", format!("Successfully executed action {arn}")),
            Some(_) => ("Failed", format!("Failed to execute action {arn}")),
        };
        let data = json!({"actionState": state, "notificationResource": arn, "error": error});
        HistoryEntry::new(alarm, HistoryItemType::Action, at_ms, &summary, &data)
    }

    /// The entry as a reply has it, if it passes the request's filters.
    pub fn select(self, input: &DescribeAlarmHistoryInput) -> Option<AlarmHistoryItem> {
        let time = Timestamp::from_millis(self.at_ms)?;
        let is_wanted = self.alarm_type.is_among(input.alarm_types.as_deref())
            && input.alarm_name.as_ref().is_none_or(|name| *name == self.name)
            && input.history_item_type.is_none_or(|wanted| wanted == self.item_type)
            && input.start_date.is_none_or(|start| start <= time)
            && input.end_date.is_none_or(|end| time <= end)
            && input.alarm_contributor_id.is_none();
        is_wanted.then_some(AlarmHistoryItem {
            alarm_name: Some(self.name),
            alarm_contributor_id: None,
            alarm_type: Some(self.alarm_type),
            timestamp: Some(time),
            history_item_type: Some(self.item_type),
            history_summary: Some(self.summary),
            history_data: Some(self.data),
        })
    }

    fn new(
        alarm: &AlarmDefinition,
        item_type: HistoryItemType,
        at_ms: u64,
        summary: &str,
        data: &Value,
    ) -> HistoryEntry {
        HistoryEntry {
            name: alarm.name().to_owned(),
            alarm_type: alarm.alarm_type(),
            item_type,
            at_ms,
            // The model's limit.
            summary: format!("{summary:.255}"),
            data: data.to_string(),
        }
    }
}
