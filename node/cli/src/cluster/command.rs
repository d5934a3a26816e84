//! `millrace cluster`: asks any node, and waits for what takes long.

use std::time::Duration;

use clap::{Args, Subcommand};
use futures::future::BoxFuture;
use node_cluster::admin::pb;
use raft::env::Env;

use super::asker::{Asker, said};
use super::show::{show, show_levels, show_next_node};
use super::verify::verify;
use super::{catalog, look, recover};
use crate::Output;
use crate::proof::Proof;

/// Flags of `cluster`.
#[derive(Args, Debug)]
pub struct Cluster {
    /// `host:port` of any node's peer listener.
    #[arg(
        long,
        env = "MILLRACE_SERVER",
        default_value = "127.0.0.1:4567",
        global = true
    )]
    pub server: String,
    /// Who asks.
    #[command(flatten)]
    pub proof: Proof,
    /// Output format.
    #[arg(long, value_enum, default_value_t, global = true)]
    pub output: Output,
    /// What to do.
    #[command(subcommand)]
    pub action: Action,
}

/// What to do with a cluster.
#[derive(Subcommand, Debug)]
pub enum Action {
    /// The same as `millrace status`.
    Status(look::Flags),
    /// Show how to start one more node.
    Add,
    /// Move everything off a node: replicas, leaderships, and its vote in the catalog.
    Drain {
        /// The node's number.
        node: u64,
        /// Wait until the node is empty.
        #[arg(long)]
        wait: bool,
        /// Cancel the drain: the node may be given replicas again.
        #[arg(long, conflicts_with = "wait")]
        undo: bool,
    },
    /// Remove an empty node for good. Its number is never used again.
    Remove {
        /// The node's number.
        node: u64,
        /// The node is lost and not empty: replace its replicas first, and wait for that.
        #[arg(long)]
        lost: bool,
    },
    /// Transfer leadership of a group, or of all partitions of a queue, to a node.
    Transfer {
        /// The group's number, `catalog`, the queue's name, or `account/region/name`.
        #[arg(value_name = "GROUP|QUEUE")]
        what: String,
        /// The node's number.
        node: u64,
        /// Wait until the node leads.
        #[arg(long)]
        wait: bool,
        /// How long to wait at most, in seconds.
        #[arg(long, default_value_t = 60, requires = "wait")]
        timeout_seconds: u64,
    },
    /// Open quarantined replicas again, for example after an upgrade.
    ///
    /// A replica is quarantined when its state machine panics on a log entry, or when files of its
    /// checkpoint cannot be read. Its data stays. `millrace cluster status` says which replicas are
    /// quarantined, where and why. If a replica fails again, it is quarantined again.
    Retry {
        /// The group's number, `catalog`, the queue's name, or `account/region/name`.
        #[arg(value_name = "GROUP|QUEUE")]
        what: String,
        /// Retry only the replica on this node [default: all replicas].
        #[arg(long)]
        node: Option<u64>,
        /// Ignore the replica's checkpoint, and replace it with the state of another replica.
        #[arg(long)]
        from_peer: bool,
    },
    /// Compare the states of all replicas. Fails if some differ. The cluster keeps working.
    Verify {
        /// Compare only this queue: its name, or `account/region/name`.
        queue: Option<String>,
    },
    /// Show the cluster's level, and hold or release it. Holding it keeps a roll-back possible.
    ///
    /// A new version brings a new level, which the cluster takes by itself once every node runs the
    /// version. After that, no node can run the version before. Hold the level to keep that choice.
    Upgrade {
        /// Keep the level where it is.
        #[arg(long)]
        hold: bool,
        /// Let the level rise again.
        #[arg(long, conflicts_with = "hold")]
        release: bool,
    },
    /// Wait until replicas and leaders are evenly spread. The cluster spreads them by itself.
    Rebalance,
    /// Continue a group with one replica after its majority is lost for good. Acknowledged messages
    /// may be lost.
    UnsafeRecover(recover::Flags),
}

/// Does it.
///
/// # Errors
/// If the cluster refuses, or no node answers.
pub fn run(env: &Env, cluster: Cluster) -> BoxFuture<'_, anyhow::Result<()>> {
    Box::pin(execute(env, cluster))
}

async fn execute(env: &Env, cluster: Cluster) -> anyhow::Result<()> {
    let env = &cluster.proof.bring(env)?;
    if let Action::UnsafeRecover(flags) = &cluster.action
        && flags.is_of_catalog()
    {
        return catalog::recover(env, flags).await;
    }
    if let Action::Status(flags) = &cluster.action {
        return look::look(env, &cluster.server, flags, cluster.output).await;
    }
    let mut asker = Asker::connect(env, &cluster.server).await?;
    match cluster.action {
        // All that is left to do is at the end of each.
        Action::Status(_) => {}
        Action::Verify { queue } => {
            return verify(env, &mut asker, queue.as_deref(), cluster.output).await;
        }
        Action::Add => {
            let has_certificate = cluster.proof.tls_dir.is_some();
            return show_next_node(&asker.status().await?, has_certificate, cluster.output);
        }
        Action::Drain { node, wait, undo } => {
            asker.drain(node, !undo).await?;
            if wait {
                asker.await_empty(node).await?;
            }
        }
        Action::Remove { node, lost } => {
            if lost {
                asker.ensure_lost(node).await?;
                asker.drain(node, true).await?;
                asker.await_empty(node).await?;
            }
            asker.remove(node).await?;
        }
        Action::Transfer {
            what,
            node,
            wait,
            timeout_seconds,
        } => {
            let timeout = wait.then(|| Duration::from_secs(timeout_seconds));
            asker.transfer(&what, node, timeout).await?;
        }
        Action::Retry {
            what,
            node,
            from_peer,
        } => return asker.retry(&what, node, from_peer, cluster.output).await,
        Action::Upgrade { hold, release } => {
            if hold || release {
                let request = pb::UpgradeRequest { hold };
                asker.0.upgrade(request).await.map_err(said)?;
            }
            return show_levels(&asker.status().await?, cluster.output);
        }
        Action::Rebalance => asker.await_even().await?,
        Action::UnsafeRecover(flags) => recover::recover(env, &mut asker, &flags).await?,
    }
    show(&asker.status().await?, cluster.output)
}

/// Has a node give away all that it has, waits for that, and takes it out of the cluster.
///
/// # Errors
/// If the cluster refuses, or no node answers.
pub async fn leave(env: &Env, server: &str, node: u64) -> anyhow::Result<()> {
    let mut asker = Asker::connect(env, server).await?;
    asker.drain(node, true).await?;
    asker.await_empty(node).await?;
    asker.remove(node).await
}
