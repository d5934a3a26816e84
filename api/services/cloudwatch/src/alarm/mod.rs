//! Alarms: the stored record, and the pure functions that check, evaluate and describe it.

use std::collections::BTreeSet;

use api_wire::error::ApiError;
use api_wire::tags::Tags;
use api_wire::validation::{Enumeration, ValidatedRequest as _};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

use crate::{AlarmType, PutMetricAlarmInput, StateValue, specs};

mod checks;
mod describe;
mod evaluate;
mod event;
mod history;
mod message;
mod rule;
mod suppression;
#[cfg(test)]
mod tests;

pub use checks::{AlarmAction, checked_tags};
pub use history::HistoryEntry;
pub use rule::CompositeRule;
pub use suppression::{Suppression, SuppressorSettings};

/// A metric alarm or a composite alarm. Times are milliseconds since 1970.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AlarmDefinition {
    /// Its ARN.
    pub arn: String,
    /// The settings, without tags. A composite alarm uses the name, description and actions.
    #[serde(deserialize_with = "stored_config")]
    pub config: PutMetricAlarmInput,
    /// The rule of a composite alarm, as it was given.
    pub rule: Option<String>,
    /// When the settings last changed.
    pub configured_ms: u64,
    /// Its tags.
    pub tags: Tags,
    /// The names of the composite alarms whose rules name it.
    pub parents: BTreeSet<String>,
    /// The current state.
    pub status: AlarmStatus,
    /// When it entered that state.
    pub changed_ms: u64,
    /// How often its state has changed.
    pub changes: u64,
    /// When its scaling actions last ran.
    pub scaled_ms: u64,
    /// A metric alarm is not evaluated before this time.
    pub due_ms: u64,
    /// The sum of the children's `changes` at `SetAlarmState`. A composite alarm is not evaluated
    /// while that sum is the same.
    pub held_at: Option<u64>,
    /// When it last left the state `ALARM`, or 0.
    pub recovered_ms: u64,
    /// The alarm that holds back the actions of a composite alarm.
    pub suppressor: Option<SuppressorSettings>,
    /// Why its actions are held back now.
    pub suppression: Option<Suppression>,
    /// The state before the current one, and its start, until the current state's actions have run.
    pub unannounced: Option<(AlarmStatus, u64)>,
}

/// A state with its explanation.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct AlarmStatus {
    /// The state.
    #[serde(deserialize_with = "stored_enum")]
    pub value: StateValue,
    /// The explanation for people.
    pub reason: String,
    /// The explanation for programs, in JSON.
    pub data: Option<String>,
}

impl AlarmDefinition {
    /// Its name.
    pub fn name(&self) -> &str {
        &self.config.alarm_name
    }

    /// Whether it is a metric alarm or a composite alarm.
    pub fn alarm_type(&self) -> AlarmType {
        match self.rule {
            Some(_) => AlarmType::CompositeAlarm,
            None => AlarmType::MetricAlarm,
        }
    }

    /// The ARNs of the actions for all states.
    pub fn all_actions(&self) -> impl Iterator<Item = &String> {
        StateValue::ALL.iter().flat_map(|state| self.actions(*state))
    }

    /// The actions for the current state, each once. There are none if actions are disabled.
    pub fn current_actions(&self) -> BTreeSet<AlarmAction<'_>> {
        let all = self.actions(self.status.value).iter();
        let enabled = all.filter(|_| self.config.actions_enabled != Some(false));
        enabled.filter_map(|arn| AlarmAction::parse(arn)).collect()
    }

    fn actions(&self, state: StateValue) -> &[String] {
        let actions = match state {
            StateValue::Ok => &self.config.ok_actions,
            StateValue::Alarm => &self.config.alarm_actions,
            StateValue::InsufficientData => &self.config.insufficient_data_actions,
        };
        actions.as_deref().unwrap_or_default()
    }
}

/// The error for a quota. Auto Scaling has the same code.
pub fn limit_exceeded(message: String) -> ApiError {
    ApiError::new(&specs::LIMIT_EXCEEDED_FAULT, message)
}

fn stored_config<'de, D: Deserializer<'de>>(from: D) -> Result<PutMetricAlarmInput, D::Error> {
    let config = PutMetricAlarmInput::validated(Deserialize::deserialize(from)?);
    config.map_err(|error| D::Error::custom(error.message()))
}

fn stored_enum<'de, D: Deserializer<'de>, E: Enumeration>(from: D) -> Result<E, D::Error> {
    E::parse(&String::deserialize(from)?).ok_or_else(|| D::Error::custom("an unknown value"))
}
