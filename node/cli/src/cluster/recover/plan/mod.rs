//! Selects the groups to recover and their survivors, and rechecks them once the operator has
//! confirmed.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use anyhow::{Context, bail, ensure};
use node_cluster::admin::{names, pb};
use raft::group::epoch;
use raft::types::GroupId;

use super::judge::{RecoveryVerdict, judge, log_of, members};
use super::{ALL, RecoverFlags, describe};

/// The recoveries to request from the cluster.
#[derive(Debug)]
pub(super) struct RecoveryPlan {
    pub(super) requests: Vec<pb::UnsafeRecoverRequest>,
    /// The selected groups that are not recovered, with the reasons.
    pub(super) left_out: Vec<String>,
}

/// Plans the recovery of all selected groups.
///
/// # Errors
/// If none of them can be recovered.
pub(super) fn plan(
    flags: &RecoverFlags,
    status: &pb::ClusterStatus,
) -> anyhow::Result<RecoveryPlan> {
    let is_all = flags.what == ALL;
    let (mut requests, mut left_out) = (Vec::new(), Vec::new());
    for group in select_groups(&flags.what, &status.groups)? {
        match judge(group, status) {
            RecoveryVerdict::HasMajority => {}
            verdict if flags.can_recover(&verdict) => match request(group, flags, status) {
                Ok(request) => requests.push(request),
                Err(error) if is_all => left_out.push(format!("{error:#}; skipping the group")),
                Err(error) => return Err(error),
            },
            verdict => left_out.push(describe::rejection_reason(group, &verdict)),
        }
    }
    if requests.is_empty() {
        ensure!(left_out.is_empty(), "{}", left_out.join("\n"));
        ensure!(!is_all, "every group has a majority");
        bail!(
            "{} has a majority of its replicas; recovery is unnecessary and would lose messages",
            flags.what
        );
    }
    Ok(RecoveryPlan { requests, left_out })
}

/// Checks that a later status leads to the same decision.
///
/// # Errors
/// If it does not, with the reason.
pub(super) fn confirm(
    flags: &RecoverFlags,
    decided: &pb::UnsafeRecoverRequest,
    status: &pb::ClusterStatus,
) -> anyhow::Result<()> {
    let group = status.groups.iter().find(|group| group.id == decided.group);
    let group = group.context("it was deleted in the meantime")?;
    match judge(group, status) {
        verdict if flags.can_recover(&verdict) => {}
        RecoveryVerdict::HasMajority => bail!("it has a majority again"),
        verdict => bail!("{}", describe::rejection_reason(group, &verdict)),
    }
    let now = request(group, flags, status)?;
    ensure!(
        (now.version, now.epoch) == (decided.version, decided.epoch),
        "it was moved or recovered in the meantime; try again"
    );
    ensure!(
        (now.survivor, now.empty) == (decided.survivor, decided.empty),
        "another replica has become reachable on node {}; try again",
        now.survivor
    );
    Ok(())
}

impl RecoverFlags {
    fn can_recover(&self, verdict: &RecoveryVerdict) -> bool {
        *verdict == RecoveryVerdict::Lost
            || self.empty && *verdict == RecoveryVerdict::NoReplicaLeft
    }
}

/// The groups that `selector` selects.
pub(super) fn select_groups<'a>(
    selector: &str,
    groups: &'a [pb::Group],
) -> anyhow::Result<Vec<&'a pb::Group>> {
    // The catalog is recovered separately, on a stopped node.
    let placed = groups.iter().filter(|group| group.id != GroupId::CATALOG.0);
    if selector == ALL {
        return Ok(placed.collect());
    }
    let is_selected = |group: &&pb::Group| match names::number(selector) {
        Some(number) => group.id == number,
        None => has_name(group.queue.as_deref().unwrap_or_default(), selector),
    };
    let select_groups: Vec<&pb::Group> = placed.filter(is_selected).collect();
    ensure!(
        !select_groups.is_empty(),
        "there is no group, queue, topic, stream or table named {selector}"
    );
    let names: BTreeSet<_> = select_groups.iter().map(|group| &group.queue).collect();
    ensure!(
        names.len() == 1,
        "{selector} exists in several accounts or regions; specify ACCOUNT/REGION/NAME"
    );
    Ok(select_groups)
}

/// Whether `selector` is the short or the full name.
fn has_name(full: &str, selector: &str) -> bool {
    full == selector || full.rsplit('/').next() == Some(selector)
}

fn request(
    group: &pb::Group,
    flags: &RecoverFlags,
    status: &pb::ClusterStatus,
) -> anyhow::Result<pb::UnsafeRecoverRequest> {
    let terms = group.replica_states.iter().filter_map(|replica| replica.last_term);
    // The catalog may have forgotten an epoch that replicas are in.
    let latest = terms.map(epoch::of_term).fold(group.epoch, u64::max);
    let empty = judge(group, status) == RecoveryVerdict::NoReplicaLeft;
    let survivor = if empty {
        bootstrap_member(group, flags.survivor, status)?
    } else {
        survivor(group, flags.survivor)?.node
    };
    Ok(pb::UnsafeRecoverRequest {
        group: group.id,
        version: group.version,
        survivor,
        epoch: latest + 1,
        empty,
    })
}

/// The member that bootstraps an empty group: the requested one, or the first that is alive.
fn bootstrap_member(
    group: &pb::Group,
    requested: Option<u64>,
    status: &pb::ClusterStatus,
) -> anyhow::Result<u64> {
    let is_alive = |id: &u64| status.nodes.iter().any(|node| node.id == *id && node.alive);
    let mut members = group.replicas.iter().chain(&group.moving).copied();
    let bootstrap_member =
        members.find(|id| is_alive(id) && requested.is_none_or(|requested| requested == *id));
    bootstrap_member.with_context(|| format!("no live node can host group {}", group.id))
}

/// The replica that takes over: the requested one, or the one with the most complete log.
fn survivor(group: &pb::Group, requested: Option<u64>) -> anyhow::Result<&pb::ReplicaState> {
    let members = members(group);
    let replicas = group.replica_states.iter();
    let mut replicas = replicas.filter(|replica| members.contains(&replica.node));
    match requested {
        None => replicas
            .max_by_key(|replica| (log_of(replica), Reverse(replica.node)))
            .with_context(|| format!("no replica of group {} is reachable", group.id)),
        Some(requested) => replicas.find(|replica| replica.node == requested).with_context(|| {
            let answering = group.replica_states.iter().any(|replica| replica.node == requested);
            let reason = if answering { "is not a member" } else { "has no reachable replica" };
            format!("node {requested} {reason} of group {}", group.id)
        }),
    }
}

#[cfg(test)]
mod tests;
