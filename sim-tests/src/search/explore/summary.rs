//! Summarizes the results of many runs.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use crate::run::SimReport;

/// Sums over runs.
#[derive(Clone, Debug, Default)]
pub struct ExplorationSummary {
    /// Runs.
    pub runs: u64,
    /// Faults that had begun.
    pub faults: usize,
    /// Calls of clients.
    pub calls: usize,
    /// Steps of replicas.
    pub steps: u64,
    /// Simulated time.
    pub simulated: Duration,
    /// Real time.
    pub wall: Duration,
    /// Whether the seeds were played as recoveries.
    pub recovery: bool,
    /// The workload of all clients, if it is not drawn.
    pub workload: Option<String>,
    /// Whether all seeds run with encryption at rest.
    pub encryption: bool,
    /// Whether all seeds damage the files of all nodes.
    pub damage: bool,
    /// By rule: the seeds of the runs that broke it.
    pub seeds_by_rule: BTreeMap<String, BTreeSet<u64>>,
}

impl ExplorationSummary {
    /// Of no runs.
    pub fn new() -> ExplorationSummary {
        ExplorationSummary::default()
    }

    /// One more run.
    pub fn add(&mut self, report: &SimReport) {
        self.runs += 1;
        self.faults += report.faults;
        self.calls += report.calls;
        self.steps += report.steps;
        self.simulated += report.simulated;
        for violation in &report.violations {
            let seeds = self.seeds_by_rule.entry(violation.rule.clone()).or_default();
            seeds.insert(report.seed);
        }
    }

    /// How many runs broke a rule.
    pub fn failed(&self) -> usize {
        self.seeds().len()
    }

    /// The seeds of those runs.
    pub fn seeds(&self) -> BTreeSet<u64> {
        self.seeds_by_rule.values().flatten().copied().collect()
    }
}

impl fmt::Display for ExplorationSummary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (simulated, wall) = (self.simulated.as_secs_f64(), self.wall.as_secs_f64());
        writeln!(
            f,
            "{} runs with {} faults, {} calls and {} steps of replicas",
            self.runs, self.faults, self.calls, self.steps
        )?;
        writeln!(
            f,
            "{simulated:.0} s simulated in {wall:.0} s ({:.1} each second)",
            simulated / wall.max(0.001)
        )?;
        if self.seeds_by_rule.is_empty() {
            return write!(f, "no violations");
        }
        for (rule, seeds) in &self.seeds_by_rule {
            let seeds: Vec<String> = seeds.iter().map(u64::to_string).collect();
            writeln!(f, "violated in {} runs: {rule}", seeds.len())?;
            writeln!(f, "    seeds {}", seeds.join(", "))?;
        }
        write!(f, "to look at one, and to keep it:")?;
        for seed in self.seeds() {
            let recovery = if self.recovery { " --recovery" } else { "" };
            let encryption = if self.encryption { " --encryption" } else { "" };
            let damage = if self.damage { " --damage" } else { "" };
            let mut repeat =
                format!("cargo run --profile sim -p sim-tests --{recovery}{encryption}{damage}");
            repeat.extend(self.workload.iter().map(|name| format!(" --workload {name}")));
            write!(f, "\n    {repeat} --seed {seed}")?;
            let case = format!("sim-tests/regressions/seed-{seed}.toml");
            write!(f, "\n    {repeat} --seed {seed} --shrink --export {case}")?;
        }
        Ok(())
    }
}
