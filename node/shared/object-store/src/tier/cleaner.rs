//! Deletes dead objects: expired ones, orphans of failed uploads, and those of deleted groups.
//!
//! Each node lists the cluster's prefix, and skips the groups that other nodes clean. It deletes
//! only what committed state proves dead forever, so an outdated replica merely deletes later.
//! The grace period is counted in memory, and starts again with the node.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use node_core::routing::router::Command;
use node_core::service::Backend;
use node_core::workers::frame::{Guard, Sweep};
use raft::machine::tables::OBJECTS;
use raft::machine::tier::{ObjectId, Objects};
use raft::planted::{Bug, planted};
use raft::types::{GroupId, NodeId};
use tokio::time::{Instant, sleep};

use super::{Tier, is_first_member, key, parse_key, prefix};

const INTERVAL_MIN: Duration = Duration::from_secs(1);
const INTERVAL_MAX: Duration = Duration::from_secs(60 * 60);
const TIMEOUT: Duration = Duration::from_secs(10);
/// Failed deletions that a pass skips before it gives up.
const FAILURES_MAX: usize = 20;
/// Dead objects that a node remembers. Others wait until these are deleted.
const DEAD_MAX: usize = 250_000;
/// The objects of one group that a pass examines, oldest first.
const LISTED_MAX: usize = 2_000_000;
/// Objects that are examined under a replica's lock at a time.
const AT_ONCE: usize = 1000;

pub(super) struct Cleaner {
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

impl Sweep for Cleaner {
    const NAME: &'static str = "tier_cleanup";

    async fn sweep(&self, _: &Guard) {
        let interval = self.tier.config.delete_after.div_f32(2.0);
        let (catalog, mut findings) = (&self.backend.catalog, Findings::default());
        loop {
            sleep(interval.clamp(INTERVAL_MIN, INTERVAL_MAX)).await;
            // A node that is cut off, or that a recovery has excluded, deletes nothing.
            if catalog.catch_up(TIMEOUT).await.is_err() {
                continue;
            }
            let deleted = self.delete(&mut findings).await;
            if let Err(error) = deleted.and(self.list(&mut findings).await) {
                self.tier.totals.deletions.fail(&format!("cannot clean the bucket: {error}"));
            }
        }
    }
}

impl Cleaner {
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
        let (mut is_mine, mut mine) = (false, BTreeSet::new());
        loop {
            let page = self.tier.prefix.list("", &marker).await?;
            let Some((last, _)) = page.last() else { break };
            if *last <= marker {
                return Err("the store lists keys out of order".into());
            }
            marker.clone_from(last);
            for (owner, object) in page.iter().filter_map(|(key, _)| parse_key(key)) {
                if owner != group {
                    self.examine(group, std::mem::take(&mut listed), findings).await;
                    (group, is_mine) = (owner, self.cleans(owner));
                    mine.extend(is_mine.then_some(group));
                }
                if is_mine && !findings.dead.contains_key(&(group, object)) {
                    listed.push(object);
                }
            }
            if !is_mine || listed.len() >= LISTED_MAX {
                // Names are hexadecimal, so this follows all of the group's.
                marker = marker.max(prefix(group) + "g");
            }
        }
        self.examine(group, listed, findings).await;
        findings.undecided.retain(|group, _| mine.contains(group));
        Ok(())
    }

    /// Whether a group is this node's to clean. It does no harm if two nodes think so.
    fn cleans(&self, group: GroupId) -> bool {
        let (catalog, peers) = (&self.backend.catalog, self.backend.catalog.peers());
        if !catalog.read(|catalog| catalog.was_deleted(group)) {
            return is_first_member(&self.backend, group);
        }
        let nodes = catalog.nodes().into_iter().map(|node| NodeId(node.node_id));
        nodes.filter(|node| peers.is_connected(*node)).min() == Some(peers.me())
    }

    /// Notes which of a group's objects are dead.
    async fn examine(
        &self,
        id: GroupId,
        listed: Vec<ObjectId>,
        findings: &mut Findings,
    ) -> Option<()> {
        let (newest, groups, now) = (*listed.last()?, &self.backend.groups, Instant::now());
        let mut condemn = |object: &ObjectId| {
            if findings.dead.len() < DEAD_MAX {
                findings.dead.insert((id, *object), now);
            }
        };
        if self.backend.catalog.read(|catalog| catalog.was_deleted(id)) {
            listed.iter().for_each(condemn);
            return None;
        }
        // A parked group's checkpoint is read without waking it.
        let parked = match groups.parked_rows(id, OBJECTS).await {
            Some(rows) => {
                let loading = self.backend.env.io.compute(|| Objects::from_values(rows));
                Some(loading.await.ok()?.ok()?)
            }
            None => None,
        };
        let mut fence = None;
        for some in listed.chunks(AT_ONCE) {
            let mut judge = |objects: &Objects| {
                let is_dead = |id: &&_| objects.is_garbage(**id) || planted(Bug::LiveObjectDeleted);
                some.iter().filter(is_dead).for_each(&mut condemn);
                (objects.sequence() == newest.sequence).then(|| objects.fence())
            };
            fence = match &parked {
                Some(objects) => judge(objects),
                None => groups.get(id)?.replica().read(|machine| judge(machine.objects()?)),
            };
            tokio::task::yield_now().await;
        }
        let fence = fence?;
        let known = findings.undecided.get(&id).filter(|(object, _)| *object == newest);
        let since = known.map_or(now, |(_, since)| *since);
        findings.undecided.insert(id, (newest, since));
        if since.elapsed() >= TIMEOUT {
            // After the fence, the upload's command cannot commit. The next pass finds an orphan.
            let command =
                Command { group: id, replicas: [groups.me()].into(), bytes: fence, receive: None };
            self.backend.router.command(command).await.ok()?;
        }
        Some(())
    }
}
