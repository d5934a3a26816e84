//! What all parts of a runner share.

use std::sync::Arc;

use anyhow::{Context, bail};
use http::Uri;
use raft::env::Env;
use tokio::sync::Semaphore;
use tokio::task::spawn_blocking;

use crate::config::FunctionRunnerConfig;
use crate::directory::RunnerWorkspace;
use crate::runtimes::InstalledRuntimes;
use crate::sandbox::{Sandbox, SandboxMode};

/// The most output of all processes that waits to be sent.
pub(crate) const LOG_BUDGET_BYTES: u32 = 64 << 20;

pub(crate) struct RunnerHost {
    pub(crate) config: FunctionRunnerConfig,
    pub(crate) env: Env,
    pub(crate) endpoints: Vec<Uri>,
    /// The functions' user, unless it is the runner's.
    pub(crate) user: Option<u32>,
    pub(crate) workspace: RunnerWorkspace,
    /// The error says why functions run without one.
    pub(crate) sandbox: Result<Sandbox, String>,
    pub(crate) runtimes: InstalledRuntimes,
    pub(crate) log_budget: Arc<Semaphore>,
}

impl RunnerHost {
    pub(crate) async fn open(config: FunctionRunnerConfig, env: Env) -> anyhow::Result<RunnerHost> {
        let mut endpoints = vec![config.target.url().await?];
        endpoints.extend(config.flags.fallback_endpoints.iter().cloned());
        endpoints.dedup();
        let user = config.flags.other_user()?;
        if user.is_some() {
            // That user must be able to read its code.
            rustix::process::umask(rustix::fs::Mode::from_raw_mode(0o022));
        }
        let workspace =
            RunnerWorkspace::create(&env, user).context("cannot create a directory in TMPDIR")?;
        Ok(RunnerHost {
            sandbox: find_sandbox(&config, &workspace, user).await?,
            workspace,
            runtimes: InstalledRuntimes::find(user).await,
            log_budget: Arc::new(Semaphore::new(LOG_BUDGET_BYTES as usize)),
            config,
            env,
            endpoints,
            user,
        })
    }

    /// 32 random hexadecimal digits.
    pub(crate) fn random_id(&self) -> String {
        format!("{:016x}{:016x}", self.env.random.next_u64(), self.env.random.next_u64())
    }
}

async fn find_sandbox(
    config: &FunctionRunnerConfig,
    workspace: &RunnerWorkspace,
    user: Option<u32>,
) -> anyhow::Result<Result<Sandbox, String>> {
    let found = if config.flags.sandbox == SandboxMode::Off {
        Err("it has --sandbox off".to_owned())
    } else {
        let ca_bundle = config.target.ca_bundle.iter().flat_map(std::path::absolute).next();
        let trial = workspace.directory(user)?;
        let probed = spawn_blocking(move || Sandbox::probe(&trial.0, user, ca_bundle)).await?;
        probed.map_err(|error| format!("{error:#}"))
    };
    if let Err(reason) = &found {
        if config.flags.sandbox == SandboxMode::Required {
            bail!("--sandbox is required, but this runner has none: {reason}");
        }
        tracing::warn!(
            "this runner has no sandbox, so functions share /tmp and can read each other: {reason}"
        );
    }
    Ok(found)
}
