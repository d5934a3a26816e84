//! Runs scenarios in parallel, each in its own process.
//!
//! Threads would break determinism. tokio numbers tasks across the whole process, and a runtime
//! drops its tasks in an order that depends on those numbers. A process can also be killed when its
//! result is no longer needed.

use std::io::{Read, Write};
use std::ops::ControlFlow;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, Sender};
use std::thread;
use std::time::Duration;

use anyhow::Context;

use crate::rules::Violation;
use crate::run::SimReport;
use crate::scenario::{RegressionCase, Scenario};

/// The argument that makes this program play what stands on its standard input.
pub(crate) const WORKER: &str = "--worker";

struct Running {
    ticket: usize,
    seed: u64,
    child: Child,
}

/// Plays scenarios, at most `jobs` at a time, and hands over each report as it comes, with the
/// place of its scenario among all. Ends when the scenarios do, or as soon as `each` says so; what
/// is under way then is given up.
pub fn play(
    scenarios: impl IntoIterator<Item = Scenario>,
    jobs: usize,
    mut each: impl FnMut(usize, SimReport) -> ControlFlow<()>,
) -> anyhow::Result<()> {
    let mut scenarios = scenarios.into_iter().enumerate();
    let mut running: Vec<Running> = Vec::new();
    let (done, texts) = mpsc::channel();
    loop {
        while running.len() < jobs.max(1)
            && let Some((ticket, scenario)) = scenarios.next()
        {
            running.push(start(ticket, scenario, done.clone())?);
        }
        if running.is_empty() {
            return Ok(());
        }
        let (ticket, text) = texts.recv()?;
        let Some(place) = running.iter().position(|run| run.ticket == ticket) else {
            continue;
        };
        let mut run = running.swap_remove(place);
        let ended = run.child.wait()?;
        let report = serde_json::from_slice(&text)
            .unwrap_or_else(|_| crash_report(run.seed, &ended.to_string()));
        if each(ticket, report).is_break() {
            for run in &mut running {
                run.child.kill()?;
                run.child.wait()?;
            }
            return Ok(());
        }
    }
}

fn start(
    ticket: usize,
    scenario: Scenario,
    done: Sender<(usize, Vec<u8>)>,
) -> anyhow::Result<Running> {
    let seed = scenario.seed;
    let case = RegressionCase { found: String::new(), rule: String::new(), scenario };
    let mut command = Command::new(std::env::current_exe()?);
    command.arg(WORKER).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn()?;
    let mut to = child.stdin.take().context("no standard input")?;
    to.write_all(toml::to_string(&case)?.as_bytes())?;
    drop(to);
    let mut from = child.stdout.take().context("no standard output")?;
    thread::spawn(move || {
        let mut text = Vec::new();
        // What is cut short is no report, which is noticed.
        let _ = from.read_to_end(&mut text);
        let _ = done.send((ticket, text));
    });
    Ok(Running { ticket, seed, child })
}

fn crash_report(seed: u64, reason: &str) -> SimReport {
    let description = format!("the process of the run ended without a report: {reason}");
    SimReport {
        seed,
        violations: vec![Violation::of_steps("runs end", description, Duration::ZERO)],
        ..SimReport::default()
    }
}
