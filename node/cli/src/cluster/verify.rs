//! `millrace cluster verify`: makes leaders compare the states of their groups' replicas, and
//! reports differences. A group whose leader changes meanwhile is compared again.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::Context;
use node_cluster::admin::pb;
use node_cluster::admin::pb::admin_client::AdminClient as Stub;
use raft::env::Env;
use serde_json::json;
use tokio::time::Instant;
use tonic::Code;

use super::admin_client::{AdminClient, operator_error};
use crate::OutputFormat;

/// How long a group may lack a leader, or a replica be behind its leader.
const TIMEOUT: Duration = Duration::from_secs(60);
/// How often new passes extend that time.
const EXTENSIONS_MAX: usize = 10;
/// The interval between polls of the replicas.
const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// Groups that are compared at the same time.
const GROUPS_AT_A_TIME: usize = 8;

/// The groups without a result, each with its leader's pass or the reason why it has none.
type Pending = BTreeMap<u64, Result<pb::Verified, String>>;

/// The results so far.
#[derive(Default)]
struct Findings {
    compared: usize,
    parked: usize,
    differences: BTreeSet<String>,
    /// What the pending groups wait for.
    waiting: Vec<String>,
}

/// Compares the groups of a queue, named `account/region/name` or just by its name, or all groups.
///
/// # Errors
/// If replicas differ, with the groups and the nodes; or if some could not be compared.
pub(super) async fn verify(
    env: &Env,
    client: &mut AdminClient,
    queue: Option<&str>,
    output: OutputFormat,
) -> anyhow::Result<()> {
    let mut status = client.status().await?;
    let is_selected = |group: &&pb::Group| match (queue, &group.queue) {
        (None, _) => true,
        (Some(wanted), Some(name)) => name == wanted || name.ends_with(&format!("/{wanted}")),
        (Some(_), None) => false,
    };
    let selected = status.groups.iter().filter(is_selected);
    let mut pending: Pending =
        selected.map(|group| (group.id, Err("it was not compared".to_owned()))).collect();
    anyhow::ensure!(!pending.is_empty(), "there is no queue {}", queue.unwrap_or_default());
    let (mut findings, mut extensions, mut since) = (Findings::default(), 0, Instant::now());
    loop {
        let has_new_pass = make_passes(env, &status, &mut pending).await?;
        if extensions == 0 || (has_new_pass && extensions < EXTENSIONS_MAX) {
            (extensions, since) = (extensions + 1, Instant::now());
        }
        status = client.status().await?;
        pending = findings.judge(&status, pending);
        if pending.is_empty() || since.elapsed() > TIMEOUT {
            break;
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    let Findings { compared: groups, parked, differences, waiting } = findings;
    let failures = Vec::from_iter(differences.into_iter().chain(waiting));
    anyhow::ensure!(failures.is_empty(), "{}", failures.join("\n"));
    match output {
        OutputFormat::Json => println!("{}", json!({ "groups": groups, "parked": parked })),
        OutputFormat::Table => {
            println!("{groups} groups compared: all replicas have the same state");
            if parked > 0 {
                println!("{parked} groups were not compared: their queues are idle");
            }
        }
    }
    Ok(())
}

/// Gets a pass for each pending group that has none from its present leader. Returns whether there
/// is a new one.
async fn make_passes(
    env: &Env,
    status: &pb::ClusterStatus,
    pending: &mut Pending,
) -> anyhow::Result<bool> {
    let needs_pass = |group: &&pb::Group| match pending.get(&group.id) {
        Some(Ok(pass)) => group.leader.is_some_and(|leader| leader != pass.node),
        Some(Err(_)) => true,
        None => false,
    };
    let open = status.groups.iter().filter(|group| !group.parked);
    let groups: Vec<&pb::Group> = open.filter(needs_pass).collect();
    let mut has_new_pass = false;
    for some in groups.chunks(GROUPS_AT_A_TIME) {
        let walks = some.iter().map(|group| walk(env, status, group));
        for (group, walked) in some.iter().zip(futures::future::join_all(walks).await) {
            let walked = walked.map_err(|error| error.downcast::<tonic::Status>());
            let pass = match walked {
                Ok(pass) => Ok(pass),
                Err(Ok(denial)) if denial.code() == Code::PermissionDenied => {
                    return Err(operator_error(denial));
                }
                Err(Ok(answer)) => Err(operator_error(answer).to_string()),
                Err(Err(error)) => Err(format!("{error:#}")),
            };
            has_new_pass |= pass.is_ok();
            pending.insert(group.id, pass);
        }
    }
    Ok(has_new_pass)
}

/// Makes a group's leader walk its state. The leader's own error is a [`tonic::Status`].
async fn walk(
    env: &Env,
    status: &pb::ClusterStatus,
    group: &pb::Group,
) -> anyhow::Result<pb::Verified> {
    let leader = group.leader.context("it has no leader")?;
    let node = status.nodes.iter().find(|node| node.id == leader);
    let peer = &node.context("its leader is not a member of the cluster")?.peer;
    let channel = raft::peers::connect(env.net.clone(), peer).await;
    let channel = channel.with_context(|| format!("its leader, node {leader}, is unreachable"))?;
    let request = pb::VerifyRequest { group: group.id };
    let reply = Stub::new(channel).verify(request).await;
    Ok(reply?.into_inner())
}

impl Findings {
    /// Takes the results that the replicas report. Returns the groups that are still pending, which
    /// a deleted one is not.
    fn judge(&mut self, status: &pb::ClusterStatus, mut pending: Pending) -> Pending {
        let mut left = Pending::new();
        self.waiting.clear();
        for group in &status.groups {
            let Some(pass) = pending.remove(&group.id) else {
                continue;
            };
            let (differences, waiting) = match &pass {
                Ok(pass) => compare(group, pass),
                Err(reason) => (Vec::new(), vec![format!("group {}: {reason}", group.id)]),
            };
            // A later pass may have another leader, so it does not undo a difference.
            self.differences.extend(differences);
            if waiting.is_empty() {
                self.compared += 1;
            } else if group.parked {
                self.parked += 1;
            } else {
                self.waiting.extend(waiting);
                left.insert(group.id, pass);
            }
        }
        left
    }
}

/// The replicas that differ from their leader's pass, and those that have not finished it.
fn compare(group: &pb::Group, pass: &pb::Verified) -> (Vec<String>, Vec<String>) {
    let (mut differences, mut waiting) = (Vec::new(), Vec::new());
    for node in &group.replicas {
        let found = group.verified.iter().find(|verified| verified.node == *node);
        let name = || format!("group {} on node {node}", group.id);
        match found {
            Some(found) if found.pass == pass.pass && found.unequal > 0 => {
                differences.push(format!("{} differs: {}", name(), found.divergence));
            }
            Some(found) if found.pass == pass.pass && found.equal == pass.slices => {}
            _ => waiting.push(format!("{} was not compared", name())),
        }
    }
    (differences, waiting)
}
