//! What all parts of a runner share.

use std::sync::Arc;

use anyhow::Context;
use http::Uri;
use raft::env::Env;
use tokio::sync::Semaphore;

use crate::config::Config;
use crate::directory::Workspace;
use crate::runtimes::Runtimes;

/// The most output of all processes that waits to be sent.
pub(crate) const LOG_BUDGET_BYTES: u32 = 64 << 20;

pub(crate) struct Host {
    pub(crate) config: Config,
    pub(crate) env: Env,
    pub(crate) endpoints: Vec<Uri>,
    /// The functions' user, unless it is the runner's.
    pub(crate) user: Option<u32>,
    pub(crate) workspace: Workspace,
    pub(crate) runtimes: Runtimes,
    pub(crate) log_budget: Arc<Semaphore>,
}

impl Host {
    pub(crate) async fn open(config: Config, env: Env) -> anyhow::Result<Host> {
        let mut endpoints = vec![config.target.url().await?];
        endpoints.extend(config.flags.fallback_endpoints.iter().cloned());
        endpoints.dedup();
        let user = config.flags.other_user()?;
        if user.is_some() {
            // That user must be able to read its code.
            rustix::process::umask(rustix::fs::Mode::from_raw_mode(0o022));
        }
        Ok(Host {
            workspace: Workspace::create(&env, user)
                .context("cannot create a directory in TMPDIR")?,
            runtimes: Runtimes::find(user).await,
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
