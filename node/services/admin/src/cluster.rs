//! `GetCluster`: a summary of what `millrace status` shows, with a command for each problem.

use std::time::Duration;

use api_admin::Severity::{Critical, Warning};
use api_admin::{Certificate, Cluster, ClusterNode, Empty, Move, Severity, Verdict, invalid};
use api_wire::error::{self, ApiError};
use node_cluster::admin::{pb, status};
use node_core::service::Backend;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use crate::Context;

/// A status lists every replica. So larger clusters keep it longer, and its cost per second stays.
const CACHE_TTL: Duration = Duration::from_secs(1);
const CACHE_TTL_PER_GROUP: Duration = Duration::from_millis(5);
/// Bounds the memory of one status.
const GROUPS_MAX: usize = 50_000;
/// The most problems, and the most moves, in an output.
const LISTED_MAX: usize = 100;
const CERTIFICATE_WARNING_MS: u64 = 14 * 86_400_000;
const CLOCK_OFFSET_MS_MAX: u64 = 1_000;

/// The last output. Its lock lets one call at a time ask the nodes.
pub(crate) type ClusterCache = tokio::sync::Mutex<Option<CachedOutput>>;

pub(crate) struct CachedOutput {
    cluster: Cluster,
    until: Instant,
    /// Whether each node was connected. A failure or a return outdates the output at once.
    connected: Vec<bool>,
}

pub(crate) async fn get_cluster(context: &Context<'_>, _: Empty) -> Result<Cluster, ApiError> {
    let (backend, catalog) = (context.backend, &context.backend.catalog);
    let cache = tokio::time::timeout(backend.limits.timeout, context.service.cluster.lock()).await;
    let mut cache = cache.map_err(|_| error::service_unavailable())?;
    let nodes = catalog.nodes().into_iter();
    let connected = nodes.map(|node| catalog.peers().is_connected(NodeId(node.node_id)));
    let connected: Vec<bool> = connected.collect();
    if let Some(cached) = &*cache
        && Instant::now() < cached.until
        && cached.connected == connected
    {
        return Ok(cached.cluster.clone());
    }
    let cluster = summarize(&gather(backend).await?, backend.env.clock.now().0);
    *cache = Some(CachedOutput {
        cluster: cluster.clone(),
        until: Instant::now() + CACHE_TTL + CACHE_TTL_PER_GROUP * cluster.groups as u32,
        connected,
    });
    Ok(cluster)
}

async fn gather(backend: &Backend) -> Result<pb::ClusterStatus, ApiError> {
    let catalog = &*backend.catalog;
    if catalog.read(|catalog| catalog.groups().nth(GROUPS_MAX).is_some()) {
        let message = format!("The cluster has over {GROUPS_MAX} groups. Run `millrace status`.");
        return Err(invalid(message));
    }
    status::of_cluster(&backend.router, Some(catalog)).await.ok_or_else(error::service_unavailable)
}

fn summarize(status: &pb::ClusterStatus, now_ms: u64) -> Cluster {
    let mut problems = Problems(Vec::new());
    for node in &status.nodes {
        problems.of_state(node);
        problems.of_machine(node, now_ms);
    }
    problems.of_groups(status);
    let Problems(mut problems) = problems;
    problems.sort_by_key(|problem| std::cmp::Reverse(problem.severity));
    problems.truncate(LISTED_MAX);
    let moving = status.groups.iter().filter(|group| !group.moving.is_empty());
    let moves = moving.take(LISTED_MAX).map(|group| Move {
        group: name(group),
        description: format!("from nodes {:?} to {:?}", group.moving, group.replicas),
    });
    Cluster {
        level: status.level.into(),
        groups: status.groups.len() as u64,
        parked_groups: status.groups.iter().filter(|group| group.parked).count() as u64,
        nodes: status.nodes.iter().map(describe).collect(),
        problems,
        moves: moves.collect(),
    }
}

fn describe(node: &pb::Node) -> ClusterNode {
    let state = match (node.alive, node.ready, node.draining) {
        (false, ..) => "unreachable",
        (_, false, _) => "not ready",
        (.., true) => "draining",
        _ => "ready",
    };
    let certificates = node
        .certificates
        .iter()
        .map(|(name, expiry)| Certificate { name: name.clone(), expiry_time: *expiry });
    let disk = node.disk_total_bytes.zip(node.disk_free_bytes);
    ClusterNode {
        id: node.id,
        address: node.api.clone(),
        zone: Some(node.zone.clone()).filter(|zone| !zone.is_empty()),
        state: state.to_owned(),
        version: Some(node.version.clone()),
        replicas: node.alive.then_some(node.replicas),
        leaders: node.alive.then_some(node.leads),
        disk_used_bytes: disk.map(|(total, free)| total.saturating_sub(free)),
        disk_total_bytes: node.disk_total_bytes,
        certificates: certificates.collect(),
    }
}

fn name(group: &pb::Group) -> String {
    format!("{} ({})", GroupId(group.id), group.queue.as_ref().unwrap_or(&group.kind))
}

struct Problems(Vec<Verdict>);

impl Problems {
    fn of_state(&mut self, node: &pb::Node) {
        let (id, events) = (node.id, &format!("events --node {}", node.id));
        if !node.alive {
            let summary = format!("Node {id} is unreachable.");
            let advice = format!(
                "Restart it. If its disk is lost, add a node and run \
                 `millrace cluster remove {id} --lost`."
            );
            self.add(Warning, "NodeUnreachable", summary, &advice, "events --kind node");
        } else if !node.ready {
            let summary = format!("Node {id} is not ready for clients.");
            self.add(Warning, "NodeNotReady", summary, "Its log says what it waits for.", events);
        }
        if node.stuck {
            let summary = format!("Node {id} cannot be drained: there are too few other nodes.");
            let undo = format!("cluster drain {id} --undo");
            self.add(Warning, "DrainStuck", summary, "Add a node, or cancel the drain.", &undo);
        }
        for seed in &node.foreign_seeds {
            let summary = format!("The seed {seed} of node {id} belongs to another cluster.");
            self.add(Warning, "ForeignSeed", summary, "Correct the node's seeds.", "status");
        }
    }

    fn of_machine(&mut self, node: &pb::Node, now_ms: u64) {
        let id = node.id;
        for (what, is_full) in [("disk", node.disk_full), ("memory", node.memory_full)] {
            if is_full {
                let summary = format!("The {what} of node {id} is full.");
                let advice = "Consume or purge the largest backlogs, or add a node.";
                self.add(Critical, "NodeFull", summary, advice, "cluster add");
            }
        }
        if !node.set_aside.is_empty() {
            let summary = format!("Node {id} has a damaged checkpoint.");
            self.add(Warning, "DamagedCheckpoint", summary, "Check its disk.", "status");
        }
        let offset_ms = node.clock_offset_ms.unwrap_or(0).unsigned_abs();
        if offset_ms > CLOCK_OFFSET_MS_MAX {
            let summary = format!("The clock of node {id} is off by {} s.", offset_ms / 1000);
            self.add(Warning, "ClockSkew", summary, "Synchronize its clock.", "status");
        }
        for (name, expiry) in &node.certificates {
            let (severity, when) = match expiry.saturating_sub(now_ms) {
                0 => (Critical, "has expired"),
                1..CERTIFICATE_WARNING_MS => (Warning, "expires within 14 days"),
                _ => continue,
            };
            let summary = format!("The {name} certificate of node {id} {when}.");
            let kind = if name == "api" { "api" } else { "node" };
            let command = format!("certs {kind} --help");
            self.add(severity, "CertificateExpiry", summary, "Renew it.", &command);
        }
    }

    fn of_groups(&mut self, status: &pb::ClusterStatus) {
        let mut unserved = status.groups.iter().filter(|group| !group.unserved.is_empty());
        if let Some(first) = unserved.next() {
            let (count, all) = (1 + unserved.count(), status.groups.len());
            let summary = format!("{count} of {all} groups cannot serve requests.");
            let advice = format!("The first is {}: {}.", name(first), first.unserved);
            self.add(Critical, "NoLeader", summary, &advice, "status");
        }
        if let count @ 1.. = status::at_risk(status).len() {
            let summary = format!("{}.", status::count_at_risk(count));
            let advice = "Stop no other node until the missing replicas are back.";
            self.add(Warning, "AtRisk", summary, advice, "status --wait");
        }
        // `NodeFull` covers throttling.
        for it in status::problems(status).into_iter().filter(|it| it.code != "Throttled") {
            self.add(Critical, it.code, it.summary, it.advice, "status");
        }
        for replica in &status.quarantined {
            let (group, node) = (GroupId(replica.group), replica.node);
            let summary = format!("The replica of {group} on node {node} is quarantined.");
            let advice = format!("Fix the cause, then retry it: {}", replica.reason);
            let retry = format!("cluster retry {group} --node {node}");
            self.add(Critical, "Quarantined", summary, &advice, &retry);
        }
        for group in &status.groups {
            if let Some(reason) = &group.stuck {
                let summary = format!("The move of {} is stuck: {reason}.", name(group));
                self.add(Warning, "MoveStuck", summary, "Check its nodes.", "events --kind move");
            }
        }
    }

    fn add(&mut self, severity: Severity, code: &str, summary: String, advice: &str, run: &str) {
        self.0.push(Verdict {
            code: code.to_owned(),
            severity,
            summary,
            advice: Some(advice.to_owned()),
            command: Some(format!("millrace {run}")),
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn problems_have_commands_and_the_worst_come_first() {
        let node = |id, expiry| pb::Node {
            id,
            alive: true,
            ready: true,
            stuck: id == 1,
            disk_full: id == 2,
            certificates: [("peer".to_owned(), expiry)].into(),
            ..pb::Node::default()
        };
        let status = pb::ClusterStatus {
            nodes: vec![node(1, u64::MAX), node(2, 11), node(3, 9)],
            quarantined: vec![pb::QuarantinedReplica {
                group: 7,
                node: 3,
                ..pb::QuarantinedReplica::default()
            }],
            ..pb::ClusterStatus::default()
        };
        let problems = summarize(&status, 10).problems.into_iter();
        let lines = problems.map(|one| format!("{}: {}", one.code, one.command.unwrap()));
        let expected = [
            "NodeFull: millrace cluster add",
            "CertificateExpiry: millrace certs node --help",
            "Quarantined: millrace cluster retry g7 --node 3",
            "DrainStuck: millrace cluster drain 1 --undo",
            "CertificateExpiry: millrace certs node --help",
        ];
        assert_eq!(Vec::from_iter(lines), expected);
    }
}
