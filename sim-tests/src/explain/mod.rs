//! Explains a violation. The report has the command to reproduce it, the rule, the history of the
//! affected messages, the active faults and the nodes' activity.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::time::Duration;

use crate::history::TimelineLine;
use crate::rules::Violation;
use crate::run::RunOutcome;

mod relevant;

use relevant::RelevantHistory;

/// What happened for so long before the first call that matters is told, too.
const BEFORE: Duration = Duration::from_secs(5);

/// The story of a violation. `repeat` is the command that plays the run again; `whole` has the
/// timeline tell everything.
pub fn explain(outcome: &RunOutcome, violation: &Violation, repeat: &str, whole: bool) -> String {
    let relevant = RelevantHistory::of(violation, &outcome.history);
    let from = relevant.began.saturating_sub(BEFORE);
    let mut out = String::new();
    let scenario = &outcome.scenario;
    let _ = writeln!(
        out,
        "seed {}: {} nodes, {} clients, {} faults, violated at {}",
        scenario.seed,
        scenario.nodes,
        scenario.clients.len(),
        scenario.schedule.len(),
        seconds(violation.at)
    );
    let _ = writeln!(out, "repeat with: {repeat}");
    let _ = writeln!(out, "\nRule \"{}\" is broken", violation.rule);
    if let Some(resource) = &violation.resource {
        let _ = writeln!(out, "  on {resource}:");
    }
    let _ = writeln!(out, "  {}", violation.what);
    section(&mut out, "What happened to it", relevant.lines.iter());
    let faults = active_faults(outcome, from, violation.at);
    section(&mut out, "Faults under way", faults.iter());
    let title = if whole { "Timeline" } else { "Timeline around it" };
    let shown = |line: &&TimelineLine| whole || is_shown(line, from, violation.at, &relevant.calls);
    section(&mut out, title, outcome.timeline.iter().filter(shown));
    out
}

fn section<L: std::fmt::Display>(out: &mut String, title: &str, lines: impl Iterator<Item = L>) {
    let mut lines = lines.peekable();
    if lines.peek().is_some() {
        let _ = writeln!(out, "\n{title}");
    }
    for line in lines {
        let _ = writeln!(out, "  {line}");
    }
}

/// Calls only if they matter; what the world and the nodes did, if it was then.
fn is_shown(line: &TimelineLine, from: Duration, until: Duration, calls: &BTreeSet<usize>) -> bool {
    match line.call {
        Some(call) => calls.contains(&call),
        None => (from..=until).contains(&line.at),
    }
}

/// Faults that began before `until` and did not end before `from`.
fn active_faults(outcome: &RunOutcome, from: Duration, until: Duration) -> Vec<String> {
    let schedule = outcome.scenario.schedule.iter();
    let overlapping = schedule.filter(|fault| fault.at <= until && fault.until >= from);
    overlapping
        .filter_map(|fault| {
            let prefix = format!("fault {} ", fault.number);
            let mut lines = outcome.timeline.iter();
            let begin =
                lines.find(|line| line.call.is_none() && line.description.starts_with(&prefix))?;
            let (at, end) = (seconds(begin.at), seconds(fault.until));
            Some(format!("{at} to {end}  {}", begin.description))
        })
        .collect()
}

fn seconds(time: Duration) -> String {
    format!("{:.3} s", time.as_secs_f64())
}
