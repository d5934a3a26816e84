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

use super::Consent;
use super::describe::{holder, why_not};
use super::judge::{Verdict, damaged, judge, log_of, members};
use super::plan::meant;
use crate::cluster::admin_client::{AdminClient, said};

/// Flags of `accept-loss`.
#[derive(Args, Debug)]
pub struct Flags {
    /// A group id, the name of a queue, topic, stream or table, or `all` for every group with
    /// damage.
    pub what: String,
    /// Go on although this node does not answer. Any copy that it has is lost. May be repeated.
    #[arg(long, value_name = "NODE")]
    pub without: Vec<u64>,
    /// Whether to ask first.
    #[command(flatten)]
    pub consent: Consent,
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
pub(in crate::cluster) async fn run(asker: &mut AdminClient, flags: &Flags) -> anyhow::Result<()> {
    ensure!(
        names::number(&flags.what) != Some(GroupId::CATALOG.0),
        "for the catalog, stop the node and run `millrace cluster unsafe-recover catalog \
         --data-dir DIR`"
    );
    let status = asker.status().await?;
    let (mut plan, mut failed) = (Vec::new(), Vec::new());
    for group in meant(&flags.what, &status.groups)? {
        let is_unrepaired = status.nodes.iter().any(|node| node.unrepaired.contains_key(&group.id));
        let planned = match judge(group, &status) {
            Verdict::HasMajority if is_unrepaired => plan_giving_up(asker, group, flags).await,
            Verdict::HasMajority => continue,
            _ => plan_recovery(group, &status, flags),
        };
        match planned {
            Ok(planned) => plan.push(planned),
            Err(error) => failed.push(format!("group {} is left out: {error:#}", group.id)),
        }
    }
    ensure!(
        !plan.is_empty() || !failed.is_empty(),
        "there is no loss to accept: no group of {} needs it",
        flags.what
    );
    let costs: Vec<&str> = plan.iter().map(|(_, cost)| cost.as_str()).collect();
    let cost = costs.concat() + "\nThis data is permanently lost, even if it was acknowledged.";
    if !plan.is_empty() && flags.consent.is_given(&flags.what, &cost)? {
        for (remedy, cost) in plan {
            match carry_out(asker, remedy, &cost, flags).await {
                Ok(id) => eprintln!("Group {id} goes on. Check with `millrace status --wait`."),
                Err(error) => failed.push(format!("{error:#}")),
            }
        }
    }
    ensure!(failed.is_empty(), "{}", failed.join("\n"));
    Ok(())
}

/// Checks again what was listed, because the operator may have taken long. Returns the group.
async fn carry_out(
    asker: &mut AdminClient,
    remedy: Remedy,
    cost: &str,
    flags: &Flags,
) -> anyhow::Result<u64> {
    let (Remedy::GiveUp(pb::AcceptLossRequest { group: id, .. })
    | Remedy::Recover(pb::UnsafeRecoverRequest { group: id, .. })) = remedy;
    let done = async {
        match remedy {
            Remedy::GiveUp(request) => asker.0.accept_loss(request).await.map(drop).map_err(said),
            Remedy::Recover(request) => {
                let status = asker.status().await?;
                let group = status.groups.iter().find(|group| group.id == id);
                let (_, now) = plan_recovery(group.context("it was deleted")?, &status, flags)?;
                ensure!(now == cost, "its replicas have changed in the meantime; try again");
                asker.unsafe_recover(request).await
            }
        }
    };
    done.await.map(|()| id).with_context(|| format!("group {id} does not go on"))
}

async fn plan_giving_up(
    asker: &mut AdminClient,
    group: &pb::Group,
    flags: &Flags,
) -> anyhow::Result<(Remedy, String)> {
    let without = flags.without.clone();
    let mut request = pb::AcceptLossRequest { group: group.id, accepted: Vec::new(), without };
    let lost = asker.0.accept_loss(request.clone()).await.map_err(said)?.into_inner().payloads;
    ensure!(
        !lost.is_empty(),
        "no payload is known to be lost; if `millrace status` still shows damage in a minute, \
         search the nodes' logs for \"cannot repair\""
    );
    request.accepted = lost.keys().copied().collect();
    Ok((Remedy::GiveUp(request), list(group, &lost)))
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
    flags: &Flags,
) -> anyhow::Result<(Remedy, String)> {
    match judge(group, status) {
        Verdict::Damaged(_) => {}
        verdict => bail!("{}", why_not(group, &verdict)),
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
    let is_alive = |id: u64| status.nodes.iter().any(|node| node.id == id && node.alive);
    let is_silent = |id: &u64| !is_alive(*id) || damage.silent.contains(id);
    if let Some(node) = members.iter().find(|id| is_silent(id) && !flags.without.contains(id)) {
        bail!(
            "node {node} may have a copy, but does not answer; start it, or pass \
             `--without {node}` if its disk is lost"
        );
    }
    let mut text = format!("group {} of the {}, epoch {}\n", group.id, holder(group), group.epoch);
    for (node, pb::Damage { last_index, last_term, losses, .. }) in &replicas {
        let lost = if losses.is_empty() { "nothing".to_owned() } else { losses.join("; ") };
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
        empty: false,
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
            let consent = Consent { dry_run: false, yes: true };
            let flags = Flags { what: "q".to_owned(), without: without.to_vec(), consent };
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
