//! Structured logs on standard error.

use std::io::IsTerminal;

use node_core::config::errors::ConfigErrors;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::EnvFilter;

pub mod watchdog;

/// The log filter unless `MILLRACE_LOG` is set. openraft logs every election step of every group at
/// `info`. Its warnings are about unreachable peers, which links already report. Its front end and
/// its heartbeat worker log an error when they reach a replica that is closing. The journal reports
/// sled's failures itself. retina logs cameras' URLs, which may hold passwords.
const DEFAULT_FILTER: &str = "info,openraft=error,openraft::raft::raft_inner=off,\
    openraft::core::heartbeat::worker=off,h2=warn,hyper=warn,sled=off,retina=off";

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
pub fn start(format: LogFormat, errors: &mut ConfigErrors) {
    let filter = match std::env::var("MILLRACE_LOG") {
        Ok(text) if !text.is_empty() => filter(&text).unwrap_or_else(|reason| {
            errors.add(format!("MILLRACE_LOG {text:?}: {reason}"));
            EnvFilter::new(DEFAULT_FILTER)
        }),
        _ => EnvFilter::new(DEFAULT_FILTER),
    };
    // Colours are for terminals. In a file or a collector they are noise.
    let has_colours = std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty())
        && std::io::stderr().is_terminal();
    let logs = tracing_subscriber::fmt()
        .with_env_filter(filter)
        .with_ansi(has_colours)
        // It would report a closed standard error on that same stream, which panics.
        .log_internal_errors(false)
        .with_writer(std::io::stderr);
    match format {
        LogFormat::Text => logs.init(),
        LogFormat::Json => logs.json().init(),
    }
}

/// Parses a log filter. A word that is not a level would pass as a module name, and almost nothing
/// would be logged.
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
    for good in ["debug", "info,raft=debug", "warn,node::cluster::bootstrap=trace", "off"] {
        assert!(filter(good).is_ok(), "{good}");
    }
    for bad in ["verbose", "info,raft", "raft=loud", "warn, raft=debug", ","] {
        assert!(filter(bad).is_err(), "{bad}");
    }
}
