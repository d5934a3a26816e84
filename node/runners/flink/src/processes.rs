//! The platform for `dev` and plain hosts: one JVM for each application, as a child process.

use std::net::{Ipv4Addr, TcpListener};
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, ensure};
use api_analytics::runner::{ApplicationCredentials, LEASE, RunnerAssignment};
use futures::future::BoxFuture;
use node_client::process_group::ProcessGroup;
use node_runner::directory::RunnerWorkspace;
use raft::env::Env;
use rustix::process::{Pid, Signal, kill_process};
use tokio::process::{Child, Command};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;

use crate::jvm;
use crate::platform::{DeploymentLaunch, DeploymentStatus, FlinkDeployment, FlinkPlatform};

/// This script kills its process group after `$1` seconds without SIGURG. So a JVM ends with the
/// lease even if the runner is frozen. SIGURG does no harm before the trap is set.
const LEASE_TIMER: &str =
    "n=0; trap n=0 URG; while [ $n -lt $1 ]; do n=$((n+1)); sleep 1; done; kill -s KILL 0";

#[derive(Clone)]
pub(crate) struct ProcessPlatform {
    env: Env,
    endpoints: Vec<String>,
    ca: Option<String>,
    memory_mib: u32,
    workspace: Arc<RunnerWorkspace>,
}

struct Slot {
    host: ProcessPlatform,
    assignment: watch::Receiver<RunnerAssignment>,
    process: Option<Process>,
}

/// Dropping it kills the JVM at once.
struct Process {
    _group: ProcessGroup,
    /// It is empty after the exit.
    task: JoinSet<anyhow::Result<jvm::JvmExit>>,
    stop: CancellationToken,
    port: u16,
}

impl ProcessPlatform {
    pub(crate) fn new(
        env: &Env,
        endpoints: Vec<String>,
        ca: Option<String>,
        memory_mib: u32,
    ) -> anyhow::Result<ProcessPlatform> {
        let workspace =
            RunnerWorkspace::create(env, None).context("cannot create a directory in TMPDIR")?;
        Ok(ProcessPlatform {
            env: env.clone(),
            endpoints,
            ca,
            memory_mib,
            workspace: Arc::new(workspace),
        })
    }
}

impl FlinkPlatform for ProcessPlatform {
    fn open(&self, assignment: watch::Receiver<RunnerAssignment>) -> Box<dyn FlinkDeployment> {
        Box::new(Slot { host: self.clone(), assignment, process: None })
    }
}

impl FlinkDeployment for Slot {
    fn status(&mut self) -> BoxFuture<'_, anyhow::Result<DeploymentStatus>> {
        Box::pin(async {
            let Some(process) = &mut self.process else {
                return Ok(DeploymentStatus::Absent);
            };
            let Some(exit) = process.task.try_join_next() else {
                let rest = format!("http://127.0.0.1:{}", process.port);
                return Ok(DeploymentStatus::Started {
                    dashboard: rest.clone(),
                    rest,
                    problem: None,
                });
            };
            self.process = None;
            let exit = exit??;
            // Neither a kill nor a port that was taken meanwhile is the application's fault.
            ensure!(
                !exit.killed && !exit.cause.contains("Could not start rest endpoint"),
                exit.cause
            );
            Ok(DeploymentStatus::Exited(if exit.success { Ok(()) } else { Err(exit.cause) }))
        })
    }

    fn start(&mut self, launch: DeploymentLaunch) -> BoxFuture<'_, anyhow::Result<()>> {
        Box::pin(async {
            self.process = Some(self.spawn(launch)?);
            Ok(())
        })
    }

    fn stop(&mut self) -> BoxFuture<'_, anyhow::Result<()>> {
        Box::pin(async {
            if let Some(mut process) = self.process.take() {
                process.stop.cancel();
                process.task.join_next().await;
            }
            Ok(())
        })
    }
}

impl Slot {
    fn spawn(
        &self,
        DeploymentLaunch { restore, mut options, .. }: DeploymentLaunch,
    ) -> anyhow::Result<Process> {
        let RunnerAssignment { application, run, credentials, .. } =
            self.assignment.borrow().clone();
        let ProcessPlatform { env, endpoints, ca, memory_mib, workspace } = self.host.clone();
        let port = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?.port();
        options.insert("rest.port".to_owned(), port.to_string());
        let launch = jvm::JvmSpec {
            application,
            run,
            role: jvm::JvmRole::Single,
            endpoints,
            ca,
            restore,
            memory_mib,
            configuration: options,
        };
        let (group, directory) = (ProcessGroup::start(0)?, workspace.directory(None)?);
        let (renewed, credentials) = watch::channel(credentials);
        let renewals =
            pass_on_renewals(self.assignment.clone(), start_timer(&group, LEASE)?, renewed);
        let (stop, mut task) = (CancellationToken::new(), JoinSet::new());
        let (stopping, id) = (stop.clone(), Some(group.id()));
        task.spawn(async move {
            tokio::select! {
                biased;
                exit = jvm::run(&env, &launch, &directory.0, id, credentials, stopping) => exit,
                () = renewals => Err(anyhow::anyhow!("the lease ended")),
            }
        });
        Ok(Process { _group: group, task, stop, port })
    }
}

fn start_timer(group: &ProcessGroup, limit: Duration) -> std::io::Result<Child> {
    Command::new("/bin/sh")
        .args(["-c", LEASE_TIMER, "millrace-lease", &limit.as_secs().to_string()])
        // The JVM can read the timer's environment.
        .env_clear()
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .process_group(group.id())
        .spawn()
}

async fn pass_on_renewals(
    mut assignment: watch::Receiver<RunnerAssignment>,
    timer: Child,
    credentials: watch::Sender<Option<ApplicationCredentials>>,
) {
    // The id is not reused, because the timer is reaped only after this function.
    let Some(pid) = timer.id().and_then(|id| Pid::from_raw(id.cast_signed())) else {
        return;
    };
    while assignment.changed().await.is_ok() {
        let _ = kill_process(pid, Signal::URG);
        credentials.send_replace(assignment.borrow().credentials.clone());
    }
}
