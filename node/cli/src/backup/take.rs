//! `millrace backup`: one run, from its flags to its manifest.

use std::cell::{Cell, RefCell};
use std::num::NonZeroUsize;

use anyhow::{Context, ensure};
use clap::Args;
use indicatif::HumanBytes;
use raft::env::Env;
use raft::peers::ByteThrottle;
use raft::types::GroupId;
use tokio::time::Instant;

use super::copy::BackupCopier;
use super::nodes::{BackupNodes, RETRIES_MAX};
use super::repository::{BackupRepository, RepositoryAccess, short_name};
use super::rounds::BackupRounds;
use super::sharing::{self, BackupProgress, SharedCopies};
use super::{Shared, Tier, report_gaps, with_progress};

/// Flags of `backup`.
#[derive(Args, Debug)]
pub struct BackupFlags {
    /// Copy only the resources with this name or `account/region/name`, their dead-letter queues,
    /// and all users and keys. Can be repeated.
    #[arg(long, value_name = "NAME")]
    only: Vec<String>,
    /// Afterwards, keep only this many backups of this cluster with the same --only. The last
    /// good copy of a group stays too.
    #[arg(long, value_name = "COUNT")]
    keep: Option<NonZeroUsize>,
    /// Copy everything again. Earlier backups only stand in for what cannot be read.
    #[arg(long)]
    full: bool,
    /// How often to retry a group before the backup goes on without it. 20 take about a minute.
    #[arg(long, value_name = "COUNT", env = "MILLRACE_BACKUP_RETRIES", default_value_t = RETRIES_MAX)]
    retries: u32,
    /// Write an unencrypted backup although the nodes encrypt their disks.
    #[arg(long, conflicts_with = "key_file")]
    plaintext: bool,
    #[command(flatten)]
    shared: Shared,
}

pub(crate) async fn backup(env: &Env, mut flags: BackupFlags) -> anyhow::Result<()> {
    flags.only.sort();
    let began = chrono::DateTime::from_timestamp_millis(env.clock.now().0 as i64);
    let began = began.unwrap_or_default().format("%Y%m%dT%H%M%S%.3fZ").to_string();
    let (nodes, tier) = (connect(env, &flags).await?, Tier::open(env, &flags.shared)?);
    let run = format!("{}.{began}-{:08x}", nodes.about.cluster, env.random.next_u64() as u32);
    let repository =
        BackupRepository::open(env, &flags.shared, RepositoryAccess::Write(&run)).await?;
    let stop = node_client::stop_on_signal()?;
    let (claim, earlier) = BackupProgress::begin(env, &repository, &flags.only).await?;
    let copier = BackupCopier {
        nodes,
        repository,
        tier,
        pace: ByteThrottle::new(flags.shared.bytes_per_second),
        env: env.clone(),
        claim,
        is_full: flags.full,
        latest: RefCell::new(if flags.full { SharedCopies::new() } else { earlier.latest }),
        usable: RefCell::new(earlier.usable),
        progress_saved_at: Cell::new(Instant::now()),
    };
    let rounds = BackupRounds::new(&copier, flags.retries);
    let work = stop.run_until_cancelled(rounds.run(&flags.only));
    let result = with_progress(|| rounds.left.get(), &copier.pace, work).await;
    let noted = copier.save_progress().await;
    let manifest = result.context("interrupted; earlier backups are unharmed")??;
    noted?;

    sharing::publish(&copier.repository, &manifest).await?;
    let (groups, bytes) = (manifest.groups.len(), HumanBytes(copier.pace.total_bytes()));
    let state = if manifest.gaps.is_empty() { "complete" } else { "partial" };
    println!("Backup {} is {state}: {groups} groups, {bytes} copied.", short_name(&run));
    if let Some(keep) = flags.keep {
        let pruned = sharing::prune(env, &copier.repository, &manifest, keep.get()).await;
        // A scheduler would answer a failure with more backups.
        if let Err(error) = pruned {
            eprintln!("warning: old backups are kept until this is repaired or deleted: {error:#}");
        }
    }
    report_gaps(&manifest)
}

async fn connect(env: &Env, flags: &BackupFlags) -> anyhow::Result<BackupNodes> {
    let (secured, server) = flags.shared.operator.locate(env).await?;
    let nodes = BackupNodes::connect(secured, &server).await?;
    ensure!(!nodes.about.is_loading, "the cluster is waiting for a restore");
    let cluster = &nodes.about.cluster;
    // It becomes a part of file names.
    let is_plain = !cluster.is_empty() && cluster.chars().all(|c| c.is_ascii_alphanumeric());
    ensure!(is_plain, "the node reports an invalid cluster id");
    let all = nodes.describe_all(&nodes.about.members, GroupId::CATALOG.0).await;
    let is_encrypted = nodes.about.is_encrypted || all.iter().any(|node| node.is_encrypted);
    ensure!(
        !is_encrypted || flags.plaintext || flags.shared.key_file.is_some(),
        "the nodes encrypt their disks; pass --key-file, or --plaintext for an unencrypted backup"
    );
    Ok(nodes)
}
