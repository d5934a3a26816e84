//! `millrace cluster`: sends requests to any node, and waits for long-running operations.

use std::time::Duration;

use clap::{Args, Subcommand};
use futures::future::LocalBoxFuture;
use node_cluster::admin::pb;
use raft::env::Env;

use super::admin_client::{AdminClient, operator_error};
use super::show::{show, show_levels, show_next_node};
use super::verify::verify;
use super::{catalog, recover, status};
use crate::OutputFormat;
use crate::operator::OperatorFlags;

/// Flags of `cluster`.
#[derive(Args, Debug)]
pub struct ClusterFlags {
    /// The node to call.
    #[command(flatten)]
    pub operator: OperatorFlags,
    /// Output format.
    #[arg(long, value_enum, default_value_t, global = true)]
    pub output: OutputFormat,
    /// The subcommand.
    #[command(subcommand)]
    pub action: ClusterAction,
}

/// The subcommands of `cluster`.
#[derive(Subcommand, Debug)]
pub enum ClusterAction {
    /// Show the cluster's status, like `millrace status`.
    Status(status::StatusWaitFlags),
    /// Print the command that starts another node.
    Add,
    /// Move all replicas, leaderships and the catalog vote off a node.
    Drain {
        /// The node id.
        node: u64,
        /// Wait until the node is empty.
        #[arg(long)]
        wait: bool,
        /// Cancel the drain, so that the node can hold replicas again.
        #[arg(long, conflicts_with = "wait")]
        undo: bool,
    },
    /// Permanently remove a drained node. Its id is never reused.
    Remove {
        /// The node id.
        node: u64,
        /// Remove a lost node that was not drained. Waits until its replicas have been replaced.
        #[arg(long)]
        lost: bool,
    },
    /// Transfer leadership of a group, or of all partitions of a queue, to a node.
    Transfer {
        /// A group id, `catalog`, a queue name, or `account/region/name`.
        #[arg(value_name = "GROUP|QUEUE")]
        what: String,
        /// The node id.
        node: u64,
        /// Wait until the node is the leader.
        #[arg(long)]
        wait: bool,
        /// Timeout for --wait, in seconds.
        #[arg(long, default_value_t = 60, requires = "wait")]
        timeout_seconds: u64,
    },
    /// Reopen quarantined replicas, for example after an upgrade.
    ///
    /// A replica is quarantined when its state machine panics on a log entry, or when its
    /// checkpoint files cannot be read. Its data is kept. `millrace cluster status` lists
    /// quarantined replicas and the reasons. A replica that fails again returns to quarantine.
    Retry {
        /// A group id, `catalog`, a queue name, or `account/region/name`.
        #[arg(value_name = "GROUP|QUEUE")]
        what: String,
        /// Retry only the replica on this node [default: all replicas].
        #[arg(long)]
        node: Option<u64>,
        /// Discard the replica's checkpoint and fetch a snapshot from another replica.
        #[arg(long)]
        from_peer: bool,
    },
    /// Compare the state of all replicas, and fail if any differ. The cluster stays available.
    Verify {
        /// Compare only this queue, given as a name or as `account/region/name`.
        queue: Option<String>,
    },
    /// Show, hold or release the cluster's feature level. Holding it keeps a rollback possible.
    ///
    /// A new version may add a feature level. The cluster adopts it automatically once every node
    /// runs that version. After that, no node can run the previous version.
    Upgrade {
        /// Keep the current feature level.
        #[arg(long)]
        hold: bool,
        /// Allow the feature level to rise again.
        #[arg(long, conflicts_with = "hold")]
        release: bool,
    },
    /// Wait until replicas and leaders are balanced. The cluster balances them automatically.
    Rebalance,
    /// Let a restored cluster accept writes, expire old data and deliver messages.
    ///
    /// This ends a restore, so it needs the role backup.
    Resume,
    /// Recover a group from one replica after its majority is permanently lost. Acknowledged
    /// messages may be lost.
    UnsafeRecover(recover::RecoverFlags),
    /// List the data that is damaged on all replicas, and let its group go on without it.
    ///
    /// The cluster repairs all damage for which it finds a good copy. Use this only if
    /// `millrace status` or a node's log names it.
    AcceptLoss(recover::accept_loss::AcceptLossFlags),
}

/// Runs the subcommand.
///
/// # Errors
/// If the cluster rejects the request, or no node answers.
pub fn run(env: &Env, cluster: ClusterFlags) -> LocalBoxFuture<'_, anyhow::Result<()>> {
    Box::pin(execute(env, cluster))
}

async fn execute(env: &Env, cluster: ClusterFlags) -> anyhow::Result<()> {
    let operator = &cluster.operator;
    if let ClusterAction::UnsafeRecover(flags) = &cluster.action
        && flags.is_of_catalog()
    {
        return catalog::recover(&operator.proof.with_certificate(env)?, flags).await;
    }
    if let ClusterAction::Status(flags) = &cluster.action {
        return status::poll_status(env, operator, flags, cluster.output).await;
    }
    let (env, server) = &operator.locate(env).await?;
    let mut admin_client = AdminClient::connect(env, server).await?;
    match cluster.action {
        // The status is shown below, after every action that does not return early.
        ClusterAction::Status(_) => {}
        ClusterAction::Verify { queue } => {
            return verify(env, &mut admin_client, queue.as_deref(), cluster.output).await;
        }
        ClusterAction::Add => {
            let has_certificate = operator.proof.tls_dir.is_some();
            return show_next_node(&admin_client.status().await?, has_certificate, cluster.output);
        }
        ClusterAction::Drain { node, wait, undo } => {
            admin_client.drain(node, !undo).await?;
            if wait {
                admin_client.await_empty(node).await?;
            }
        }
        ClusterAction::Remove { node, lost } => {
            if lost {
                admin_client.ensure_lost(node).await?;
                admin_client.drain(node, true).await?;
                admin_client.await_empty(node).await?;
            }
            admin_client.remove(node).await?;
        }
        ClusterAction::Transfer { what, node, wait, timeout_seconds } => {
            let timeout = wait.then(|| Duration::from_secs(timeout_seconds));
            admin_client.transfer(&what, node, timeout).await?;
        }
        ClusterAction::Retry { what, node, from_peer } => {
            return admin_client.retry(&what, node, from_peer, cluster.output).await;
        }
        ClusterAction::Upgrade { hold, release } => {
            if hold || release {
                let request = pb::UpgradeRequest { hold };
                admin_client.0.upgrade(request).await.map_err(operator_error)?;
            }
            return show_levels(&admin_client.status().await?, cluster.output);
        }
        ClusterAction::Resume => crate::backup::resume(env, server).await?,
        ClusterAction::Rebalance => admin_client.await_balanced().await?,
        ClusterAction::UnsafeRecover(flags) => {
            recover::recover(env, &mut admin_client, &flags).await?
        }
        ClusterAction::AcceptLoss(flags) => {
            return recover::accept_loss::run(&mut admin_client, &flags).await;
        }
    }
    show(&admin_client.status().await?, cluster.output)
}

/// Drains a node, waits until it is empty, and removes it from the cluster.
///
/// # Errors
/// If the cluster rejects the request, or no node answers.
pub async fn leave(env: &Env, server: &str, node: u64) -> anyhow::Result<()> {
    let mut admin_client = AdminClient::connect(env, server).await?;
    admin_client.drain(node, true).await?;
    admin_client.await_empty(node).await?;
    admin_client.remove(node).await
}
