//! `millrace status`: shows a cluster, and optionally waits until it is healthy. The exit code
//! shows whether the cluster is healthy.

use std::time::Duration;

use anyhow::Context;
use clap::Args;
use node_client::exit::ExitKind;
use node_client::progress::ProgressDisplay;
use node_cluster::admin::{pb, status};
use raft::env::Env;
use tokio::time::Instant;

use super::admin_client::{AdminClient, check_address};
use super::show::show;
use crate::OutputFormat;
use crate::operator::OperatorFlags;

/// The interval between status requests.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// Flags that make `status` wait.
#[derive(Args, Debug, Default)]
pub struct StatusWaitFlags {
    /// Wait until every node is ready, and the exit code would be 0.
    #[arg(long)]
    pub wait: bool,
    /// Timeout for --wait, in seconds.
    #[arg(long, default_value_t = 300, requires = "wait")]
    pub timeout_seconds: u64,
}

/// Shows the cluster of the operator's node. Also waits for a node that does not answer yet,
/// because it may still be starting.
///
/// # Errors
/// [`ExitKind::Unserved`], [`ExitKind::AtRisk`] or [`ExitKind::Trouble`]; or if the node does not answer.
pub(super) async fn poll_status(
    env: &Env,
    operator: &OperatorFlags,
    flags: &StatusWaitFlags,
    output: OutputFormat,
) -> anyhow::Result<()> {
    // Waiting cannot mend these.
    if let Some(server) = operator.named_server() {
        check_address(&server)?;
        operator.proof.with_certificate(env)?;
    }
    let started_at = Instant::now();
    let limit = Duration::from_secs(flags.timeout_seconds);
    let mut progress = ProgressDisplay::default();
    loop {
        let is_last = !flags.wait || started_at.elapsed() >= limit;
        let missing = match fetch_status(env, operator).await {
            Err(error) if is_last => return Err(error),
            Err(error) => format!("{error:#}"),
            Ok(status) => {
                let unready = status.nodes.iter().filter(|node| !node.ready).count();
                let unserved = unserved_groups(&status);
                let at_risk = status::at_risk(&status).len();
                let problems = status::problems(&status);
                if is_last || unready + unserved + at_risk + problems.len() == 0 {
                    conclude(&status, output)?;
                    let is_well = !flags.wait || unready == 0;
                    anyhow::ensure!(is_well, "{unready} nodes are not ready after {limit:?}");
                    return Ok(());
                }
                let risk = status::count_at_risk(at_risk);
                match problems.into_iter().next() {
                    Some(first_problem) if unready + unserved + at_risk == 0 => {
                        first_problem.summary
                    }
                    _ => format!(
                        "{unready} nodes are not ready, {unserved} groups have no leader, {risk}"
                    ),
                }
            }
        };
        progress.print_line(missing);
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}

async fn fetch_status(env: &Env, operator: &OperatorFlags) -> anyhow::Result<pb::ClusterStatus> {
    let (env, server) = operator.locate(env).await?;
    AdminClient::connect(&env, &server).await?.status().await
}

fn conclude(status: &pb::ClusterStatus, output: OutputFormat) -> anyhow::Result<()> {
    show(status, output)?;
    let unserved = unserved_groups(status);
    let all = status.groups.len();
    let problem = format!("{unserved} of {all} groups have no leader and cannot serve requests");
    anyhow::ensure!(unserved == 0, ExitKind::Unserved.with_message(problem));
    let at_risk = status::at_risk(status).len();
    anyhow::ensure!(at_risk == 0, ExitKind::AtRisk.with_message(status::count_at_risk(at_risk)));
    match status::problems(status).into_iter().next() {
        Some(first_problem) => Err(ExitKind::Trouble.with_message(first_problem.summary).into()),
        None => Ok(()),
    }
}

fn unserved_groups(status: &pb::ClusterStatus) -> usize {
    let unserved = status.groups.iter().filter(|group| !group.unserved.is_empty());
    unserved.count()
}

/// Like `poll_status`, but for `millrace status`, which also accepts an admin listener.
///
/// # Errors
/// As for `poll_status`.
pub(crate) async fn run(
    env: &Env,
    operator: &OperatorFlags,
    admin: Option<&str>,
    flags: &StatusWaitFlags,
    output: OutputFormat,
) -> anyhow::Result<()> {
    let Some(admin) = admin else {
        return poll_status(env, operator, flags, output).await;
    };
    let env = &operator.proof.with_certificate(env)?;
    let failed = || format!("no status from {admin}");
    let node = status::fetch_node(env, admin).await.with_context(failed)?;
    anyhow::ensure!(
        !node.cluster.is_empty(),
        "node {} has not joined a cluster yet: {}",
        node.node,
        node.waits
    );
    conclude(&status::fetch_cluster(env, admin).await.with_context(failed)?, output)
}
