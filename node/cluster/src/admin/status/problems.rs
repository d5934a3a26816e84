//! Finds the problems of a cluster whose groups all have leaders: throttled writes, unrepaired
//! payloads, and a tier that fails or has lost objects.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use api_wire::timestamp::utc;
use raft::types::GroupId;

use crate::admin::pb;

/// How many objects or groups the advice names. `--output json` has all of them.
const NAMED_MAX: usize = 10;

/// A problem that makes `millrace status` fail.
pub struct StatusProblem {
    /// Its code in `GetCluster`.
    pub code: &'static str,
    /// One sentence.
    pub summary: String,
    /// What the operator should do.
    pub advice: &'static str,
}

/// The cluster's troubles, the most serious first.
pub fn problems(status: &pb::ClusterStatus) -> Vec<StatusProblem> {
    let mut found = Vec::new();
    let mut add = |code, summary, advice| found.push(StatusProblem { code, summary, advice });
    let unrepaired = BTreeSet::from_iter(status.nodes.iter().flat_map(|it| it.unrepaired.keys()));
    if !unrepaired.is_empty() {
        let named = Vec::from_iter(unrepaired.iter().take(NAMED_MAX).map(|id| format!("g{id}")));
        let (count, named) = (unrepaired.len(), named.join(", "));
        add(
            "PayloadsUnrepaired",
            format!("Groups with damaged payloads that cannot be repaired: {count} ({named})."),
            "Start any stopped node. If no copy is left, run `millrace cluster accept-loss all`.",
        );
    }
    let tiers = status.nodes.iter().filter_map(|node| Some((node.id, node.tier.as_ref()?)));
    let tiers = Vec::from_iter(tiers);
    if BTreeSet::from_iter(tiers.iter().map(|(_, tier)| &tier.location)).len() > 1 {
        let each = Vec::from_iter(tiers.iter().map(|(id, it)| format!("{id}: {:?}", it.location)));
        let summary = format!("The nodes have different tier locations ({}).", each.join(", "));
        add("TierDiffers", summary, "Nothing is uploaded until all have the same --tier-url.");
    }
    if let count @ 1.. = damaged_objects(status).len() {
        let summary = format!("Tiered storage has missing or damaged objects: {count}.");
        add(
            "TierDamaged",
            summary,
            "Run `millrace repair-tier` with the location of your backups.",
        );
    }
    for (id, tier) in tiers.iter().filter(|(_, tier)| !tier.error.is_empty()) {
        let summary = format!("Tiered storage fails on node {id}: {}.", tier.error);
        add("TierFails", summary, "Check the object store, the credentials and --tier-url.");
    }
    for node in status.nodes.iter().filter(|node| node.throttles) {
        let summary = format!("Node {} throttles writes for lack of disk or memory.", node.id);
        add("Throttled", summary, "Consume or purge the largest backlogs, or add a node.");
    }
    found
}

/// The objects that any node reports, each once.
pub fn damaged_objects(status: &pb::ClusterStatus) -> Vec<&pb::DamagedObject> {
    let all = status.nodes.iter().flat_map(|node| &node.tier).flat_map(|tier| &tier.damaged);
    BTreeMap::from_iter(all.map(|it| ((it.group, &it.name), it))).into_values().collect()
}

/// Names an object, its resource and its records.
pub fn describe_damage(status: &pb::ClusterStatus, damage: &pb::DamagedObject) -> String {
    let group = status.groups.iter().find(|group| group.id == damage.group);
    let resource = group.and_then(|group| group.queue.as_deref()).unwrap_or("a deleted resource");
    let (first, count) = (damage.first, damage.end.saturating_sub(damage.first));
    let contents = match group.map(|group| group.kind.as_str()) {
        Some("video") => "video".to_owned(),
        Some("topic") => format!("{count} messages from sequence {first}"),
        _ => format!("{count} records from index {first}"),
    };
    let [oldest, newest] = [damage.oldest_ms, damage.newest_ms].map(|ms| utc(ms).format("%FT%TZ"));
    let (id, state) = (damage.group, if damage.is_missing { "missing" } else { "damaged" });
    let times =
        if damage.newest_ms == 0 { String::new() } else { format!(", {oldest} to {newest}") };
    format!(
        "{id:020}/{} is {state}: {contents} of {resource} ({}){times}",
        damage.name,
        GroupId(id)
    )
}

/// The troubles and the damaged objects as text. Empty if there are none.
pub(super) fn advice(status: &pb::ClusterStatus) -> String {
    let mut text = String::new();
    for problem in problems(status) {
        let _ = writeln!(text, "\n{} {}", problem.summary, problem.advice);
        if problem.code == "TierDamaged" {
            for damage in damaged_objects(status).into_iter().take(NAMED_MAX) {
                let _ = writeln!(text, "  {}", describe_damage(status, damage));
            }
        }
    }
    text
}
