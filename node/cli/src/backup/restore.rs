//! `millrace restore`: adds a backup's resources to an empty catalog, and writes every replica.
//!
//! The catalog places the groups. No replica opens before all are written, so an interrupted
//! restore harms nothing. The next one skips the replicas that are complete.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, ensure};
use bytes::Bytes;
use clap::Args;
use futures::future::try_join_all;
use futures::{StreamExt, TryStreamExt, stream};
use indicatif::HumanBytes;
use node_cluster::admin::backup::pb::{Manifest, SavedGroup};
use prost::Message;
use raft::command::catalog::{ResourceRecord, RestoreBackup, RestoreStage};
use raft::env::Env;
use raft::group::epoch;
use raft::machine::MessageRow;
use raft::machine::row::number_in_key;
use raft::peers::ByteThrottle;
use raft::types::GroupId;

use super::nodes::{BackupNodes, TransientError, retry};
use super::numbers::NumberRanges;
use super::repository::{
    BackupBatch, BackupRepository, RepositoryAccess, cluster_of, manifest_key, objects_of_group,
    short_name,
};
use super::storage::BackupStorage;
use super::{GROUPS_AT_ONCE, Shared, Tier, report_gaps, with_progress};

/// The most records in one command to the catalog.
const RECORDS_MAX: usize = 256;

/// Flags of `restore`.
#[derive(Args, Debug)]
pub struct RestoreFlags {
    /// The backup's name [default: the newest, if all are of one cluster and one --only].
    #[arg(long, value_name = "NAME")]
    backup: Option<String>,
    /// Only list the backups. Needs no cluster.
    #[arg(long, conflicts_with_all = ["backup", "check"])]
    list: bool,
    /// Only read the backup and check its digests. Needs no cluster.
    #[arg(long)]
    check: bool,
    #[command(flatten)]
    shared: Shared,
}

pub(crate) async fn restore(env: &Env, flags: RestoreFlags) -> anyhow::Result<()> {
    let shared = &flags.shared;
    let repository = BackupRepository::open(env, shared, RepositoryAccess::Read).await?;
    let mut names = repository.names().await?;
    names.sort_by(|one, other| short_name(one).cmp(short_name(other)));
    if flags.list {
        for run in &names {
            let name = short_name(run);
            match repository.manifest(&manifest_key(run)).await {
                Ok(manifest) => println!("{name}  {}", summary(&manifest)),
                Err(error) => println!("{name}  {error:#}"),
            }
        }
        return Ok(());
    }
    let run = match flags.backup {
        Some(name) => {
            let run = names.into_iter().find(|run| short_name(run) == name);
            run.with_context(|| format!("there is no backup {name}; see --list"))?
        }
        None => newest(&repository, names).await?,
    };
    let (name, manifest) = (short_name(&run), repository.manifest(&manifest_key(&run)).await?);
    ensure!(manifest.level <= env.level.0, "{name} needs a newer version of Millrace");
    eprintln!("Reading backup {name}: {}", summary(&manifest));
    let source = Source {
        repository,
        manifest,
        tier: Tier::open(env, shared)?,
        pace: ByteThrottle::new(shared.bytes_per_second),
    };
    if flags.check {
        source.check().await?;
        println!("Backup {name} is intact: {}.", HumanBytes(source.pace.total_bytes()));
        return report_gaps(&source.manifest);
    }
    let (secured, server) = shared.operator.locate(env).await?;
    let nodes = BackupNodes::connect(secured, &server).await?;
    source.restore(env, &nodes, name).await?;
    println!("Restored backup {name}: {} copied.", HumanBytes(source.pace.total_bytes()));
    println!("Writes, expiry and deliveries are held until you run `millrace cluster resume`.");
    report_gaps(&source.manifest)
}

/// The newest backup must not be chosen if it may be a selection, or that of an empty successor.
async fn newest(repository: &BackupRepository, mut names: Vec<String>) -> anyhow::Result<String> {
    let clusters = BTreeSet::from_iter(names.iter().map(|name| cluster_of(name).to_owned()));
    let mut selections = BTreeSet::new();
    for name in &names {
        if let Ok(manifest) = repository.manifest(&manifest_key(name)).await {
            selections.insert(manifest.only);
        }
    }
    ensure!(
        selections.len() <= 1 && clusters.len() <= 1,
        "the backups differ in cluster or --only; see --list, and pass --backup"
    );
    names.pop().context("there is no finished backup")
}

/// Ends the hold of a restored cluster.
pub(crate) async fn resume(env: &Env, server: &str) -> anyhow::Result<()> {
    let mut command = RestoreBackup::default();
    command.set_stage(RestoreStage::Resumed);
    let nodes = BackupNodes::connect(env.clone(), server).await?;
    enter(&nodes, &command).await
}

/// Returns when the reachable nodes are in the command's stage: they catch up before they answer.
async fn enter(nodes: &BackupNodes, command: &RestoreBackup) -> anyhow::Result<()> {
    nodes.advance(command).await?;
    nodes.describe_all(&nodes.about.members, GroupId::CATALOG.0).await;
    Ok(())
}

fn summary(manifest: &Manifest) -> String {
    let mut all = format!("cluster {}, {} groups", manifest.cluster, manifest.groups.len());
    if !manifest.gaps.is_empty() {
        all += &format!(", partial in {}", manifest.gaps.len());
    }
    if manifest.only.is_empty() { all } else { format!("{all}, only {}", manifest.only.join(" ")) }
}

/// A backup that is being read.
struct Source {
    repository: BackupRepository,
    manifest: Manifest,
    tier: Tier,
    pace: ByteThrottle,
}

impl Source {
    async fn check(&self) -> anyhow::Result<()> {
        self.records().await?;
        self.each_group(async |_, saved| {
            for name in objects_of_group(saved) {
                self.pace.acquire(self.repository.get(name).await?.len()).await;
            }
            Ok(())
        })
        .await
    }

    async fn restore(&self, env: &Env, nodes: &BackupNodes, name: &str) -> anyhow::Result<()> {
        let groups = || self.manifest.groups.values();
        if groups().any(|group| !group.tiered.is_empty()) {
            self.check_tier(nodes).await?;
        }
        let records = self.records().await?;
        let (level, needed) = (nodes.about.level, self.manifest.level);
        ensure!(level >= needed, "the cluster is at feature level {level}, but needs {needed}");
        let mut command = RestoreBackup {
            stage: RestoreStage::Loading.into(),
            backup: name.to_owned(),
            epoch: epoch::of_term(groups().map(|group| group.term).max().unwrap_or(0)) + 1,
            next_group: self.manifest.next_group,
            version: self.manifest.version,
            ..RestoreBackup::default()
        };
        nodes.advance(&command).await?;
        for some in records.iter().flat_map(|records| records.chunks(RECORDS_MAX)) {
            command.resources = some.to_vec();
            nodes.advance(&command).await?;
        }
        self.each_group(async |id, saved| {
            retry(async || self.write(nodes, id, saved, env.random.next_u64()).await).await
        })
        .await?;
        command.resources.clear();
        command.set_stage(RestoreStage::Held);
        enter(nodes, &command).await
    }

    /// Fails unless the nodes will look for tiered objects where this restore puts them.
    async fn check_tier(&self, nodes: &BackupNodes) -> anyhow::Result<()> {
        let BackupStorage::Bucket(prefix) = self.tier.storage()? else {
            return Ok(());
        };
        let own_location = prefix.child(&nodes.about.cluster).location();
        for node in &nodes.about.members {
            let request = async || {
                let about = nodes.describe(node, GroupId::CATALOG.0).await?;
                Ok(about.tier.ok_or_else(|| TransientError(format!("{node} is still starting")))?)
            };
            let node_location = retry(request).await?;
            ensure!(
                !node_location.is_empty(),
                "there are tiered blocks, but {node} has no --tier-url"
            );
            ensure!(
                node_location == own_location,
                "--tier-url leads to {own_location}, but {node} reads {node_location}"
            );
        }
        Ok(())
    }

    /// The catalog's records, object by object.
    async fn records(&self) -> anyhow::Result<Vec<Vec<ResourceRecord>>> {
        let mut all = Vec::new();
        for name in &self.manifest.resources {
            let rows = self.repository.rows(name).await?.into_iter();
            let records = rows.map(|(_, value)| ResourceRecord::decode(value));
            all.push(records.collect::<Result<_, _>>()?);
        }
        Ok(all)
    }

    async fn each_group(
        &self,
        work: impl AsyncFn(u64, &SavedGroup) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let (left, work) = (&Cell::new(self.manifest.groups.len()), &work);
        let each = stream::iter(&self.manifest.groups).map(|(id, saved)| async move {
            work(*id, saved).await.context(GroupId(*id))?;
            left.set(left.get() - 1);
            anyhow::Ok(())
        });
        let all = each.buffer_unordered(GROUPS_AT_ONCE).try_collect();
        with_progress(|| left.get(), &self.pace, all).await
    }

    /// Writes those replicas of a group that are not complete.
    async fn write(
        &self,
        nodes: &BackupNodes,
        id: u64,
        saved: &SavedGroup,
        transfer: u64,
    ) -> anyhow::Result<()> {
        let mut targets = Vec::new();
        for node in nodes.members(id).await? {
            if !nodes.describe(&node, id).await?.is_restored {
                targets.push(node);
            }
        }
        if targets.is_empty() {
            return Ok(());
        }
        self.write_tiered(&nodes.about.cluster, id, saved).await?;
        let (mut batch, mut number) = (BackupBatch::default(), 0);
        let mut send = async |batch: &mut BackupBatch, header: Option<Bytes>| {
            if batch.is_full() || header.is_some() {
                let mut chunk = batch.take();
                (chunk.snapshot_id, chunk.number, chunk.header) = (transfer, number, header);
                number += 1;
                let chunk = Bytes::from(chunk.encode_to_vec());
                self.pace.acquire(chunk.len()).await;
                try_join_all(targets.iter().map(|node| nodes.write(node, id, chunk.clone())))
                    .await?;
            }
            anyhow::Ok(())
        };
        let mut rows = BTreeMap::new();
        for name in &saved.rows {
            rows.extend(self.repository.rows(name).await?);
        }
        for pack in &saved.packs {
            let mut live = NumberRanges::default();
            live.add(&pack.bounds);
            for (key, value) in self.repository.rows(&pack.digest).await? {
                if live.contains(number_in_key(&key)?) {
                    let history = rows.remove(&key).unwrap_or_default();
                    let value = MessageRow::from_encoded(value)?.with_history(history)?.encode();
                    // A slice would keep the whole pack in memory.
                    batch.push(Bytes::copy_from_slice(&key), value);
                    send(&mut batch, None).await?;
                }
            }
        }
        for (key, value) in rows {
            batch.push(key, value);
            send(&mut batch, None).await?;
        }
        send(&mut batch, Some(saved.header.clone())).await
    }

    /// Gives the new cluster its own tiered objects, so that it never touches the old cluster's.
    async fn write_tiered(&self, cluster: &str, id: u64, saved: &SavedGroup) -> anyhow::Result<()> {
        if saved.tiered.is_empty() {
            return Ok(());
        }
        let storage = self.tier.storage()?;
        let present = storage.list(&Tier::key(cluster, id, "")).await?;
        for (name, digest) in saved.tiered.iter().filter(|(name, _)| !present.contains(*name)) {
            let bytes = self.repository.get(digest).await?;
            self.pace.acquire(bytes.len()).await;
            storage.put(&Tier::key(cluster, id, name), bytes).await?;
        }
        Ok(())
    }
}
