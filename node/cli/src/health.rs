//! `millrace health`: reports a node's liveness or readiness as an exit code. The image has no
//! shell or other program that a container runtime could use as a probe.

use std::time::Duration;

use anyhow::{Context, anyhow, bail};
use clap::Args;
use node_core::http_client;
use raft::env::Env;

use crate::dev::{DevDescription, variable};
use crate::operator::dev_of_variable;

const DEFAULT_ADMIN: &str = "127.0.0.1:4568";

/// Flags of `health`.
#[derive(Args, Debug)]
pub struct HealthFlags {
    /// `host:port` of the node's admin listener [default: MILLRACE_ADMIN, the `dev` at
    /// AWS_ENDPOINT_URL, or 127.0.0.1:4568].
    #[arg(long)]
    pub admin: Option<String>,
    /// Check the readiness of the `millrace dev` at this URL, instead of a node.
    #[arg(long, alias = "endpoint-url", value_name = "URL")]
    #[arg(conflicts_with_all = ["admin", "or_dev"])]
    pub endpoint: Option<String>,
    /// Check readiness instead of liveness.
    #[arg(long)]
    pub ready: bool,
    /// If `millrace dev` runs on this machine, check its readiness instead. Its port is
    /// MILLRACE_PORT, or 4566.
    #[arg(long)]
    pub or_dev: bool,
    /// Timeout for the response, in seconds.
    #[arg(long, default_value_t = 3)]
    pub timeout_seconds: u64,
}

/// Succeeds if the node passes the check.
///
/// # Errors
/// If the node fails the check or does not answer.
pub async fn check(env: &Env, flags: &HealthFlags) -> anyhow::Result<()> {
    let limit = Duration::from_secs(flags.timeout_seconds);
    let admin = flags.admin.clone().or(variable("MILLRACE_ADMIN"));
    let dev = match &flags.endpoint {
        Some(url) => {
            let dev = DevDescription::fetch(env, url, limit).await;
            Some(dev.map_err(|error| anyhow!("{error:#}; for a server, use --admin"))?)
        }
        // The image's probe is about its own container, whatever AWS_ENDPOINT_URL says.
        None if flags.or_dev => {
            let port = variable("MILLRACE_PORT").unwrap_or_else(|| "4566".to_owned());
            DevDescription::fetch(env, &format!("http://127.0.0.1:{port}"), limit).await.ok()
        }
        None if admin.is_some() => None,
        None => dev_of_variable(env, DEFAULT_ADMIN, limit).await?.map(|(_, dev)| dev),
    };
    if let Some(dev) = dev {
        if let Some(problem) = dev.problem {
            bail!("dev is not ready: {problem}");
        }
        println!("ready");
        return Ok(());
    }
    let admin = admin.as_deref().unwrap_or(DEFAULT_ADMIN);
    let path = if flags.ready { "/health/ready" } else { "/health/live" };
    let request = async { http_client::get(env.net.connect(admin).await?, admin, path, &[]).await };
    let answer = tokio::time::timeout(limit, request)
        .await
        .with_context(|| format!("{admin} did not respond in time"))?
        .with_context(|| format!("no response from {admin}"))?;
    let says = String::from_utf8_lossy(answer.body()).trim().to_owned();
    anyhow::ensure!(answer.status().is_success(), "{admin} is {says}");
    println!("{says}");
    Ok(())
}
