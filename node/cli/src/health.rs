//! `millrace health`: reports a node's liveness or readiness as an exit code. The image has no
//! shell or other program that a container runtime could use as a probe.

use std::time::Duration;

use anyhow::Context;
use clap::Args;
use node_core::http_client;
use raft::env::Env;

/// Flags of `health`.
#[derive(Args, Debug)]
pub struct Flags {
    /// `host:port` of the node's admin listener.
    #[arg(long, env = "MILLRACE_ADMIN", default_value = "127.0.0.1:4568")]
    pub admin: String,
    /// Check readiness instead of liveness.
    #[arg(long)]
    pub ready: bool,
    /// Timeout for the response, in seconds.
    #[arg(long, default_value_t = 3)]
    pub timeout_seconds: u64,
}

/// Succeeds if the node passes the check.
///
/// # Errors
/// If the node fails the check or does not answer.
pub async fn check(env: &Env, flags: &Flags) -> anyhow::Result<()> {
    let path = if flags.ready {
        "/health/ready"
    } else {
        "/health/live"
    };
    let asking = async {
        let stream = env.net.connect(&flags.admin).await?;
        http_client::get(stream, &flags.admin, path, &[]).await
    };
    let answer = tokio::time::timeout(Duration::from_secs(flags.timeout_seconds), asking)
        .await
        .with_context(|| format!("{} did not respond in time", flags.admin))?
        .with_context(|| format!("no response from {}", flags.admin))?;
    let says = String::from_utf8_lossy(answer.body()).trim().to_owned();
    anyhow::ensure!(answer.status().is_success(), "{} is {says}", flags.admin);
    println!("{says}");
    Ok(())
}
