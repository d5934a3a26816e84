//! Structured logs on standard error.

use std::io::IsTerminal;

use node_core::config::errors::ConfigErrors;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::EnvFilter;

pub mod watchdog;

/// What is logged unless `MILLRACE_LOG` says otherwise. openraft reports every step of an election
/// at `info`, for every group; its warnings are about peers that are away, which links report. Its
/// front calls it an error that a request comes to a replica which is being closed.
/// The journal reports the failures of sled itself.
const DEFAULT_FILTER: &str =
    "info,openraft=error,openraft::raft::raft_inner=off,h2=warn,hyper=warn,sled=off";

/// Log formats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum LogFormat {
    /// Human-readable text.
    #[default]
    Text,
    /// One JSON object per line.
    Json,
}

/// Starts logging. To be called once, by the binary.
pub fn start(format: LogFormat, wrong: &mut ConfigErrors) {
    let filter = match std::env::var("MILLRACE_LOG") {
        Ok(text) if !text.is_empty() => filter(&text).unwrap_or_else(|reason| {
            wrong.add(format!("MILLRACE_LOG {text:?}: {reason}"));
            EnvFilter::new(DEFAULT_FILTER)
        }),
        _ => EnvFilter::new(DEFAULT_FILTER),
    };
    // Colours are for eyes: in a file or a collector they are noise.
    let has_colours = std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
        && std::io::stderr().is_terminal();
    let logs = tracing_subscriber::fmt()
        .with_env_filter(filter)
        .with_ansi(has_colours)
        .with_writer(std::io::stderr);
    match format {
        LogFormat::Text => logs.init(),
        LogFormat::Json => logs.json().init(),
    }
}

/// A word that is no level passes for the name of a module, and then hardly anything is logged.
fn filter(text: &str) -> Result<EnvFilter, String> {
    let names_no_level = |part: &&str| {
        part.is_empty() || !part.contains(['=', '[']) && part.parse::<LevelFilter>().is_err()
    };
    if let Some(part) = text.split(',').map(str::trim).find(names_no_level) {
        return Err(format!(
            "{part:?} is not a log level; use error, warn, info, debug or trace, optionally for a module, as in raft=debug"
        ));
    }
    EnvFilter::try_new(text).map_err(|error| error.to_string())
}

#[test]
fn a_filter_needs_a_level() {
    for good in [
        "debug",
        "info,raft=debug",
        "warn,node::cluster::bootstrap=trace",
        "off",
    ] {
        assert!(filter(good).is_ok(), "{good}");
    }
    for bad in ["verbose", "info,raft", "raft=loud", "warn, raft=debug", ","] {
        assert!(filter(bad).is_err(), "{bad}");
    }
}
