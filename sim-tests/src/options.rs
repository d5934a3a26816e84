//! Command-line options.

use std::ops::Range;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context;
use clap::Parser;
use clap::builder::PossibleValuesParser;
use raft::planted::PlantedBug;
use sim_tests::scenario::{ReducedScenario, RegressionCase, Scenario};
use sim_tests::search::explore::Exploration;
use sim_tests::search::trust;
use sim_tests::services::WORKLOADS;

/// The options that change a scenario.
const SCENARIO_OPTIONS: [&str; 7] =
    ["recovery", "workload", "encryption", "damage", "only", "clients", "load"];

/// Plays simulated clusters under faults, and checks what they do. Exits with 1 if a rule is
/// broken.
#[derive(Parser)]
pub(crate) struct SimOptions {
    /// Plays one seed, and explains what it finds.
    #[arg(long, group = "task")]
    pub(crate) seed: Option<u64>,
    /// Plays these seeds, `A..B` without B.
    #[arg(long, group = "task", value_parser = range)]
    pub(crate) seeds: Option<Range<u64>>,
    /// Plays a scenario from a file.
    #[arg(long, group = "task")]
    pub(crate) scenario: Option<PathBuf>,
    /// Plays all files of sim-tests/regressions.
    #[arg(long, group = "task")]
    pub(crate) regressions: bool,

    /// Plants each bug in turn, and checks that seeds find it.
    #[arg(long, group = "task", conflicts_with_all = SCENARIO_OPTIONS)]
    planted: bool,

    /// Plays what standard input holds: see `sim_tests::search::pool`.
    #[arg(long, group = "task", hide = true)]
    pub(crate) worker: bool,

    /// Plays seeds as recoveries of a topic that has subscribers.
    #[arg(long, conflicts_with_all = ["scenario", "regressions"])]
    pub(crate) recovery: bool,
    /// Gives every client this workload, which may be one that no seed draws.
    #[arg(long, conflicts_with_all = ["scenario", "regressions", "recovery"])]
    #[arg(value_parser = PossibleValuesParser::new(WORKLOADS.iter().map(|one| one.name)))]
    pub(crate) workload: Option<String>,
    /// Encrypts the disks in every seed, not only in every fourth. Also gives resources KMS keys.
    #[arg(long, conflicts_with_all = ["scenario", "regressions"])]
    pub(crate) encryption: bool,
    /// Damages the files of all nodes in every seed, not only in every fifth.
    #[arg(long, conflicts_with_all = ["scenario", "regressions", "recovery"])]
    pub(crate) damage: bool,

    /// With --seed, plants this bug. With --planted, searches only for this one.
    #[arg(long, conflicts_with_all = ["seeds", "scenario", "regressions"])]
    #[arg(conflicts_with_all = ["recovery", "workload", "encryption", "damage"])]
    bug: Option<PlantedBug>,
    /// Plays the scenario of --bug without the bug.
    #[arg(long, requires_all = ["bug", "seed"])]
    clean: bool,

    /// Only these faults of the schedule, by number; without a number, none.
    #[arg(long, value_delimiter = ',', num_args = 0..)]
    #[arg(conflicts_with_all = ["seeds", "regressions"])]
    pub(crate) only: Option<Vec<usize>>,
    /// Only these clients, by number.
    #[arg(long, value_delimiter = ',', conflicts_with_all = ["seeds", "regressions"])]
    pub(crate) clients: Option<Vec<usize>>,
    /// Only so many seconds of load.
    #[arg(long, conflicts_with_all = ["seeds", "regressions"])]
    pub(crate) load: Option<u64>,

    /// Makes a failing scenario smaller.
    #[arg(long)]
    pub(crate) shrink: bool,
    /// Writes what was played to a file, in full, for --scenario.
    #[arg(long)]
    pub(crate) export: Option<PathBuf>,
    /// Shows everything that happened.
    #[arg(long)]
    pub(crate) timeline: bool,
    /// Writes all that the run did to a file, for the comparison of two runs.
    #[arg(long)]
    pub(crate) trace: Option<PathBuf>,
    /// Prints panics of runs, with backtraces if RUST_BACKTRACE asks for them.
    #[arg(long)]
    pub(crate) backtraces: bool,

    /// Begins no new run after so many minutes.
    #[arg(long)]
    pub(crate) minutes: Option<u64>,
    /// Runs at a time; one for each core, if not given.
    #[arg(long)]
    jobs: Option<usize>,
}

/// What is to be done.
pub(crate) enum SimMode {
    /// One scenario.
    One(Box<Scenario>),
    /// Many.
    Seeds(Exploration),
    /// Those that once failed.
    Regressions,
    /// The search for one planted bug, or for all.
    Planted(Option<PlantedBug>),
}

impl SimOptions {
    /// What is to be done.
    pub(crate) fn mode(&self) -> anyhow::Result<SimMode> {
        if let Some(seed) = self.seed {
            let drawn = Scenario::draw(seed).with_large_cluster_if_due();
            let drawn = drawn.with_encryption_if(self.encryption).with_damage_if(self.damage);
            let scenario = if let Some(bug) = self.bug {
                Scenario { planted: (!self.clean).then_some(bug), ..trust::scenario(bug, seed) }
            } else if self.recovery {
                drawn.with_recovery()
            } else if let Some(name) = &self.workload {
                drawn.with_workload(name)
            } else {
                drawn
            };
            return Ok(SimMode::One(Box::new(scenario)));
        }
        if let Some(path) = &self.scenario {
            return Ok(SimMode::One(Box::new(RegressionCase::read(path)?.scenario)));
        }
        if let Some(seeds) = &self.seeds {
            return Ok(SimMode::Seeds(Exploration {
                seeds: seeds.clone(),
                limit: self.minutes.map(|minutes| Duration::from_secs(60 * minutes)),
                jobs: self.jobs(),
                recovery: self.recovery,
                workload: self.workload.clone(),
                encryption: self.encryption,
                damage: self.damage,
            }));
        }
        if self.planted {
            return Ok(SimMode::Planted(self.bug));
        }
        anyhow::ensure!(
            self.regressions,
            "say --seed, --seeds, --scenario, --planted or --regressions"
        );
        Ok(SimMode::Regressions)
    }

    /// How many runs at a time.
    pub(crate) fn jobs(&self) -> usize {
        let cores = || std::thread::available_parallelism().map_or(1, usize::from);
        self.jobs.unwrap_or_else(cores)
    }

    /// What to take away.
    pub(crate) fn cut(&self) -> ReducedScenario {
        ReducedScenario {
            only: self.only.clone(),
            clients: self.clients.clone(),
            load_s: self.load,
        }
    }

    /// The command that plays the same, with this cut.
    pub(crate) fn repeat(&self, cut: &ReducedScenario) -> String {
        let mode = match (&self.scenario, self.seed) {
            (Some(path), _) => format!("--scenario {}", path.display()),
            (None, seed) => format!("--seed {}", seed.unwrap_or_default()),
        };
        let mode = match &self.workload {
            Some(name) => format!("{mode} --workload {name}"),
            None => mode,
        };
        let bug = self.bug.map(|bug| format!(" --bug {bug:?}")).unwrap_or_default();
        let clean = if self.clean { " --clean" } else { "" };
        let recovery = if self.recovery { " --recovery" } else { "" };
        let encryption = if self.encryption { " --encryption" } else { "" };
        let damage = if self.damage { " --damage" } else { "" };
        let flags = format!("{bug}{clean}{recovery}{encryption}{damage}{cut}");
        format!("cargo run --profile sim -p sim-tests -- {mode}{flags}")
    }
}

fn range(text: &str) -> anyhow::Result<Range<u64>> {
    let (from, to) = text.split_once("..").context("A..B is expected")?;
    let seeds = from.parse()?..to.parse()?;
    anyhow::ensure!(!seeds.is_empty(), "there is no seed in {text}");
    Ok(seeds)
}
