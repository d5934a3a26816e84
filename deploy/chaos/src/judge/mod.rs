//! Whether a run went well: the simulation's rules over the recorded history, and what the harness
//! itself saw.
//!
//! Rules of replicas' steps need what only the simulation sees. Of what clients saw, all rules are
//! applied.

use std::path::Path;
use std::time::Duration;

use sim_tests::rules::Violation;
use sim_tests::services::{self, RuleAllowance};

use crate::journal::{self, ChaosEvent, ChaosLogEntry};
use crate::plan::ChaosPlan;
use crate::record::{self, RecordedHistory};

mod pauses;

pub use pauses::successes;

/// A run as its directory tells it.
pub struct JudgedRun {
    /// What it was to be.
    pub plan: ChaosPlan,
    /// What clients saw.
    pub recorded: RecordedHistory,
    /// What was done.
    pub events: Vec<ChaosLogEntry>,
    /// What must not have happened.
    pub violations: Vec<Violation>,
    /// Whether it was cut short.
    pub interrupted: bool,
}

/// One machine's clocks agree, but timers and the steps of the clock that they are read by have
/// their grain.
const TIME_RESOLUTION: Duration = Duration::from_millis(10);

/// Judges the run in a directory.
///
/// # Errors
/// If the directory holds no run.
pub fn judge(directory: &Path) -> anyhow::Result<JudgedRun> {
    let plan = ChaosPlan::read(directory)?;
    let recorded = record::read(directory)?;
    let events = journal::read(directory)?;
    Ok(of(plan, recorded, events))
}

fn of(plan: ChaosPlan, recorded: RecordedHistory, events: Vec<ChaosLogEntry>) -> JudgedRun {
    let interrupted = !recorded.is_drained;
    // Once most nodes have lost their data, nothing may be acknowledged any more.
    let ruins = events
        .iter()
        .filter(|entry| matches!(&entry.event, ChaosEvent::Begun { kind, .. } if kind == "ruin"));
    let after = |entry: &ChaosLogEntry| {
        Duration::from_millis(entry.unix_ms.saturating_sub(recorded.began_unix_ms))
    };
    let majority_loss = ruins.map(after).next();
    let allowance = RuleAllowance {
        clock_slack: Duration::from_millis(plan.clock_slack_ms) + TIME_RESOLUTION,
        healthy_from: Duration::from_millis(plan.load_ms.saturating_sub(plan.calm_ms)),
        majority_loss,
        unfinished: interrupted || majority_loss.is_some(),
        // Nodes that join may raise what a queue may grow to.
        grows: plan.partitions_max > plan.partitions,
        partitioned: plan.partitions.max(plan.partitions_max) > 1,
    };
    let mut violations = services::judge(&recorded.history, &allowance);
    violations.extend(pauses::check(&plan, &recorded, &events));
    let at = recorded.history.0.last().map(|call| call.ended).unwrap_or_default();
    for entry in &events {
        if let ChaosEvent::Wrong { rule, what: description } = &entry.event {
            let at = Duration::from_millis(entry.unix_ms.saturating_sub(recorded.began_unix_ms));
            violations.push(Violation::of_steps(rule, description.clone(), at));
        }
    }
    for failure in &recorded.failed {
        violations.push(Violation::of_steps("workloads succeed", failure.clone(), at));
    }
    if let Some(hanging) = recorded.unfinished_calls.as_ref().filter(|_| !was_interrupted(&events))
    {
        let description = format!("under way when clients were told to end:{hanging}");
        violations.push(Violation::of_steps("comes to an end", description, at));
    }
    JudgedRun { plan, recorded, events, violations, interrupted }
}

fn was_interrupted(events: &[ChaosLogEntry]) -> bool {
    events.iter().any(|entry| entry.event == ChaosEvent::Interrupted)
}

#[cfg(test)]
mod tests;
