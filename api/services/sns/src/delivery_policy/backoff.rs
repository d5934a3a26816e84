//! The delays between the first and the last retry of the back-off phase.
//!
//! AWS documents the two ends and a graph, but no formulas. Ours are derived from recorded delays
//! of eight retries from 2 to 64 seconds. The tests hold them.

use serde::Serialize;

/// How the delay grows from `minDelayTarget` to `maxDelayTarget`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum BackoffFunction {
    /// In equal steps.
    Linear,
    /// In steps that grow by the same amount each time.
    Arithmetic,
    /// With a power of the retry's number.
    Geometric,
    /// By the same factor each time.
    Exponential,
}

impl BackoffFunction {
    /// The function of that name, in any letter case.
    pub fn parse(name: &str) -> Option<BackoffFunction> {
        match name.to_ascii_lowercase().as_str() {
            "linear" => Some(BackoffFunction::Linear),
            "arithmetic" => Some(BackoffFunction::Arithmetic),
            "geometric" => Some(BackoffFunction::Geometric),
            "exponential" => Some(BackoffFunction::Exponential),
            _ => None,
        }
    }

    /// Whole seconds before a retry. `step` counts the phase's retries from 0 to `last`.
    pub(super) fn delay_s(self, step: u32, last: u32, min: u32, max: u32) -> u32 {
        if step == 0 {
            return min;
        }
        if step >= last {
            return max;
        }
        let range = f64::from(max.saturating_sub(min));
        let (step, last) = (f64::from(step), f64::from(last));
        let part = step / last;
        let growth = match self {
            BackoffFunction::Linear => range * part,
            BackoffFunction::Arithmetic => range * part * (step + 1.0) / (last + 1.0),
            BackoffFunction::Geometric => step.powf(range.max(1.0).ln() / last.ln()),
            BackoffFunction::Exponential => range.max(1.0).powf(part) - 1.0,
        };
        // Growth is within the range, so the sum is a delay that the policy allows.
        (min + growth as u32).min(max)
    }
}
