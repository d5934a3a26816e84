//! `millrace cluster accept-loss`: lets a group go on without the data of which no copy is left.
//!
//! A group that has its majority gives up single payloads, and stays in service. One whose replicas
//! are too damaged to open continues from the best of them, as after `unsafe-recover`.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::{Context, bail, ensure};
use api_wire::timestamp::Timestamp;
use clap::Args;
use node_cluster::admin::{names, pb};
use raft::group::epoch;
use raft::types::GroupId;

use super::describe::{holder, rejection_reason};
use super::judge::{RecoveryVerdict, damaged, judge, log_of, members, quarantined};
use super::plan::select_groups;
use super::{ALL, ConsentFlags};
use crate::cluster::admin_client::{AdminClient, POLL_INTERVAL, operator_error};

const WARNING: &str = "\nWhat is listed as lost is gone for good, even if it was acknowledged.";
/// How often the command looks whether replicas that it has closed know what they lack.
const POLLS_MAX: usize = 240;

/// Flags of `accept-loss`.
#[derive(Args, Debug)]
pub struct AcceptLossFlags {
    /// A group id, the name of a queue, topic, stream or table, or `all` for every group with
    /// damage.
    pub what: String,
    /// Go on although this node does not answer. Any copy that it has is lost. May be repeated.
    #[arg(long, value_name = "NODE")]
    pub without: Vec<u64>,
    /// Whether to ask first.
    #[command(flatten)]
    pub consent: ConsentFlags,
}

/// What lets one group go on.
enum Remedy {
    GiveUp(pb::AcceptLossRequest),
    Recover(pb::UnsafeRecoverRequest),
}

/// Lists the losses, asks for confirmation, and accepts those that were listed.
///
/// # Errors
/// If there is no loss, the operator declines, or a group was left out. The others still go on.
pub(in crate::cluster) async fn run(
    admin_client: &mut AdminClient,
    flags: &AcceptLossFlags,
) -> anyhow::Result<()> {
    ensure!(
        names::number(&flags.what) != Some(GroupId::CATALOG.0),
        "for the catalog, stop the node and run `millrace cluster unsafe-recover catalog \
         --data-dir DIR`"
    );
    let status = admin_client.status().await?;
    let (mut plan, mut failed) = (Vec::new(), Vec::new());
    for group in select_groups(&flags.what, &status.groups)? {
        let planned = match judge(group, &status) {
            RecoveryVerdict::HasMajority if !is_unrepaired(&status, group.id) => continue,
            RecoveryVerdict::HasMajority => plan_giving_up(admin_client, group, flags).await,
            RecoveryVerdict::Damaged(_) => plan_recovery(group, &status, flags),
            _ if flags.what == ALL => continue,
            verdict => Err(anyhow::anyhow!(rejection_reason(group, &verdict))),
        };
        match planned {
            Ok((remedy, cost)) => plan.push((group.id, remedy, cost)),
            Err(error) => failed.push(format!("group {} is left out: {error:#}", group.id)),
        }
    }
    ensure!(!plan.is_empty() || !failed.is_empty(), "there is no loss to accept in {}", flags.what);
    let costs: String = plan.iter().map(|(.., cost)| cost.as_str()).collect();
    if !plan.is_empty() && flags.consent.is_given(&flags.what, &(costs + WARNING))? {
        for (id, remedy, cost) in plan {
            let done = match remedy {
                Remedy::GiveUp(request) => give_up(admin_client, request, flags).await,
                Remedy::Recover(request) => recover(admin_client, request, &cost, flags).await,
            };
            match done {
                Ok(()) => eprintln!("Group {id} goes on. Check with `millrace status --wait`."),
                Err(error) => failed.push(format!("group {id} does not go on: {error:#}")),
            }
        }
    }
    ensure!(failed.is_empty(), "{}", failed.join("\n"));
    Ok(())
}

/// The nodes check again that the listed payloads are lost.
async fn give_up(
    admin_client: &mut AdminClient,
    request: pb::AcceptLossRequest,
    flags: &AcceptLossFlags,
) -> anyhow::Result<()> {
    let (id, closes) = (request.group, request.closes);
    admin_client.0.accept_loss(request).await.map_err(operator_error)?;
    if !closes {
        return Ok(());
    }
    for _ in 0..POLLS_MAX {
        tokio::time::sleep(POLL_INTERVAL).await;
        let status = admin_client.status().await?;
        let group = find(&status, id)?;
        if judge(group, &status) == RecoveryVerdict::HasMajority && !is_unrepaired(&status, id) {
            return Ok(());
        }
        if let Ok((Remedy::Recover(request), cost)) = plan_recovery(group, &status, flags) {
            flags.consent.is_given(&flags.what, &(cost.clone() + WARNING))?;
            return recover(admin_client, request, &cost, flags).await;
        }
    }
    bail!("its replicas have closed; if they do not reopen, run this command again")
}

/// Checks again what was listed, because the operator may have taken a long time to confirm.
async fn recover(
    admin_client: &mut AdminClient,
    request: pb::UnsafeRecoverRequest,
    cost: &str,
    flags: &AcceptLossFlags,
) -> anyhow::Result<()> {
    let status = admin_client.status().await?;
    let (_, now) = plan_recovery(find(&status, request.group)?, &status, flags)?;
    ensure!(now == cost, "its replicas have changed in the meantime; try again");
    admin_client.unsafe_recover(request).await
}

fn find(status: &pb::ClusterStatus, id: u64) -> anyhow::Result<&pb::Group> {
    status.groups.iter().find(|group| group.id == id).context("it was deleted in the meantime")
}

fn is_unrepaired(status: &pb::ClusterStatus, id: u64) -> bool {
    status.nodes.iter().any(|node| node.unrepaired.contains_key(&id))
}

async fn plan_giving_up(
    admin_client: &mut AdminClient,
    group: &pb::Group,
    flags: &AcceptLossFlags,
) -> anyhow::Result<(Remedy, String)> {
    let without = flags.without.clone();
    let mut request = pb::AcceptLossRequest { group: group.id, without, ..Default::default() };
    let lost =
        admin_client.0.accept_loss(request.clone()).await.map_err(operator_error)?.into_inner();
    if !lost.waiting_to_close.is_empty() {
        let cost = format!(
            "group {} of the {} has lost a payload file or its list on nodes {:?}\n  -> all its \
             replicas close, and copy what is left. Any loss is listed next.\n",
            group.id,
            holder(group),
            lost.waiting_to_close
        );
        return Ok((Remedy::GiveUp(pb::AcceptLossRequest { closes: true, ..request }), cost));
    }
    ensure!(
        !lost.payloads.is_empty(),
        "no payload is known to be lost; if `millrace status` still shows damage in a minute, \
         search the nodes' logs for \"cannot repair\""
    );
    request.accepted = lost.payloads.keys().copied().collect();
    Ok((Remedy::GiveUp(request), list(group, &lost.payloads)))
}

fn list(group: &pb::Group, lost: &BTreeMap<u64, pb::LostPayload>) -> String {
    let time = |ms| Timestamp::from_millis(ms).map_or_else(String::new, |time| time.to_string());
    let count: u64 = lost.values().map(|payload| payload.end - payload.first).sum();
    let unit = match &*group.kind {
        "shard" => "record",
        "queue" | "topic" => "message",
        _ => "block",
    };
    let plural = if count == 1 { "" } else { "s" };
    let mut text =
        format!("group {} of the {} loses {count} {unit}{plural}\n", group.id, holder(group));
    for &pb::LostPayload { first, end, oldest_ms, newest_ms } in lost.values() {
        let (oldest, newest, last) = (time(oldest_ms), time(newest_ms), end - 1);
        let _ = match unit {
            "record" => writeln!(text, "  indexes {first} to {last}, arrived {oldest} to {newest}"),
            "message" => writeln!(text, "  message {first}, sent {oldest}"),
            _ => writeln!(text, "  block {first}"),
        };
    }
    text
}

/// The survivor is a replica with a checkpoint if there is one, and has the most complete log.
fn plan_recovery(
    group: &pb::Group,
    status: &pb::ClusterStatus,
    flags: &AcceptLossFlags,
) -> anyhow::Result<(Remedy, String)> {
    match judge(group, status) {
        RecoveryVerdict::Damaged(_) => {}
        verdict => bail!("{}", rejection_reason(group, &verdict)),
    }
    let members = members(group);
    let open = group.replica_states.iter().filter(|replica| members.contains(&replica.node));
    let open = open.map(|replica| {
        let (last_term, last_index) = log_of(replica);
        (replica.node, pb::Damage { last_index, last_term, ..pb::Damage::default() })
    });
    let closed = damaged(group, status).map(|(node, damage)| (node, damage.clone()));
    let replicas: BTreeMap<u64, pb::Damage> = open.chain(closed).collect();
    let best = replicas.iter().max_by_key(|(node, it)| {
        (!it.lacks_checkpoint, it.last_term, it.last_index, Reverse((it.losses.len(), **node)))
    });
    let (&survivor, damage) = best.context("it has no replica")?;
    ensure!(
        epoch::of_term(damage.last_term) >= group.epoch || !flags.without.is_empty(),
        "its loss was accepted already; wait with `millrace status --wait`"
    );
    let is_alive = |id: u64| status.nodes.iter().any(|node| node.id == id && node.alive);
    let is_silent = |id: &u64| !is_alive(*id) || damage.silent.contains(id);
    if let Some(node) = members.iter().find(|id| is_silent(id) && !flags.without.contains(id)) {
        bail!(
            "node {node} may have a copy, but does not answer; start it, or pass \
             `--without {node}` if its disk is lost"
        );
    }
    // Its log may be the longest.
    let is_unknown = |id: &u64| !replicas.contains_key(id) && !flags.without.contains(id);
    if let Some(node) = quarantined(group, status).into_iter().find(is_unknown) {
        bail!(
            "the quarantined replica on node {node} has not told what it has; try again in a \
             moment, or pass `--without {node}`"
        );
    }
    let mut text = format!("group {} of the {}, epoch {}\n", group.id, holder(group), group.epoch);
    for (node, pb::Damage { last_index, last_term, losses, .. }) in &replicas {
        let lost = if losses.is_empty() { "nothing known".to_owned() } else { losses.join("; ") };
        let _ = writeln!(
            text,
            "  node {node}: log up to entry {last_index} of term {last_term}; lost: {lost}"
        );
    }
    let _ = writeln!(text, "  -> node {survivor} survives, without any entry after its last one.");
    let epochs = replicas.values().map(|replica| epoch::of_term(replica.last_term));
    let request = pb::UnsafeRecoverRequest {
        group: group.id,
        version: group.version,
        survivor,
        epoch: epochs.fold(group.epoch, u64::max) + 1,
        // A group that was never used, or has lost all, has no log to go on from.
        empty: damage.last_index == 0,
    };
    Ok((Remedy::Recover(request), text))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::recover::samples::{group, quarantine, replica, with};

    #[test]
    fn a_checkpoint_counts_first_then_the_log_and_nobody_may_be_silent() {
        let survivor = |alive: &[u64], without: &[u64], last_index, lacks_checkpoint| {
            let mut status = with(alive, vec![group(7, "q", &[1, 2, 3], vec![replica(2, 3, 40)])]);
            quarantine(&mut status, 1, 7);
            let damage =
                pb::Damage { last_index, last_term: 3, lacks_checkpoint, ..Default::default() };
            status.quarantined[0].damage = Some(damage);
            let consent = ConsentFlags { dry_run: false, yes: true };
            let flags =
                AcceptLossFlags { what: "q".to_owned(), without: without.to_vec(), consent };
            match plan_recovery(&status.groups[0], &status, &flags) {
                Ok((Remedy::Recover(request), _)) => Some(request.survivor),
                _ => None,
            }
        };
        assert_eq!(survivor(&[1, 2, 3], &[], 50, false), Some(1));
        assert_eq!(survivor(&[1, 2, 3], &[], 30, false), Some(2));
        assert_eq!(survivor(&[1, 2, 3], &[], 50, true), Some(2));
        assert_eq!(survivor(&[1, 2], &[], 50, false), None);
        assert_eq!(survivor(&[1, 2], &[3], 50, false), Some(1));
    }
}
