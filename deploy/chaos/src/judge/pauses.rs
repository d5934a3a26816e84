//! A fault that leaves each group a majority must not stop a queue for long.
//!
//! Only the time during the fault counts, and only for a fault that happens alone. Two faults on
//! different minorities may take a majority together.

use std::collections::BTreeMap;
use std::time::Duration;

use sim_tests::history::Outcome;
use sim_tests::rules::Violation;

use crate::faults;
use crate::journal::{Entry, Event};
use crate::plan::Plan;
use crate::record::Read;

const RULE: &str = "a minority stops no queue";

/// A fault. Times are seconds since the clients began.
struct Span<'a> {
    kind: &'a str,
    what: &'a str,
    begun: f64,
    over: f64,
    healed: f64,
}

/// When sends to each queue of the steady load were acknowledged, in seconds since the clients
/// began.
pub fn successes<'a>(plan: &'a Plan, seen: &Read) -> BTreeMap<&'a str, Vec<f64>> {
    let steady = plan.steady.iter();
    let mut all: BTreeMap<&str, Vec<f64>> =
        steady.map(|queue| (queue.as_str(), Vec::new())).collect();
    for call in &seen.history.0 {
        let is_send = call.operation == "SendMessage" && matches!(call.outcome, Outcome::Done(_));
        if let Some(times) = all.get_mut(call.resource.label.as_str()).filter(|_| is_send) {
            times.push(call.ended.as_secs_f64());
        }
    }
    all.values_mut().for_each(|times| times.sort_by(f64::total_cmp));
    all
}

/// One violation for each fault and queue with a longer pause than the plan allows.
pub(super) fn check(plan: &Plan, seen: &Read, events: &[Entry]) -> Vec<Violation> {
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
        let is_alone = others.all(|(_, it)| it.healed <= span.begun || it.begun >= span.over);
        if !is_alone || !faults::named(span.kind).is_some_and(|fault| fault.spares_majority) {
            continue;
        }
        for (queue, times) in &successes {
            let pause = longest(times, span.begun, span.over.min(end.as_secs_f64()));
            if pause * 1000.0 > plan.pause_ms_max as f64 {
                let what = format!("{queue} took no send for {pause:.1} s while {}", span.what);
                let at = Duration::from_secs_f64(span.begun);
                violations.push(Violation::of_steps(RULE, what, at));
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

fn spans<'a>(seen: &Read, events: &'a [Entry]) -> BTreeMap<usize, Span<'a>> {
    let mut spans = BTreeMap::new();
    for entry in events {
        let at = entry.unix_ms.saturating_sub(seen.began_unix_ms) as f64 / 1000.0;
        match &entry.event {
            Event::Begun { fault, kind, what, .. } => {
                let span = Span { kind, what, begun: at, over: f64::MAX, healed: f64::MAX };
                spans.insert(*fault, span);
            }
            Event::Over { fault } => {
                spans.entry(*fault).and_modify(|span| span.over = at);
            }
            Event::Healed { fault } => {
                let heal = |span: &mut Span| (span.over, span.healed) = (span.over.min(at), at);
                spans.entry(*fault).and_modify(heal);
            }
            _ => {}
        }
    }
    spans
}
