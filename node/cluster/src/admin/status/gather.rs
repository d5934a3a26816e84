//! Queries the nodes of a cluster and merges their statuses.

use std::collections::BTreeMap;
use std::time::Duration;

use futures::future::join_all;
use node_core::routing::catalog::CatalogView;
use node_core::routing::router::{NodeQuestion, Router};
use raft::feature_level::NodeVersion;
use raft::types::NodeId;

use super::unserved::unserved;
use super::{MemberStatus, NodeStatus, ReplicaPage, ReplicaSummary, of_node};
use crate::admin::placed::complete;
use crate::admin::{AdminState, pb};

/// Replicas per page. Listing them blocks one of the node's threads.
const PAGE_REPLICAS: usize = 2_000;
/// The error when [`of_cluster`] has no status.
pub(crate) const TIMED_OUT: &str = "request timed out";

/// Asks all members, including this node. `None` if this node itself does not answer in time.
pub async fn of_cluster(
    router: &Router,
    catalog: Option<&CatalogView>,
) -> Option<pb::ClusterStatus> {
    let replies = join_all(router.members().into_iter().map(|node| of_member(router, node))).await;
    let answers = BTreeMap::from_iter(replies.into_iter().flatten().map(|it| (it.node, it)));
    let own = answers.get(&router.node_id().0)?;
    let (cluster, members) = (own.cluster.clone(), own.members.clone());
    let groups = group_lines(&answers);
    let level = answers.values().map(|answer| answer.level).max().unwrap_or(0);
    let below = groups.iter().filter(|group| group.leader.is_some() && group.level < level);
    let mut status = pb::ClusterStatus {
        cluster,
        level,
        groups_below: below.count() as u64,
        nodes: node_lines(members, &answers),
        groups,
        quarantined: quarantined_lines(&answers),
        planned: answers.values().filter_map(|answer| answer.planned).max(),
        restore: String::new(),
    };
    super::at_risk::mark(&mut status);
    if let Some(catalog) = catalog {
        complete(&mut status, catalog);
    }
    Some(status)
}

fn node_lines(members: Vec<MemberStatus>, answers: &BTreeMap<u64, NodeStatus>) -> Vec<pb::Node> {
    let line = |member: MemberStatus| {
        let answer = answers.get(&member.id);
        let Ok(version) = member.version.parse::<NodeVersion>();
        pb::Node {
            alive: answer.is_some(),
            ready: answer.is_some_and(|a| a.ready),
            replicas: answer.map_or(0, |a| a.replicas.len() as u64),
            leads: answer.map_or(0, |a| a.replicas.iter().filter(|r| r.leads).count() as u64),
            bytes: answer.map_or(0, |a| a.replicas.iter().map(|r| r.bytes).sum()),
            set_aside: answer.map_or_else(Vec::new, |a| a.set_aside.clone()),
            foreign_seeds: answer.map_or_else(Vec::new, |a| a.foreign_seeds.clone()),
            id: member.id,
            api: member.api,
            peer: member.peer,
            admin: member.admin,
            zone: member.zone,
            clock_offset_ms: answer.and_then(|a| a.clock_offset_ms),
            clock_agreed: answer.is_some_and(|a| a.clock_agreed),
            disk_full: answer.is_some_and(|a| a.disk_full),
            memory_full: answer.is_some_and(|a| a.memory_full),
            throttles: answer.is_some_and(|a| a.throttles),
            tier: answer.and_then(|a| a.tier.clone()),
            disk_total_bytes: answer.and_then(|a| a.disk_total_bytes),
            disk_free_bytes: answer.and_then(|a| a.disk_free_bytes),
            certificates: answer.map(|a| a.certificates.clone()).unwrap_or_default(),
            version: version.release,
            level: version.level.0,
            held: version.held,
            closed: answer
                .and_then(|a| a.closed.clone())
                .map(|groups| pb::ClosedReplicas { groups }),
            unrepaired: answer.map(|a| a.unrepaired.clone()).unwrap_or_default(),
            ..Default::default()
        }
    };
    members.into_iter().map(line).collect()
}

fn quarantined_lines(answers: &BTreeMap<u64, NodeStatus>) -> Vec<pb::QuarantinedReplica> {
    let lines = answers.iter().flat_map(|(node, answer)| {
        answer.quarantined.iter().map(|replica| pb::QuarantinedReplica {
            node: *node,
            group: replica.group,
            queue: replica.queue.clone(),
            cause: replica.cause.clone(),
            index: replica.index,
            reason: replica.reason.clone(),
            since_ms: replica.since_ms,
            version: replica.version.clone(),
            log_file: replica.log_file.clone(),
            damage: replica.damage.clone(),
        })
    });
    lines.collect()
}

fn group_lines(answers: &BTreeMap<u64, NodeStatus>) -> Vec<pb::Group> {
    let mut groups: BTreeMap<u64, pb::Group> = BTreeMap::new();
    let mut ends: BTreeMap<u64, u64> = BTreeMap::new();
    for (node, answer) in answers {
        for replica in &answer.replicas {
            let line = groups.entry(replica.group).or_insert_with(|| pb::Group {
                id: replica.group,
                kind: replica.kind.clone(),
                queue: replica.queue.clone(),
                replicas: replica.placed.clone(),
                parked: true,
                ..Default::default()
            });
            line.parked &= replica.parked;
            line.replica_states.push(replica_state(*node, replica));
            // If two nodes claim to lead, the later term wins. A leader without a lease does not
            // count.
            let leads = replica.leads && replica.leads_with_lease;
            if leads && (replica.term >= line.term || line.leader.is_none()) {
                line.leader = Some(*node);
                line.level = replica.level;
            }
            line.term = line.term.max(replica.term);
            line.bytes = line.bytes.max(replica.bytes);
            line.verified.push(replica.verified.clone());
            line.lag.insert(*node, replica.applied);
            let end = ends.entry(replica.group).or_default();
            *end = (*end).max(replica.last);
        }
    }
    let mut stuck: BTreeMap<&u64, &String> = answers.values().flat_map(|a| &a.stuck).collect();
    for line in groups.values_mut() {
        line.stuck = stuck.remove(&line.id).cloned();
        line.unserved = unserved(line);
        let end = ends.get(&line.id).copied().unwrap_or_default();
        for lag in line.lag.values_mut() {
            *lag = end.saturating_sub(*lag);
        }
    }
    groups.into_values().collect()
}

fn replica_state(node: u64, replica: &ReplicaSummary) -> pb::ReplicaState {
    pb::ReplicaState {
        node,
        last_index: replica.last_entry.map(|(index, _)| index),
        last_term: replica.last_entry.map(|(_, term)| term),
        applied: replica.applied,
        applied_ms: replica.applied_ms,
        leads: replica.leads_with_lease,
        voters: replica.voters.iter().map(|set| pb::VoterSet { nodes: set.clone() }).collect(),
    }
}

/// Fetches one node's status with all its replicas.
async fn of_member(router: &Router, node: NodeId) -> Option<NodeStatus> {
    let first = ReplicaPage::first(PAGE_REPLICAS);
    let mut status = router.ask(node, &first).await?;
    while let Some(from) = status.next {
        let page = router.ask(node, &ReplicaPage { from, ..first }).await?;
        status.replicas.extend(page.replicas);
        status.quarantined.extend(page.quarantined);
        status.closed = status.closed.zip(page.closed).map(|(one, other)| [one, other].concat());
        status.next = page.next.filter(|next| *next > from);
    }
    Some(status)
}

impl NodeQuestion for ReplicaPage {
    const NAME: &'static str = "status";
    const TIMEOUT: Duration = Duration::from_secs(2);
    type Answerer = AdminState;
    type Answer = NodeStatus;

    async fn answer(self, admin: &AdminState) -> Option<NodeStatus> {
        Some(of_node(admin, admin.catalog.get(), self).await)
    }
}
