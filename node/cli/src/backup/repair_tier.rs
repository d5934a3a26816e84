//! `millrace repair-tier`: puts tiered objects back from a backup, or declares them lost.
//!
//! Each reachable replica reads an object itself, before and after. So nothing is declared lost on
//! an old report, and nothing counts as repaired that the nodes cannot read.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context, anyhow, ensure};
use clap::{Arg, Args};
use futures::future::try_join_all;
use node_client::exit::ExitKind;
use node_cluster::admin::pb::admin_client::AdminClient;
use node_cluster::admin::{pb, status};
use node_cluster::cluster::handshake_client::{rejected, root_cause};
use raft::env::Env;
use raft::machine::tier::ObjectId;
use raft::peers::ByteThrottle;
use tonic::transport::Channel;
use tonic::{Response, Status};

use super::repository::{BackupRepository, RepositoryAccess, manifest_key};
use super::storage::BackupStorage;
use super::{Shared, Tier};

/// The time in which a node must read one object.
const TIMEOUT: Duration = Duration::from_secs(600);
/// A cluster's status has about 150 bytes for each group.
const REPLY_BYTES_MAX: usize = 256 << 20;

/// An object's group and name.
type Name = (u64, String);

/// Flags of `repair-tier`.
#[derive(Args, Debug)]
#[command(mut_arg("location", optional))]
pub struct RepairTierFlags {
    /// Declare the objects lost that no backup has. Readers then skip their records. This cannot be
    /// undone.
    #[arg(long)]
    accept_loss: bool,
    /// Check only the object with this key, even if no node has reported it. May be repeated.
    #[arg(long, value_name = "KEY", value_parser = parse_key)]
    object: Vec<Name>,
    #[command(flatten)]
    shared: Shared,
}

pub(crate) async fn repair_tier(env: &Env, flags: RepairTierFlags) -> anyhow::Result<()> {
    let (secured, server) = flags.shared.operator.locate(env).await?;
    let cluster = Cluster::connect(secured, &server).await?;
    let mut names = BTreeSet::from_iter(flags.object.iter().cloned());
    if names.is_empty() {
        let reported = status::damaged_objects(&cluster.status);
        names.extend(reported.into_iter().map(|it| (it.group, it.name.clone())));
    }
    if names.is_empty() {
        println!("No node reports a missing or damaged object.");
        return Ok(());
    }
    let mut copies = None;
    if !flags.shared.location.is_empty() {
        copies = Some(Copies::find(env, &flags, &names).await?);
    }
    let mut left = 0;
    for name in &names {
        let repaired = cluster.repair(name, copies.as_ref(), flags.accept_loss).await;
        left += usize::from(!repaired.with_context(|| format!("{:020}/{}", name.0, name.1))?);
    }
    let problem = format!(
        "{left} of {} objects stay unreadable; name backups that have them, or pass --accept-loss",
        names.len()
    );
    ensure!(left == 0, ExitKind::Trouble.with_message(problem));
    Ok(())
}

/// Without backups, the command can still list the objects or accept their loss.
fn optional(location: Arg) -> Arg {
    location.required(false).default_value("").hide_default_value(true)
}

fn parse_key(key: &str) -> Result<Name, &'static str> {
    let mut parts = key.rsplit('/');
    let name = parts.next().filter(|name| name.parse::<ObjectId>().is_ok());
    let group = parts.next().and_then(|group| group.parse::<u64>().ok());
    group.zip(name.map(str::to_owned)).ok_or("expected a key that ends with GROUP/OBJECT")
}

struct Cluster {
    env: Env,
    status: pb::ClusterStatus,
}

impl Cluster {
    async fn connect(env: Env, server: &str) -> anyhow::Result<Cluster> {
        let first = server.split(',').next().unwrap_or_default();
        let status = call_admin(&env, first, async |mut it: AdminClient<Channel>| {
            it.status(pb::StatusRequest {}).await
        })
        .await?;
        let cluster = Cluster { env, status };
        ensure!(
            cluster.locations().len() <= 1,
            "the nodes have different tier locations; correct their --tier-url first"
        );
        Ok(cluster)
    }

    fn locations(&self) -> BTreeSet<&str> {
        let tiers = self.status.nodes.iter().flat_map(|node| &node.tier);
        tiers.map(|tier| tier.location.as_str()).collect()
    }

    /// Returns whether readers can go on.
    async fn repair(
        &self,
        name: &Name,
        copies: Option<&Copies>,
        accept_loss: bool,
    ) -> anyhow::Result<bool> {
        let answers = self.check(name, false).await?;
        let Some(damage) = answers.iter().flatten().next() else {
            println!("{:020}/{} is whole, or no longer needed.", name.0, name.1);
            return Ok(true);
        };
        println!("{}", status::describe_damage(&self.status, damage));
        if let Some(copies) = copies
            && copies.restore_object(self, name).await?
        {
            let is_whole = self.check(name, false).await?.iter().all(Option::is_none);
            ensure!(is_whole, "the nodes cannot read the copy; check --tier-url");
            println!("  It was put back from a backup.");
            return Ok(true);
        }
        if answers.iter().any(Option::is_none) {
            println!("  Not all nodes confirm that. Check that they use the same object store.");
            return Ok(false);
        }
        if accept_loss {
            let is_lost = self.check(name, true).await?.iter().any(Option::is_some);
            println!("  It {}.", if is_lost { "was declared lost" } else { "has come back" });
        }
        Ok(accept_loss)
    }

    /// What each reachable replica finds, if it needs the object. `None` stands for a whole one.
    async fn check(
        &self,
        (group, name): &Name,
        accept_loss: bool,
    ) -> anyhow::Result<Vec<Option<pb::DamagedObject>>> {
        let record = self.status.groups.iter().find(|it| it.id == *group);
        let has_replica = |node: &&pb::Node| record.is_some_and(|it| it.lag.contains_key(&node.id));
        let checks = self.status.nodes.iter().filter(has_replica).map(|node| {
            let request = pb::CheckObjectRequest { group: *group, name: name.clone(), accept_loss };
            call_admin(&self.env, &node.peer, async move |mut client: AdminClient<Channel>| {
                client.check_object(request).await
            })
        });
        let replies = try_join_all(checks).await?;
        ensure!(!replies.is_empty(), "no replica of its group is reachable");
        let needing = replies.into_iter().filter(|it| it.is_whole || it.damage.is_some());
        Ok(needing.map(|it| it.damage).collect())
    }
}

async fn call_admin<T>(
    env: &Env,
    node: &str,
    call: impl AsyncFnOnce(AdminClient<Channel>) -> Result<Response<T>, Status>,
) -> anyhow::Result<T> {
    let channel = raft::peers::connect(env.net.clone(), node).await;
    let channel =
        channel.map_err(|error| anyhow!("cannot reach {node}: {}", root_cause(&error)))?;
    let client = AdminClient::new(channel).max_decoding_message_size(REPLY_BYTES_MAX);
    let reply = tokio::time::timeout(TIMEOUT, Box::pin(call(client))).await;
    let reply = reply.with_context(|| format!("{node} does not answer"))?;
    Ok(reply.map_err(|status| anyhow!("{node}: {}", rejected(&status)))?.into_inner())
}

/// The copies that the backups at one location have of some objects.
struct Copies {
    repository: BackupRepository,
    tier: Tier,
    pace: ByteThrottle,
    /// Each object's name in the repository.
    stored: BTreeMap<Name, String>,
}

impl Copies {
    /// Backups of any cluster count: names are random, and a restore keeps them.
    async fn find(
        env: &Env,
        flags: &RepairTierFlags,
        names: &BTreeSet<Name>,
    ) -> anyhow::Result<Copies> {
        let repository = BackupRepository::open(env, &flags.shared, RepositoryAccess::Read).await?;
        let mut stored = BTreeMap::new();
        for backup in repository.names().await? {
            match repository.manifest(&manifest_key(&backup)).await {
                Ok(manifest) => stored.extend(names.iter().filter_map(|name| {
                    Some((name.clone(), manifest.groups.get(&name.0)?.tiered.get(&name.1)?.clone()))
                })),
                // That backup may have the only copy.
                Err(error) if flags.accept_loss => return Err(error),
                Err(error) => eprintln!("Skipping a backup: {error:#}"),
            }
        }
        let pace = ByteThrottle::new(flags.shared.bytes_per_second);
        Ok(Copies { repository, tier: Tier::open(env, &flags.shared)?, pace, stored })
    }

    /// Returns whether there was a copy.
    async fn restore_object(&self, cluster: &Cluster, name: &Name) -> anyhow::Result<bool> {
        let Some(stored) = self.stored.get(name) else {
            return Ok(false);
        };
        let (storage, id) = (self.tier.storage()?, &cluster.status.cluster);
        if let BackupStorage::Bucket(prefix) = storage {
            let (backup_location, cluster_locations) =
                (prefix.child(id).location(), cluster.locations());
            let is_same = cluster_locations.contains(backup_location.as_str());
            ensure!(
                is_same,
                "--tier-url leads to {backup_location}, but the nodes read {cluster_locations:?}"
            );
        }
        let bytes = self.repository.get(stored).await?;
        self.pace.acquire(bytes.len()).await;
        storage.put(&Tier::key(id, name.0, &name.1), bytes).await?;
        Ok(true)
    }
}
