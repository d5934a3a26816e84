//! `millrace flink exec`: the entry point of an application's pods.

use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, anyhow};
use clap::Args;
use raft::env::Env;
use serde::de::DeserializeOwned;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use super::JvmSpec;

/// Starts the cause of an exit that is not the application's fault.
pub(crate) const INTERRUPTED: &str = "Flink was interrupted";
const RELOAD_INTERVAL: Duration = Duration::from_secs(5);

/// Flags of `flink exec`.
#[derive(Args, Debug)]
pub struct ExecFlags {
    /// A JSON file that describes the JVM.
    #[arg(long)]
    launch: PathBuf,
    /// A JSON file with the application's credentials. It may change.
    #[arg(long)]
    credentials: PathBuf,
    /// The JVM's working directory.
    #[arg(long)]
    directory: PathBuf,
    /// An option of Flink.
    #[arg(short = 'D', value_name = "KEY=VALUE")]
    options: Vec<String>,
    /// A file for the cause of a failure.
    #[arg(long)]
    termination_log: Option<PathBuf>,
}

/// Runs one JVM, and fails if it fails before `stop`.
pub(crate) async fn exec(
    env: &Env,
    flags: &ExecFlags,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let mut launch: JvmSpec = read(&flags.launch)?;
    for option in &flags.options {
        let (key, value) = option.split_once('=').context("-D takes KEY=VALUE")?;
        launch.configuration.insert(key.to_owned(), value.to_owned());
    }
    let path = flags.credentials.clone();
    let (renew, credentials) = watch::channel(read(&path)?);
    let mut reloader = JoinSet::<()>::new();
    reloader.spawn(async move {
        loop {
            tokio::time::sleep(RELOAD_INTERVAL).await;
            match read(&path) {
                Ok(session) => drop(renew.send(session)),
                Err(error) => tracing::warn!("{error:#}"),
            }
        }
    });
    let exit = super::run(env, &launch, &flags.directory, None, credentials, stop.clone()).await;
    let error = match exit {
        _ if stop.is_cancelled() => return Ok(()),
        Ok(exit) if exit.success => return Ok(()),
        Ok(exit) if exit.killed => anyhow!(exit.cause).context(INTERRUPTED),
        Ok(exit) => anyhow!(exit.cause),
        Err(error) => error.context(INTERRUPTED),
    };
    if let Some(path) = &flags.termination_log {
        let _ = std::fs::write(path, format!("{error:#}"));
    }
    Err(error)
}

fn read<T: DeserializeOwned>(path: &Path) -> anyhow::Result<T> {
    let failed = || format!("cannot read {}", path.display());
    serde_json::from_slice(&std::fs::read(path).with_context(failed)?).with_context(failed)
}
