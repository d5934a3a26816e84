//! Runs many seeds on all cores, and reports the results.

use std::io::IsTerminal;
use std::ops::{ControlFlow, Range};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressStyle};

use crate::run::SimReport;
use crate::scenario::Scenario;
use crate::search::pool;

mod summary;

pub use summary::ExplorationSummary;

/// How much to explore.
#[derive(Clone, Debug)]
pub struct Exploration {
    /// These seeds,
    pub seeds: Range<u64>,
    /// but no new one after so long,
    pub limit: Option<Duration>,
    /// so many at a time.
    pub jobs: usize,
    /// Whether each is played as a recovery: see [`Scenario::with_recovery`].
    pub recovery: bool,
    /// The workload of all clients, if it is not drawn.
    pub workload: Option<String>,
    /// Whether all seeds run with encryption at rest.
    pub encryption: bool,
    /// Whether all seeds damage the files of all nodes.
    pub damage: bool,
}

/// Plays the seeds. Violations are printed as they are found.
pub fn explore(description: &Exploration) -> anyhow::Result<ExplorationSummary> {
    let began = Instant::now();
    let mut summary = ExplorationSummary::new();
    summary.recovery = description.recovery;
    summary.workload.clone_from(&description.workload);
    summary.encryption = description.encryption;
    summary.damage = description.damage;
    let progress = Progress::new(description.seeds.end.saturating_sub(description.seeds.start));
    let in_time = |_: &u64| description.limit.is_none_or(|limit| began.elapsed() < limit);
    let scenarios = description.seeds.clone().take_while(in_time).map(Scenario::draw);
    let scenarios = scenarios.map(Scenario::with_large_cluster_if_due);
    let scenarios = scenarios.map(|one| one.with_damage_if(description.damage));
    let scenarios =
        scenarios.map(|one| if description.recovery { one.with_recovery() } else { one });
    let scenarios = scenarios.map(|one| one.with_encryption_if(description.encryption));
    let scenarios = scenarios.map(|one| match &description.workload {
        Some(name) => one.with_workload(name),
        None => one,
    });
    pool::play(scenarios, description.jobs, |_, report| {
        for violation in &report.violations {
            progress.print(&format!("seed {}: {violation}", report.seed));
        }
        summary.add(&report);
        progress.should_continue(&report, &summary);
        ControlFlow::Continue(())
    })?;
    progress.bar.finish_and_clear();
    summary.wall = began.elapsed();
    Ok(summary)
}

/// A bar on a terminal, lines elsewhere.
struct Progress {
    bar: ProgressBar,
    on_terminal: bool,
    every: u64,
}

/// So many lines in all, where there is no terminal.
const LINES: u64 = 10;

impl Progress {
    fn new(runs: u64) -> Progress {
        let on_terminal = std::io::stderr().is_terminal();
        let bar = if on_terminal { ProgressBar::new(runs) } else { ProgressBar::hidden() };
        let template = "{bar:30} {pos} of {len} runs, {msg}; {elapsed} gone, {eta} to go";
        if let Ok(style) = ProgressStyle::with_template(template) {
            bar.set_style(style);
        }
        Progress { bar, on_terminal, every: (runs / LINES).max(1) }
    }

    fn print(&self, line: &str) {
        self.bar.suspend(|| println!("{line}"));
    }

    fn should_continue(&self, last: &SimReport, so_far: &ExplorationSummary) {
        self.bar.inc(1);
        self.bar.set_message(format!("{} with violations", so_far.failed()));
        if !self.on_terminal && so_far.runs.is_multiple_of(self.every) {
            eprintln!(
                "{} runs, {} with violations; last seed {}",
                so_far.runs,
                so_far.failed(),
                last.seed
            );
        }
    }
}
