//! `millrace cluster unsafe-recover`: recovers groups that have permanently lost their majority.
//!
//! The command first prints the cost. The survivor with the most complete log takes over. The
//! output names it, and shows the state of each reachable replica. Entries that only the lost
//! replicas had are lost, even if they were acknowledged.
//!
//! - `judge`: decides whether a group can be recovered, and if not, why
//! - `plan`: selects the groups and their survivors, and rechecks them after confirmation
//! - `describe`: the text for the operator
//! - `accept_loss`: the command of that name, for groups whose replicas are damaged but not lost

pub(crate) mod accept_loss;
mod describe;
mod judge;
mod plan;
#[cfg(test)]
mod samples;

use std::io::{IsTerminal, Write as _};
use std::path::PathBuf;

use anyhow::ensure;
use clap::Args;
use node_cluster::admin::names;
use raft::env::Env;
use raft::types::GroupId;

use super::admin_client::AdminClient;

/// The target that selects all groups without a majority, except the catalog.
const ALL: &str = "all";

/// Flags of `unsafe-recover`.
#[derive(Args, Debug)]
pub struct RecoverFlags {
    /// A group id, the name of a queue, topic, stream or table, `all` for every such group without
    /// a majority, or `catalog`.
    ///
    /// If the catalog has also lost its majority, recover it first. Stop the nodes, compare their
    /// logs with --data-dir and --dry-run, and recover the most complete one. Start that node
    /// first, then the others.
    pub what: String,
    /// The node whose replica survives [default: the one with the most complete log].
    #[arg(long)]
    pub survivor: Option<u64>,
    /// Restart groups empty if no node has a replica of them.
    ///
    /// After the catalog is recovered, this includes queues and shards that were never used.
    #[arg(long)]
    pub empty: bool,
    /// The surviving node's data directory, for recovering the catalog. The node must be stopped.
    #[arg(long)]
    pub data_dir: Option<PathBuf>,
    /// File with the master key, if --data-dir is encrypted.
    #[arg(long, env = "MILLRACE_MASTER_KEY_FILE")]
    pub master_key_file: Option<PathBuf>,
    /// Whether to ask first.
    #[command(flatten)]
    pub consent: ConsentFlags,
}

/// Flags of the commands that may lose data.
#[derive(Args, Debug)]
pub struct ConsentFlags {
    /// Show the plan and the possible data loss, and change nothing.
    #[arg(long)]
    pub dry_run: bool,
    /// Do not ask for confirmation.
    #[arg(long, conflicts_with = "dry_run")]
    pub yes: bool,
}

impl RecoverFlags {
    /// Whether the catalog is to be recovered.
    pub(crate) fn is_of_catalog(&self) -> bool {
        names::number(&self.what) == Some(GroupId::CATALOG.0)
    }
}

impl ConsentFlags {
    /// Prints `cost` and returns whether the operator confirms, by typing `what`.
    pub(super) fn is_given(&self, what: &str, cost: &str) -> anyhow::Result<bool> {
        // Use standard error, because standard output holds the command's result.
        eprintln!("{cost}");
        if self.dry_run || self.yes {
            return Ok(self.yes);
        }
        ensure!(
            std::io::stdin().is_terminal(),
            "nothing was done: cannot ask for confirmation without a terminal; use --yes or --dry-run"
        );
        eprint!("Type {what} to confirm: ");
        std::io::stderr().flush()?;
        let mut typed = String::new();
        std::io::stdin().read_line(&mut typed)?;
        ensure!(typed.trim() == what, "nothing was done");
        Ok(true)
    }
}

/// Plans the recovery, asks for confirmation, rechecks the plan against a fresh status, and runs
/// it.
///
/// # Errors
/// If there is nothing to recover, the operator declines, or a group was not recovered. The other
/// groups are still recovered.
pub(super) async fn recover(
    env: &Env,
    admin_client: &mut AdminClient,
    flags: &RecoverFlags,
) -> anyhow::Result<()> {
    let status = admin_client.status().await?;
    let plan = plan::plan(flags, &status)?;
    if !flags.consent.is_given(&flags.what, &describe::cost(&plan, &status, env.clock.now().0))? {
        return Ok(());
    }
    // The operator may have taken a long time to confirm.
    let status = admin_client.status().await?;
    let mut failed = Vec::new();
    for decided in &plan.requests {
        let ordered = match plan::confirm(flags, decided, &status) {
            Ok(()) => admin_client.unsafe_recover(*decided).await,
            changed => changed,
        };
        if let Err(error) = ordered {
            failed.push(format!("group {} was not recovered: {error:#}", decided.group));
        }
    }
    ensure!(failed.is_empty(), "{}", failed.join("\n"));
    Ok(())
}
