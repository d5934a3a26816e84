//! Text for the operator: what a recovery costs, and why a group is not recovered.

use std::fmt::Write as _;

use node_cluster::admin::pb;

use super::judge::{RecoveryVerdict, log_of, members, quarantined};
use super::plan::RecoveryPlan;

/// Describes what remains of each group, the chosen survivor, and what is lost.
pub(super) fn cost(plan: &RecoveryPlan, status: &pb::ClusterStatus, now_ms: u64) -> String {
    let mut text = String::new();
    for request in &plan.requests {
        let group = status.groups.iter().find(|group| group.id == request.group);
        text += &group.map_or_else(String::new, |group| of_group(group, status, request, now_ms));
    }
    if !plan.left_out.is_empty() {
        let _ = write!(text, "\nNot recovered:\n  {}\n", plan.left_out.join("\n  "));
    }
    text + "\n\
            Data that only the lost replicas had is permanently lost, even if it was \
            acknowledged. Retried calls may take effect twice.\n\
            If their nodes return, they must reach this cluster before clients reach them."
}

/// Why a group cannot be recovered, and what to do.
pub(super) fn rejection_reason(group: &pb::Group, verdict: &RecoveryVerdict) -> String {
    let id = group.id;
    match verdict {
        RecoveryVerdict::NotOpen(nodes) => {
            let each = nodes.iter().map(|node| {
                format!(
                    "node {node} is reachable, but its replica of group {id} is not open yet; \
                     wait until `millrace cluster status` shows it"
                )
            });
            each.collect::<Vec<_>>().join("\n")
        }
        RecoveryVerdict::Quarantined(nodes) => format!(
            "replicas of group {id} are quarantined on nodes {nodes:?}, not lost; reopen them \
             with `millrace cluster retry {id}`"
        ),
        RecoveryVerdict::Damaged(nodes) => format!(
            "replicas of group {id} are damaged on nodes {nodes:?}, not lost; see what \
             `millrace cluster accept-loss {id} --dry-run` would lose"
        ),
        RecoveryVerdict::NoReplicaLeft => format!(
            "no replica of group {id} is reachable, so there is nothing to recover from; restart \
             it empty with --empty, or delete the {}",
            holder(group)
        ),
        RecoveryVerdict::HasMajority => format!("group {id} has a majority"),
        RecoveryVerdict::Lost => format!(
            "group {id} has no majority; see `millrace cluster unsafe-recover {id} --dry-run`"
        ),
    }
}

/// Describes what remains of a group, and the chosen survivor.
fn of_group(
    group: &pb::Group,
    status: &pb::ClusterStatus,
    request: &pb::UnsafeRecoverRequest,
    now_ms: u64,
) -> String {
    let quarantined = quarantined(group, status);
    let mut text = format!("group {} of the {}, epoch {}\n", group.id, holder(group), group.epoch);
    let states = &group.replica_states;
    for node in members(group) {
        let is_alive = status.nodes.iter().any(|line| line.id == node && line.alive);
        let has = match states.iter().find(|replica| replica.node == node) {
            Some(replica) => {
                let (term, index) = log_of(replica);
                let applied = replica.applied;
                let when = seconds_since(replica, now_ms)
                    .map_or_else(|| "parked".to_owned(), |ago| format!("the last one {ago} s ago"));
                format!(
                    "log up to entry {index} of term {term}, {applied} entries applied, {when}"
                )
            }
            None if quarantined.contains(&node) => {
                "quarantined; its data will be deleted unless `millrace cluster retry` reopens it first"
                    .to_owned()
            }
            None if is_alive => "has no replica".to_owned(),
            None => "lost".to_owned(),
        };
        let _ = writeln!(text, "  node {node}: {has}");
    }
    let survivor = request.survivor;
    if request.empty {
        let _ = writeln!(text, "  -> it restarts empty on node {survivor}.");
        return text;
    }
    let replica = states.iter().find(|replica| replica.node == survivor);
    let since = replica.and_then(|replica| seconds_since(replica, now_ms)).map_or_else(
        || "since it was parked there".to_owned(),
        |ago| format!("in the last {ago} s"),
    );
    let _ = writeln!(
        text,
        "  -> node {survivor} survives. Writes and deletes that were acknowledged {since} may be lost."
    );
    text
}

/// How long ago a replica applied its last batch. A parked one does not know.
fn seconds_since(replica: &pb::ReplicaState, now_ms: u64) -> Option<u64> {
    let is_known = replica.applied_ms > 0;
    is_known.then(|| now_ms.saturating_sub(replica.applied_ms) / 1_000)
}

/// The resource that a group belongs to, as its owner names it.
pub(super) fn holder(group: &pb::Group) -> String {
    let noun = match &*group.kind {
        "shard" => "stream",
        "items" => "table",
        kind => kind,
    };
    format!("{noun} {}", group.queue.as_deref().unwrap_or("-"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::recover::samples::{group, quarantine, replica, with};

    #[test]
    fn each_replica_is_named_as_what_it_is() {
        let states = vec![replica(1, 3, 50), replica(3, 4, 41)];
        let group = group(7, "0/r/q", &[1, 2, 3, 4, 5, 6, 7], states);
        let mut status = with(&[1, 2, 3, 5], vec![group]);
        quarantine(&mut status, 5, 7);
        let request = pb::UnsafeRecoverRequest { group: 7, survivor: 3, ..Default::default() };
        let plan =
            RecoveryPlan { requests: vec![request], left_out: vec!["group 9 is gone".to_owned()] };
        let text = cost(&plan, &status, 72_000);
        for part in [
            "node 1: log up to entry 50 of term 3",
            "node 2: has no replica",
            "node 4: lost",
            "node 5: quarantined; its data will be deleted",
            "node 3 survives. Writes and deletes that were acknowledged in the last 12 s",
            "Not recovered:\n  group 9 is gone",
        ] {
            assert!(text.contains(part), "{part}: {text}");
        }
    }

    #[test]
    fn a_parked_replica_does_not_say_how_old_it_is() {
        let mut parked = replica(1, 3, 50);
        parked.applied_ms = 0;
        let status = with(&[1], vec![group(7, "0/r/q", &[1, 2, 3], vec![parked])]);
        let request = pb::UnsafeRecoverRequest { group: 7, survivor: 1, ..Default::default() };
        let plan = RecoveryPlan { requests: vec![request], left_out: Vec::new() };
        let text = cost(&plan, &status, 72_000);
        assert!(text.contains("50 entries applied, parked\n"), "{text}");
        assert!(text.contains("acknowledged since it was parked there"), "{text}");
    }
}
