//! Deletes dead objects: expired ones, orphans of failed uploads, and those of deleted groups.
//!
//! Each node lists the cluster's prefix, and skips the groups that other nodes clean. It deletes
//! only what committed state proves dead forever, so an outdated replica merely deletes later.
//! The grace period is counted in memory, and starts again with the node.
//!
//! The same listing shows which live objects are missing, or have the wrong size (`watcher.rs`).

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use node_core::routing::catalog::pages::each_group;
use node_core::routing::router::RoutedCommand;
use node_core::service::Backend;
use node_core::workers::frame::{PanicGuard, Sweep};
use raft::machine::MachineKind;
use raft::machine::tier::{ObjectId, TierObjects};
use raft::planted::{PlantedBug, planted};
use raft::types::{GroupId, NodeId};
use tokio::time::{Instant, sleep};

use super::{ObjectTable, Tier, is_first_member, key, parse_key, prefix};

const INTERVAL_MIN: Duration = Duration::from_secs(1);
const INTERVAL_MAX: Duration = Duration::from_secs(60 * 60);
/// The longest pause after the start, and while there is more damage than a node lists.
const INTERVAL_URGENT: Duration = Duration::from_secs(60);
const TIMEOUT: Duration = Duration::from_secs(10);
/// Failed deletions that a pass skips before it gives up.
const FAILURES_MAX: usize = 20;
/// Dead objects that a node remembers. Others wait until these are deleted.
const DEAD_MAX: usize = 250_000;
/// The objects of one group that a pass examines, oldest first.
const LISTED_MAX: usize = 2_000_000;
/// Objects that are examined under a replica's lock at a time.
const AT_ONCE: usize = 1000;

pub(super) struct TierCleaner {
    pub(super) tier: Arc<Tier>,
    pub(super) backend: Backend,
}

/// What earlier passes have found.
#[derive(Default)]
struct Findings {
    /// Since when each object is known to be dead.
    dead: BTreeMap<(GroupId, ObjectId), Instant>,
    /// For each group, an object whose command could still commit, and when it was first listed.
    undecided: BTreeMap<GroupId, (ObjectId, Instant)>,
}

impl Sweep for TierCleaner {
    const NAME: &'static str = "tier_cleanup";

    async fn sweep(&self, _: &PanicGuard) {
        let interval = self.tier.config.delete_after.div_f32(2.0);
        let (catalog, mut findings) = (&self.backend.catalog, Findings::default());
        let mut is_urgent = true;
        loop {
            let longest = if is_urgent { INTERVAL_URGENT } else { INTERVAL_MAX };
            sleep(interval.clamp(INTERVAL_MIN, longest)).await;
            // A node that is cut off, or that a recovery has excluded, deletes nothing.
            if catalog.catch_up(TIMEOUT).await.is_err() {
                continue;
            }
            let deleted = self.delete(&mut findings).await;
            if let Err(error) = deleted.and(self.list(&mut findings).await) {
                self.tier.totals.deletions.fail(&format!("cannot clean the bucket: {error}"));
            }
            is_urgent = !self.tier.may_list_damage();
        }
    }
}

impl TierCleaner {
    async fn delete(&self, findings: &mut Findings) -> Result<(), String> {
        let (dead, mut errors) = (findings.dead.iter(), Vec::<String>::new());
        let due = dead.filter(|(_, since)| since.elapsed() >= self.tier.config.delete_after);
        for (group, object) in Vec::from_iter(due.map(|(name, _)| *name)) {
            match self.tier.prefix.delete(&key(group, object)).await {
                Ok(()) => {
                    findings.dead.remove(&(group, object));
                    self.tier.totals.deletions.succeed(1);
                }
                Err(error) if errors.len() < FAILURES_MAX => errors.push(error),
                Err(_) => break,
            }
        }
        errors.pop().map_or(Ok(()), Err)
    }

    async fn list(&self, findings: &mut Findings) -> Result<(), String> {
        let (mut marker, mut group, mut listed) = (String::new(), GroupId::CATALOG, Vec::new());
        let (mut is_assigned, mut assigned) = (false, BTreeSet::new());
        let (mut unlisted, known) = (self.groups_with_objects().await, self.tier.damage());
        loop {
            let page = self.tier.prefix.list("", &marker).await?;
            let Some((last, _)) = page.last() else { break };
            if *last <= marker {
                return Err("the store lists keys out of order".into());
            }
            marker.clone_from(last);
            let named = |(key, bytes): &(String, u64)| Some((parse_key(key)?, *bytes));
            for ((owner, object), bytes) in Vec::from_iter(page.iter().filter_map(named)) {
                if owner != group {
                    self.examine(group, &listed, findings).await;
                    if unlisted.remove(&group) && is_assigned {
                        self.audit(group, &listed).await?;
                    }
                    listed.clear();
                    (group, is_assigned) = (owner, self.is_assigned_here(owner));
                    assigned.extend(is_assigned.then_some(group));
                }
                if is_assigned && !findings.dead.contains_key(&(group, object)) {
                    listed.push((object, bytes));
                }
            }
            if !is_assigned || listed.len() >= LISTED_MAX {
                // Names are hexadecimal, so this follows all of the group's.
                marker = marker.max(prefix(group) + "g");
            }
        }
        self.examine(group, &listed, findings).await;
        findings.undecided.retain(|group, _| assigned.contains(group));
        if unlisted.remove(&group) && is_assigned {
            self.audit(group, &listed).await?;
        }
        for group in unlisted {
            self.audit(group, &[]).await?;
        }
        // Somebody may have put them back.
        for damage in known {
            self.tier.check(damage.group, damage.object).await?;
        }
        Ok(())
    }

    /// The groups that this node cleans, and that may have objects.
    async fn groups_with_objects(&self) -> BTreeSet<GroupId> {
        let mut groups = BTreeSet::new();
        each_group(&self.backend.catalog, |record| {
            let kinds = [MachineKind::Shard, MachineKind::Topic, MachineKind::Video];
            if kinds.contains(&MachineKind::of_group(record)) {
                groups.insert(GroupId(record.group_id));
            }
        })
        .await;
        let mut assigned = BTreeSet::new();
        for id in groups {
            let is_empty = self.backend.groups.get(id).is_none()
                && self.backend.groups.parked_messages(id).is_some_and(|it| it.count == 0);
            assigned.extend((!is_empty && is_first_member(&self.backend, id)).then_some(id));
            tokio::task::consume_budget().await;
        }
        assigned
    }

    /// Checks the live objects that a listing lacks, or has with another size. The listing alone
    /// proves nothing, because it may be older than the object.
    async fn audit(&self, id: GroupId, listed: &[(ObjectId, u64)]) -> Result<(), String> {
        let table = ObjectTable::of(&self.backend, id).await;
        let Some(table) = table.filter(|_| listed.len() < LISTED_MAX) else {
            return Ok(());
        };
        let mut next = 0;
        loop {
            let some =
                table.read(|objects| Vec::from_iter(objects.from_sequence(next).take(AT_ONCE)));
            let some = some.unwrap_or_default();
            let Some(last) = some.last() else { return Ok(()) };
            next = last.id.sequence.saturating_add(1);
            for object in some {
                let entry = (object.id, self.tier.stored_bytes(&object));
                if listed.binary_search(&entry).is_ok() || !self.tier.may_check(id, object.id) {
                    continue;
                }
                let is_listed = listed.binary_search_by_key(&object.id, |it| it.0).is_ok();
                let key = key(id, object.id);
                if is_listed || self.tier.prefix.get(&key, Some(0..1), 1).await?.is_none() {
                    self.tier.check(id, object).await?;
                }
            }
            tokio::task::yield_now().await;
        }
    }

    /// Whether a group is this node's to clean. It does no harm if two nodes think so.
    fn is_assigned_here(&self, group: GroupId) -> bool {
        let (catalog, peers) = (&self.backend.catalog, self.backend.catalog.peers());
        if !catalog.read(|catalog| catalog.was_deleted(group)) {
            return is_first_member(&self.backend, group);
        }
        let nodes = catalog.nodes().into_iter().map(|node| NodeId(node.node_id));
        nodes.filter(|node| peers.is_connected(*node)).min() == Some(peers.node_id())
    }

    /// Notes which of a group's objects are dead.
    async fn examine(
        &self,
        id: GroupId,
        listed: &[(ObjectId, u64)],
        findings: &mut Findings,
    ) -> Option<()> {
        let (newest, groups, now) = (listed.last()?.0, &self.backend.groups, Instant::now());
        let mut mark_dead = |(object, _): &(ObjectId, u64)| {
            if findings.dead.len() < DEAD_MAX {
                findings.dead.insert((id, *object), now);
            }
        };
        if self.backend.catalog.read(|catalog| catalog.was_deleted(id)) {
            listed.iter().for_each(mark_dead);
            return None;
        }
        let table = ObjectTable::of(&self.backend, id).await?;
        let mut fence = None;
        for some in listed.chunks(AT_ONCE) {
            let judge = |objects: &TierObjects| {
                let is_dead = |it: &&(ObjectId, u64)| {
                    objects.is_garbage(it.0) || planted(PlantedBug::LiveObjectDeleted)
                };
                some.iter().filter(is_dead).for_each(&mut mark_dead);
                (objects.sequence() == newest.sequence).then(|| objects.fence_command())
            };
            fence = table.read(judge)?;
            tokio::task::yield_now().await;
        }
        let fence = fence?;
        let known = findings.undecided.get(&id).filter(|(object, _)| *object == newest);
        let since = known.map_or(now, |(_, since)| *since);
        findings.undecided.insert(id, (newest, since));
        if since.elapsed() >= TIMEOUT {
            // After the fence, the upload's command cannot commit. The next pass finds an orphan.
            let command = RoutedCommand {
                group: id,
                replicas: [groups.node_id()].into(),
                bytes: fence,
                receive: None,
            };
            self.backend.router.command(command).await.ok()?;
        }
        Some(())
    }
}
