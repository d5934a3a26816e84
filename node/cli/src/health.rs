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
pub async fn check(env: &Env, flags: &Flags) -> anyhow::Result<()> {
    let get = async |address: &str, path: &str| {
        let asking = async {
            let stream = env.net.connect(address).await?;
            http_client::get(stream, address, path, &[]).await
        };
        tokio::time::timeout(Duration::from_secs(flags.timeout_seconds), asking)
            .await
            .with_context(|| format!("{address} did not respond in time"))?
            .with_context(|| format!("no response from {address}"))
    };
    let port = std::env::var("MILLRACE_PORT").unwrap_or_else(|_| "4566".to_owned());
    if flags.or_dev
        && let Ok(answer) = get(&format!("127.0.0.1:{port}"), "/health").await
        && let Ok(health) = serde_json::from_slice::<serde_json::Value>(answer.body())
        && health["edition"] == "millrace"
    {
        anyhow::ensure!(answer.status().is_success(), "dev is not ready: {}", health["message"]);
        println!("ready");
        return Ok(());
    }
    let path = if flags.ready { "/health/ready" } else { "/health/live" };
    let answer = get(&flags.admin, path).await?;
    let says = String::from_utf8_lossy(answer.body()).trim().to_owned();
    anyhow::ensure!(answer.status().is_success(), "{} is {says}", flags.admin);
    println!("{says}");
    Ok(())
}
