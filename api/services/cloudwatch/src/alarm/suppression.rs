//! When the actions of a composite alarm are held back. Afterwards, those of its state then run.
//!
//! Source: "Suppressing composite alarm actions" in AWS's user guide.

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use super::AlarmDefinition;
use crate::errors::validation;
use crate::{ActionsSuppressedBy, PutCompositeAlarmInput, StateValue};

/// The settings of a composite alarm's suppressor.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SuppressorSettings {
    /// The alarm's name or ARN, as it was given.
    pub(super) alarm: String,
    pub(super) wait_seconds: i32,
    pub(super) extension_seconds: i32,
}

/// Why actions are held back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Suppression {
    /// The state has changed, and the suppressor may still follow until this time.
    WaitPeriod(u64),
    /// The suppressor has the state `ALARM`.
    Alarm,
    /// The suppressor has recovered, which counts from this time.
    ExtensionPeriod(u64),
}

impl SuppressorSettings {
    pub(super) fn of(
        input: &PutCompositeAlarmInput,
    ) -> Result<Option<SuppressorSettings>, ApiError> {
        let wait = input.actions_suppressor_wait_period;
        match (&input.actions_suppressor, wait, input.actions_suppressor_extension_period) {
            (None, None | Some(0), None | Some(0)) => Ok(None),
            (Some(alarm), Some(wait_seconds @ 0..), Some(extension_seconds @ 0..)) => {
                Ok(Some(SuppressorSettings {
                    alarm: alarm.clone(),
                    wait_seconds,
                    extension_seconds,
                }))
            }
            _ => Err(validation(
                "ActionsSuppressor, ActionsSuppressorWaitPeriod and \
                 ActionsSuppressorExtensionPeriod must be given together. No period can be negative.",
            )),
        }
    }
}

impl Suppression {
    /// When it ends by itself.
    pub fn end_ms(self) -> Option<u64> {
        match self {
            Suppression::WaitPeriod(end_ms) | Suppression::ExtensionPeriod(end_ms) => Some(end_ms),
            Suppression::Alarm => None,
        }
    }

    pub(super) fn kind(self) -> ActionsSuppressedBy {
        match self {
            Suppression::WaitPeriod(_) => ActionsSuppressedBy::WaitPeriod,
            Suppression::Alarm => ActionsSuppressedBy::Alarm,
            Suppression::ExtensionPeriod(_) => ActionsSuppressedBy::ExtensionPeriod,
        }
    }
}

impl AlarmDefinition {
    /// The name of its suppressor.
    pub fn suppressor_name(&self) -> Option<&str> {
        let given = self.suppressor.as_ref()?.alarm.as_str();
        let arn_prefix = self.arn.strip_suffix(self.name())?;
        Some(given.strip_prefix(arn_prefix).unwrap_or(given))
    }

    /// Why its actions are held back at this time. A deleted suppressor holds nothing back.
    pub fn suppression_at(
        &self,
        suppressor: Option<&AlarmDefinition>,
        now_ms: u64,
    ) -> Option<Suppression> {
        let (settings, suppressor) = self.suppressor.as_ref().zip(suppressor)?;
        let after = |ms: u64, seconds: i32| ms + u64::from(seconds.unsigned_abs()) * 1000;
        let extension_end_ms = after(suppressor.recovered_ms, settings.extension_seconds);
        let wait_end_ms = after(self.changed_ms, settings.wait_seconds);
        let is_waiting = self.unannounced.is_some() && suppressor.recovered_ms < self.changed_ms;
        if suppressor.status.value == StateValue::Alarm {
            Some(Suppression::Alarm)
        } else if suppressor.recovered_ms > 0 && now_ms < extension_end_ms {
            Some(Suppression::ExtensionPeriod(extension_end_ms))
        } else {
            (is_waiting && now_ms < wait_end_ms).then_some(Suppression::WaitPeriod(wait_end_ms))
        }
    }
}
