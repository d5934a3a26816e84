//! A fault that leaves each group a majority must not stop a queue for long.
//!
//! Only the time during the fault counts, and only for a fault that happens alone. Two faults on
//! different minorities may take a majority together.

use std::collections::BTreeMap;
use std::time::Duration;

use sim_tests::history::CallOutcome;
use sim_tests::rules::Violation;

use crate::faults;
use crate::journal::{ChaosEvent, ChaosLogEntry};
use crate::plan::ChaosPlan;
use crate::record::RecordedHistory;

const RULE: &str = "a minority stops no queue";

/// A fault. Times are seconds since the clients began.
struct Span<'a> {
    kind: &'a str,
    description: &'a str,
    started: f64,
    over: f64,
    healed: f64,
}

/// When sends to each queue of the steady load were acknowledged, in seconds since the clients
/// began.
pub fn successes<'a>(plan: &'a ChaosPlan, seen: &RecordedHistory) -> BTreeMap<&'a str, Vec<f64>> {
    let steady = plan.steady.iter();
    let mut all: BTreeMap<&str, Vec<f64>> =
        steady.map(|queue| (queue.as_str(), Vec::new())).collect();
    for call in &seen.history.0 {
        let is_send =
            call.operation == "SendMessage" && matches!(call.outcome, CallOutcome::Done(_));
        if let Some(times) = all.get_mut(call.resource.label.as_str()).filter(|_| is_send) {
            times.push(call.ended.as_secs_f64());
        }
    }
    all.values_mut().for_each(|times| times.sort_by(f64::total_cmp));
    all
}

/// One violation for each fault and queue with a longer pause than the plan allows.
pub(super) fn check(
    plan: &ChaosPlan,
    seen: &RecordedHistory,
    events: &[ChaosLogEntry],
) -> Vec<Violation> {
    if plan.pause_ms_max == 0 || plan.nodes < 3 {
        return Vec::new();
    }
    // A run that was cut short has no sends after its last call.
    let last = seen.history.0.iter().map(|call| call.ended).max();
    let end = last.unwrap_or_default().min(Duration::from_millis(plan.load_ms));
    let (spans, successes) = (spans(seen, events), successes(plan, seen));
    let mut violations = Vec::new();
    for (number, span) in &spans {
        let mut others = spans.iter().filter(|(other, _)| *other != number);
        let is_alone = others.all(|(_, it)| it.healed <= span.started || it.started >= span.over);
        if !is_alone || !faults::by_name(span.kind).is_some_and(|fault| fault.spares_majority) {
            continue;
        }
        for (queue, times) in &successes {
            let pause = longest(times, span.started, span.over.min(end.as_secs_f64()));
            if pause * 1000.0 > plan.pause_ms_max as f64 {
                let description =
                    format!("{queue} took no send for {pause:.1} s while {}", span.description);
                let at = Duration::from_secs_f64(span.started);
                violations.push(Violation::of_steps(RULE, description, at));
            }
        }
    }
    violations
}

/// The longest time without a success between `from` and `to`.
fn longest(times: &[f64], from: f64, to: f64) -> f64 {
    let within = times.iter().copied().filter(|at| (from..to).contains(at));
    let ends = within.clone().chain([to]);
    let pauses = [from].into_iter().chain(within).zip(ends);
    pauses.map(|(begin, end)| end - begin).fold(0.0, f64::max)
}

fn spans<'a>(seen: &RecordedHistory, events: &'a [ChaosLogEntry]) -> BTreeMap<usize, Span<'a>> {
    let mut spans = BTreeMap::new();
    for entry in events {
        let at = entry.unix_ms.saturating_sub(seen.began_unix_ms) as f64 / 1000.0;
        match &entry.event {
            ChaosEvent::Begun { fault, kind, what: description, .. } => {
                let span =
                    Span { kind, description, started: at, over: f64::MAX, healed: f64::MAX };
                spans.insert(*fault, span);
            }
            ChaosEvent::Over { fault } => {
                spans.entry(*fault).and_modify(|span| span.over = at);
            }
            ChaosEvent::Healed { fault } => {
                let heal = |span: &mut Span| (span.over, span.healed) = (span.over.min(at), at);
                spans.entry(*fault).and_modify(heal);
            }
            _ => {}
        }
    }
    spans
}
