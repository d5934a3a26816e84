//! The one way to start a JVM of an application, on a host and in a pod.
//!
//! It uses only the application's credentials. It does not restart the JVM, or steer its job.

use std::collections::BTreeMap;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::{ExitStatus, Stdio};
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use api_analytics::runner::{ApplicationCredentials, ApplicationIdentity, RunSettings};
use http::Uri;
use node_client::ApiTarget;
use node_runner::failover::{FailoverClient, KeySource};
use raft::env::Env;
use rustix::process::{Pid, Signal, kill_process};
use serde::{Deserialize, Serialize};
use tokio::process::Child;
use tokio::sync::watch;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

mod command;
mod exec;
mod files;
mod gateway;
mod output;

pub(crate) use exec::ExecFlags;
pub(crate) use exec::{INTERRUPTED, exec};
pub(crate) use output::cause;

/// The time between SIGTERM and SIGKILL.
const GRACE: Duration = Duration::from_secs(5);

/// The description of a JVM.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct JvmSpec {
    pub(crate) application: ApplicationIdentity,
    pub(crate) run: RunSettings,
    pub(crate) role: JvmRole,
    /// The URLs of the nodes.
    pub(crate) endpoints: Vec<String>,
    /// The CA of the endpoints, as PEM.
    pub(crate) ca: Option<String>,
    /// The URL of the snapshot or checkpoint to start from. It replaces [`RunSettings::restore`].
    pub(crate) restore: Option<String>,
    /// The memory of the whole process.
    pub(crate) memory_mib: u32,
    /// Options of Flink, which replace the derived ones.
    pub(crate) configuration: BTreeMap<String, String>,
}

/// A JVM's part in Flink.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum JvmRole {
    /// A job manager and a task manager in one process, on loopback.
    Single,
    JobManager,
    TaskManager,
}

/// How a JVM ended.
#[derive(Clone, Debug)]
pub(crate) struct JvmExit {
    pub(crate) success: bool,
    /// Whether a signal ended it.
    pub(crate) killed: bool,
    /// Up to 2,000 bytes.
    pub(crate) cause: String,
}

/// Runs a JVM in `directory` and in the process `group`, until it ends or until `stop`. Dropping
/// the future kills it. An error is the host's fault, and not the application's.
pub(crate) async fn run(
    env: &Env,
    launch: &JvmSpec,
    directory: &Path,
    group: Option<i32>,
    credentials: watch::Receiver<Option<ApplicationCredentials>>,
    stop: CancellationToken,
) -> anyhow::Result<JvmExit> {
    let installation = crate::install::find(&launch.run.runtime).map_err(anyhow::Error::msg)?;
    let directory = &std::path::absolute(directory)?;
    let endpoints = launch.endpoints.iter().map(|url| url.parse());
    let endpoints: Vec<Uri> = endpoints.collect::<Result<_, _>>()?;
    let mut target = ApiTarget::at(endpoints.first().context("there is no endpoint")?.clone());
    target.region = Some(launch.application.region.clone());
    if launch.ca.is_some() {
        target.ca_bundle = Some(directory.join(files::CERTIFICATES).display().to_string());
    }
    let gateway = gateway::JvmGateway::start(env, &target, &endpoints, credentials.clone()).await?;
    files::write(launch, directory, &gateway.ca)
        .with_context(|| format!("cannot write to {}", directory.display()))?;
    let mut command = command::build(launch, &installation, directory, &gateway, &endpoints)?;

    let key: KeySource = Arc::new(move || {
        let session = credentials.borrow().clone();
        let session = session.context("the application's role cannot be assumed")?;
        Ok((session.access_key_id, session.secret, Some(session.token)))
    });
    let cluster = FailoverClient::new(target, endpoints, Some(key), env.clone());
    // A task manager gets the code from its job manager.
    if launch.role != JvmRole::TaskManager {
        let fetched = stop.run_until_cancelled(files::fetch_code(&cluster, launch, directory));
        let fetched = fetched.await.context("stopped before Flink started")?;
        fetched.context("cannot fetch the application's code")?;
    }

    let (reader, writer) = std::io::pipe()?;
    command.stdin(Stdio::null()).stdout(writer.try_clone()?).stderr(writer);
    if let Some(group) = group {
        command.process_group(group);
    }
    let mut child = command.kill_on_drop(true).spawn().context("cannot start java")?;
    // The command holds the pipe open.
    drop(command);
    let output = output::JvmOutput::start(env, launch, cluster, reader)?;
    let status = wait(&mut child, &stop).await?;
    let failure = output.finish().await;
    // After SIGHUP, SIGINT or SIGTERM, a JVM exits with 128 plus the signal.
    let killed = status.signal().is_some() || matches!(status.code(), Some(129 | 130 | 143));
    let failure = failure.filter(|_| !killed);
    Ok(JvmExit {
        success: status.success(),
        killed,
        cause: failure.unwrap_or_else(|| format!("Flink ended ({status})")),
    })
}

async fn wait(child: &mut Child, stop: &CancellationToken) -> std::io::Result<ExitStatus> {
    stop.run_until_cancelled(child.wait()).await;
    // A child that has been reaped has no id.
    if let Some(pid) = child.id().and_then(|id| Pid::from_raw(id.cast_signed())) {
        let _ = kill_process(pid, Signal::TERM);
        if timeout(GRACE, child.wait()).await.is_err() {
            child.start_kill()?;
        }
    }
    child.wait().await
}
