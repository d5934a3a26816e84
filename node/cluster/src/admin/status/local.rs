//! Builds the status of the local node.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use node_core::routing::catalog::CatalogView;
use raft::command::catalog::{GroupRecord, NodeRecord};
use raft::group::{Group, ReplicaDamage, ReplicaLoss};
use raft::groups::Groups;
use raft::machine::{Machine, MachineKind};
use raft::quarantine::Quarantine;
use raft::types::{GroupId, NodeId};

use super::{MemberStatus, NodeStatus, QuarantinedReplica, ReplicaPage, ReplicaSummary};
use crate::admin::{AdminState, pb, tier};

/// Timeout for listing the groups on disk. A checkpoint write can block the listing.
const DISK_TIMEOUT: Duration = Duration::from_millis(500);

/// Returns one page of this node's status.
pub(crate) async fn of_node(
    admin: &AdminState,
    catalog: Option<&Arc<CatalogView>>,
    page: ReplicaPage,
) -> NodeStatus {
    let members = catalog.map_or_else(Vec::new, |catalog| members(catalog));
    let is_first = page.from == 0 && page.limit > 0;
    let on_disk = if page.limit > 0 { on_disk(&admin.node.groups).await } else { None };
    let (listed, next) = listed(&admin.node.groups, page);
    let mut quarantined = quarantined(&admin.node.groups, catalog);
    // A page must cover its groups completely, because a replica may close between pages.
    let groups = page.from..next.unwrap_or(u64::MAX);
    quarantined.retain(|replica| groups.contains(&replica.group));
    let closed = on_disk.map(|on_disk| {
        let mut closed = expected(admin, catalog, &on_disk, groups);
        // Filter by this response's own lists: recovery treats a replica in none of them as lost.
        closed.retain(|id| !listed.contains_key(&GroupId(*id)));
        closed.retain(|id| !quarantined.iter().any(|replica| replica.group == *id));
        closed.into_iter().collect()
    });
    let replicas = replicas(&admin.node.groups, catalog, listed);
    let clock = admin.node.clock.status();
    let full = admin.node.admission.full_parts();
    let space = admin.node.live.disk.space();
    NodeStatus {
        node: admin.node.this_node.node_id,
        cluster: admin.node.peers.cluster(),
        ready: admin.node.readiness.is_ready(),
        waits: admin.node.readiness.blockers().reason().unwrap_or_default(),
        foreign_seeds: admin.node.readiness.foreign_seeds(),
        members,
        replicas,
        next,
        clock_offset_ms: clock.offset_ms,
        clock_agreed: clock.agreed,
        disk_full: full.disk,
        memory_full: full.memory,
        throttles: admin.node.watched.throttles_accounts()
            || admin.node.groups.shortages().of(admin.node.groups.node_id()).is_some(),
        tier: is_first.then(|| tier::state(&admin.node.groups)).flatten(),
        disk_total_bytes: space.map(|space| space.total_bytes),
        disk_free_bytes: space.map(|space| space.free_bytes),
        certificates: certificates(admin),
        planned: is_first.then(|| admin.node.planner_status.planned()).flatten(),
        stuck: admin.node.planner_status.stuck(),
        quarantined,
        set_aside: damaged_checkpoints(&admin.node.groups),
        level: catalog.map_or(0, |catalog| catalog.read(|c| c.level().0)),
        closed,
        unrepaired: admin.node.groups.unrepaired(),
    }
}

fn certificates(admin: &AdminState) -> BTreeMap<String, u64> {
    let expiries = [
        ("peer", admin.node.env.net.certificate_expiry()),
        ("api", admin.node.api_tls.given_expiry()),
    ];
    let known = expiries.map(|(name, expiry)| Some((name.to_owned(), expiry?.0)));
    known.into_iter().flatten().collect()
}

/// Groups with their open replica, or `None` if they are parked.
type Listed = BTreeMap<GroupId, Option<Arc<Group>>>;

/// The groups of a page, and the first group of the next one.
fn listed(groups: &Groups, page: ReplicaPage) -> (Listed, Option<u64>) {
    let count = page.limit.saturating_add(1);
    // The catalog, group 0, is never parked.
    let parked_ids = groups.parked_after(GroupId(page.from.saturating_sub(1)), count);
    let open = groups.list_from(GroupId(page.from), count).into_iter();
    let mut listed: Listed = parked_ids.into_iter().map(|(id, _)| (id, None)).collect();
    listed.extend(open.map(|group| (group.id(), Some(group))));
    let next = listed.keys().nth(page.limit).copied();
    if let Some(next) = next {
        listed.split_off(&next);
    }
    (listed, next.map(|id| id.0))
}

fn replicas(
    groups: &Groups,
    catalog: Option<&Arc<CatalogView>>,
    listed: Listed,
) -> Vec<ReplicaSummary> {
    let replicas = listed.into_iter().filter_map(|(id, open)| match open {
        Some(group) => Some(replica(groups.node_id().0, &group, catalog)),
        None => parked(groups, catalog?, id),
    });
    replicas.collect()
}

/// Describes a parked replica.
fn parked(groups: &Groups, catalog: &CatalogView, id: GroupId) -> Option<ReplicaSummary> {
    catalog.read(|c| {
        let replica = |record: &GroupRecord| {
            let last = groups.last_parked(id);
            let end = last.map_or(0, |last| last.index + 1);
            ReplicaSummary {
                group: record.group_id,
                kind: MachineKind::of_group(record).name().to_owned(),
                queue: record.resource.as_ref().map(ToString::to_string),
                placed: record.replicas.clone(),
                term: last.map_or(0, |last| last.term),
                applied: end,
                last: end,
                checkpointed: end,
                first: end,
                last_entry: last.map(|last| (last.index, last.term)),
                bytes: groups.parked_messages(id).unwrap_or_default().bytes,
                voters: vec![record.members.clone()],
                parked: true,
                ..ReplicaSummary::default()
            }
        };
        c.group(id).map(replica)
    })
}

fn members(catalog: &CatalogView) -> Vec<MemberStatus> {
    let member = |n: NodeRecord| MemberStatus {
        id: n.node_id,
        api: n.api_address,
        peer: n.peer_address,
        admin: n.admin_address,
        zone: n.zone,
        version: n.version,
    };
    catalog.nodes().into_iter().map(member).collect()
}

/// An open replica of this node.
fn replica(node_id: u64, group: &Group, catalog: Option<&Arc<CatalogView>>) -> ReplicaSummary {
    let leadership = group.leadership();
    let progress = group.progress();
    let record = catalog.and_then(|c| c.read(|c| c.group(group.id()).cloned()));
    let placed = match &record {
        Some(record) => record.replicas.clone(),
        None => group.members().0.iter().chain(&group.members().1).map(|n| n.0).collect(),
    };
    ReplicaSummary {
        group: group.id().0,
        kind: group.kind().name().to_owned(),
        queue: record.and_then(|r| r.resource).map(|key| key.to_string()),
        placed,
        term: leadership.term,
        leader: leadership.leader.map(|n: NodeId| n.0),
        leads: leadership.leads,
        applied: progress.applied,
        last: progress.last,
        checkpointed: progress.checkpointed,
        first: progress.first,
        bytes: group.replica().read(Machine::message_bytes),
        verified: verified(node_id, group),
        level: group.replica().read(Machine::level).0,
        last_entry: group.last_entry(),
        applied_ms: group.replica().read(Machine::now).0,
        leads_with_lease: group.leads_with_lease(),
        parked: false,
        voters: group
            .voter_sets()
            .iter()
            .map(|set| set.iter().map(|node| node.0).collect())
            .collect(),
    }
}

/// The groups that have data on this node's disk, or `None` on an error or a timeout.
async fn on_disk(groups: &Groups) -> Option<BTreeSet<GroupId>> {
    tokio::time::timeout(DISK_TIMEOUT, groups.on_disk()).await.ok()?.ok()
}

/// The groups in a range that are on the disk, or were placed here when they were created.
fn expected(
    admin: &AdminState,
    catalog: Option<&Arc<CatalogView>>,
    on_disk: &BTreeSet<GroupId>,
    range: Range<u64>,
) -> BTreeSet<u64> {
    let (node_id, wal) = (admin.node.this_node.node_id, admin.node.groups.wal());
    let first = GroupId(range.start);
    let on_disk = on_disk.range(first..).take_while(|id| id.0 < range.end);
    // A replica that is waiting for a snapshot has an empty log.
    let with_log = on_disk.filter(|id| !wal.has_empty_log(**id));
    let mut groups: BTreeSet<u64> = with_log.map(|id| id.0).collect();
    if let Some(catalog) = catalog {
        catalog.read(|c| {
            let records = c.groups_from(first).take_while(|group| group.group_id < range.end);
            let here = records.filter(|group| {
                group.is_initial_member(node_id) && group.members.contains(&node_id)
            });
            groups.extend(here.map(|group| group.group_id));
        });
    }
    groups.remove(&GroupId::CATALOG.0);
    groups
}

fn quarantined(groups: &Groups, catalog: Option<&Arc<CatalogView>>) -> Vec<QuarantinedReplica> {
    let replica = |quarantine: Quarantine| QuarantinedReplica {
        group: quarantine.group.0,
        queue: catalog
            .and_then(|c| c.read(|c| c.group(quarantine.group).and_then(|g| g.resource.clone())))
            .map(|q| format!("{}/{}/{}", q.account, q.region, q.name)),
        cause: quarantine.broken.cause.name().to_owned(),
        index: quarantine.broken.index,
        reason: quarantine.broken.reason,
        since_ms: quarantine.since.0,
        version: quarantine.version,
        log_file: groups.evicted_log_path(quarantine.group).map(|file| file.display().to_string()),
        damage: groups.damage_of(quarantine.group).as_ref().map(damage),
    };
    groups.quarantined().into_iter().map(replica).collect()
}

fn damage(damage: &ReplicaDamage) -> pb::Damage {
    pb::Damage {
        last_index: damage.last.0,
        last_term: damage.last.1,
        losses: damage.losses.iter().map(ToString::to_string).collect(),
        lacks_checkpoint: damage
            .losses
            .iter()
            .any(|loss| matches!(loss, ReplicaLoss::Checkpoint(_))),
        silent: damage.silent.iter().map(|node| node.0).collect(),
    }
}

fn verified(node: u64, group: &Group) -> pb::Verified {
    let seen = group.verification();
    pb::Verified {
        node,
        pass: seen.pass,
        slices: seen.slices,
        equal: seen.equal,
        unequal: seen.unequal,
        divergence: seen.divergence.unwrap_or_default(),
    }
}

fn damaged_checkpoints(groups: &Groups) -> Vec<pb::PutAside> {
    let damaged_checkpoints =
        groups.damaged_checkpoints().into_iter().map(|checkpoint| pb::PutAside {
            group: checkpoint.group.0,
            file: checkpoint.path.display().to_string(),
            reason: checkpoint.reason,
        });
    damaged_checkpoints.collect()
}
