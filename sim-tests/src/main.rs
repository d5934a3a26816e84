//! The command line of the simulation.

use std::process::ExitCode;

use clap::Parser;
use sim_tests::run::{panics, worker};
use sim_tests::search::trust;

mod options;
mod tasks;

use options::{SimMode, SimOptions};

/// Runs allocate much, on threads of their own.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> anyhow::Result<ExitCode> {
    let options = SimOptions::parse();
    // Without the hooks for tests, a seed would give another run.
    anyhow::ensure!(raft::planted::AVAILABLE, "build with `--profile sim`, not with `--release`");
    if let Ok(filter) = std::env::var("SIM_LOG") {
        tracing_subscriber::fmt().with_env_filter(filter).without_time().init();
    }
    panics::keep(options.backtraces);
    if options.worker {
        worker::serve()?;
        return Ok(ExitCode::SUCCESS);
    }
    let is_well = match options.mode()? {
        SimMode::Seeds(exploration) => tasks::explore(&exploration)?,
        SimMode::Regressions => tasks::regressions(&options)?,
        SimMode::Planted(bug) => trust::search(bug, options.jobs())?,
        SimMode::One(scenario) if options.shrink => tasks::shrink(&options, &scenario)?,
        SimMode::One(scenario) => tasks::play(&options, &scenario)?,
    };
    Ok(if is_well { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
