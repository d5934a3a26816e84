//! `millrace backup`: copies groups in rounds, until they fit together.
//!
//! There is no cut across groups. A message is in neither copy if it moves from a group that is
//! copied later to one that was copied earlier. So sources go first (`plan.rs`). Redrives run the
//! other way, so a queue is copied again if it has since got messages from a later group.
//!
//! Each round begins with the catalog, and the last one finds nothing to do. So no group is ahead
//! of the saved catalog. A group that is behind it catches up as after a recovery.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroUsize;

use anyhow::{Context, anyhow, bail, ensure};
use bytes::Bytes;
use clap::Args;
use futures::{StreamExt, TryStreamExt, stream};
use indicatif::HumanBytes;
use node_cluster::admin::backup::pb::Manifest;
use prost::Message;
use raft::command::catalog::{ResourceRecord, ResourceType};
use raft::env::Env;
use raft::machine::catalog::Catalog;
use raft::peers::Throttle;
use raft::types::GroupId;
use tokio::time::Instant;

use super::copy::Copier;
use super::nodes::{Nodes, retry};
use super::repository::{Access, PROGRESS, Repository, manifest_key, objects_of, objects_of_group};
use super::{GROUPS_AT_ONCE, Shared, Tier, plan, with_progress};

/// Groups that are created after this many rounds are saved as empty, unless messages moved there.
const ROUNDS_FOR_NEW: usize = 4;
const ROUNDS_MAX: usize = 20;

/// Flags of `backup`.
#[derive(Args, Debug)]
pub struct BackupFlags {
    /// Copy only the resources with this name or `account/region/name`, their dead-letter queues,
    /// and all users and keys. Can be repeated.
    #[arg(long, value_name = "NAME")]
    only: Vec<String>,
    /// Afterwards, keep only this many backups of this cluster with the same --only.
    #[arg(long, value_name = "COUNT")]
    keep: Option<NonZeroUsize>,
    /// Reuse nothing from earlier backups.
    #[arg(long)]
    full: bool,
    /// Write an unencrypted backup although the nodes encrypt their disks.
    #[arg(long, conflicts_with = "key_file")]
    plaintext: bool,
    #[command(flatten)]
    shared: Shared,
}

pub(crate) async fn backup(env: &Env, mut flags: BackupFlags) -> anyhow::Result<()> {
    flags.only.sort();
    let began = chrono::DateTime::from_timestamp_millis(env.clock.now().0 as i64);
    let name = began.unwrap_or_default().format("%Y%m%dT%H%M%S%.3fZ").to_string();
    let (nodes, tier) = (connect(env, &flags).await?, Tier::open(env, &flags.shared)?);
    let repository = Repository::open(env, &flags.shared, Access::Write).await?;
    let present = repository.objects().await?;
    // Without it, everything is copied again.
    let earlier = repository.manifest(PROGRESS).await.ok().filter(|_| !flags.full);
    let copier = Copier {
        known: RefCell::new(reusable(earlier, &nodes.about.cluster, &present)),
        nodes,
        repository,
        tier,
        pace: Throttle::new(flags.shared.bytes_per_second),
        env: env.clone(),
        noted: Cell::new(Instant::now()),
    };
    let (rounds, stop) = (Rounds::default(), node_client::stop_on_signal()?);
    let work = stop.run_until_cancelled(rounds.run(&copier, &flags.only));
    let result = with_progress(|| rounds.left.get(), &copier.pace, work).await;
    let noted = copier.note_progress().await;
    let manifest = result.ok_or(anyhow!("interrupted; the next backup reuses this work"))??;
    noted?;

    let repository = &copier.repository;
    let stored = repository.objects().await?;
    if let Some(lost) = objects_of(&manifest).find(|name| !stored.contains(*name)) {
        bail!("data/{lost} has disappeared; is another backup running?");
    }
    repository.put_manifest(&manifest_key(&name), manifest.encode_to_vec()).await?;
    let (groups, bytes) = (manifest.groups.len(), HumanBytes(copier.pace.passed()));
    println!("Backup {name} is complete: {groups} groups, {bytes} copied.");
    if let Some(keep) = flags.keep {
        let pruned = repository.prune(&name, keep.get(), present).await;
        // A scheduler would answer a failure with more backups.
        if let Err(error) = pruned {
            eprintln!("warning: old backups are kept until this is repaired or deleted: {error:#}");
        }
    }
    Ok(())
}

async fn connect(env: &Env, flags: &BackupFlags) -> anyhow::Result<Nodes> {
    let nodes = Nodes::connect(flags.shared.proof.bring(env)?, &flags.shared.server).await?;
    ensure!(!nodes.about.is_loading, "the cluster is waiting for a restore");
    let all = nodes.describe_all(&nodes.about.members, GroupId::CATALOG.0).await;
    let is_encrypted = nodes.about.is_encrypted || all.iter().any(|node| node.is_encrypted);
    ensure!(
        !is_encrypted || flags.plaintext || flags.shared.key_file.is_some(),
        "the nodes encrypt their disks; pass --key-file, or --plaintext for an unencrypted backup"
    );
    Ok(nodes)
}

/// The earlier copies of this cluster's groups, without the objects that are gone.
fn reusable(earlier: Option<Manifest>, cluster: &str, present: &BTreeSet<String>) -> Manifest {
    let mut known = earlier.filter(|it| it.cluster == cluster).unwrap_or_default();
    cluster.clone_into(&mut known.cluster);
    for group in known.groups.values_mut() {
        if !objects_of_group(group).all(|name| present.contains(name)) {
            group.header.clear();
            // Later packs go too, because a node must get payloads in their order.
            let intact = group.packs.iter().take_while(|pack| present.contains(&pack.digest));
            group.packs.truncate(intact.count());
            group.tiered.retain(|_, name| present.contains(name));
        }
    }
    known
}

#[derive(Default)]
struct Rounds {
    /// The step in which each group was last copied. The copies of one step overlap in time.
    steps: RefCell<BTreeMap<u64, usize>>,
    left: Cell<usize>,
}

impl Rounds {
    async fn run(&self, copier: &Copier, only: &[String]) -> anyhow::Result<Manifest> {
        let mut step = 0;
        for round in 0..ROUNDS_MAX {
            let machine = retry(async || copier.catalog().await).await;
            let machine = machine.context("cannot read the catalog")?;
            let catalog = machine.as_catalog().context("the catalog has another kind")?;
            let chosen = plan::select(catalog, only)?;
            let mut due = BTreeMap::<usize, Vec<u64>>::new();
            for (rank, record) in &chosen {
                for &id in &record.partitions {
                    if retry(async || self.is_due(copier, record, id, round).await).await? {
                        due.entry(*rank).or_default().push(id);
                    }
                }
            }
            if due.is_empty() {
                return manifest(copier, catalog, &chosen, only).await;
            }
            self.left.set(due.values().map(Vec::len).sum());
            for ids in due.into_values() {
                step += 1;
                let copy = async |id: u64| {
                    let copied = retry(async || copier.copy(id).await).await;
                    self.steps.borrow_mut().insert(id, step);
                    self.left.set(self.left.get() - 1);
                    copied.with_context(|| format!("cannot copy {}", GroupId(id)))
                };
                let copies = stream::iter(ids).map(&copy).buffer_unordered(GROUPS_AT_ONCE);
                copies.try_collect::<()>().await?;
            }
        }
        bail!("messages keep moving between queues in both directions; try again after the redrive")
    }

    async fn is_due(
        &self,
        copier: &Copier,
        record: &ResourceRecord,
        id: u64,
        round: usize,
    ) -> anyhow::Result<bool> {
        let (own, is_early) = (self.steps.borrow().get(&id).copied(), round < ROUNDS_FOR_NEW);
        if own.is_none() && (is_early || copier.saved(id, |it| it.index > 0)) {
            return Ok(true);
        }
        let key = record.key.clone().unwrap_or_default();
        // A function's record may name code whose upload had only begun when it was copied.
        let is_code = key.code_owner().is_some();
        if !is_code && key.resource_type() != ResourceType::Queue {
            return Ok(false);
        }
        let Some(members) = copier.if_changed(id).await? else {
            return Ok(false);
        };
        let (_, now) = copier.nodes.leader(&members, id).await?;
        let steps = self.steps.borrow();
        let is_later = |origin: &u64| steps.get(origin).is_some_and(|step| Some(*step) >= own);
        Ok(copier.saved(id, |saved| {
            let mut arrivals = now.arrivals.iter();
            arrivals.any(|(from, last)| is_later(from) && saved.arrivals.get(from) != Some(last))
                || (is_code && now.index > saved.index)
        }))
    }
}

async fn manifest(
    copier: &Copier,
    catalog: &Catalog,
    chosen: &[(usize, &ResourceRecord)],
    only: &[String],
) -> anyhow::Result<Manifest> {
    let exists = |id: &u64| catalog.group(GroupId(*id)).is_some();
    copier.known.borrow_mut().groups.retain(|id, _| exists(id));
    let records = chosen.iter().map(|(_, it)| (Bytes::new(), it.encode_to_vec().into()));
    let ids = chosen.iter().flat_map(|(_, record)| &record.partitions);
    Ok(Manifest {
        cluster: copier.nodes.about.cluster.clone(),
        level: catalog.level().0,
        only: only.to_vec(),
        next_group: catalog.next_group(),
        version: catalog.version(),
        resources: copier.repository.put_rows(records).await?,
        groups: ids.map(|id| (*id, copier.saved(*id, |it| it.clone()))).collect(),
    })
}
