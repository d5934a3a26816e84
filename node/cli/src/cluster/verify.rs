//! `millrace cluster verify`: makes leaders compare the states of their groups' replicas, and
//! reports differences.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Context;
use node_cluster::admin::pb;
use node_cluster::admin::pb::admin_client::AdminClient as Stub;
use raft::env::Env;
use serde_json::json;
use tokio::time::Instant;

use super::admin_client::{AdminClient, said};
use crate::Output;

/// How long a replica may be behind its leader.
const TIMEOUT: Duration = Duration::from_secs(60);
/// The interval between polls of the replicas.
const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// Groups that are compared at the same time.
const GROUPS_AT_A_TIME: usize = 8;

/// Compares the groups of a queue, named `account/region/name` or just by its name, or all groups.
///
/// # Errors
/// If replicas differ, with the groups and the nodes; or if some could not be compared.
pub(super) async fn verify(
    env: &Env,
    client: &mut AdminClient,
    queue: Option<&str>,
    output: Output,
) -> anyhow::Result<()> {
    let status = client.status().await?;
    let is_meant = |group: &&pb::Group| match (queue, &group.queue) {
        (None, _) => true,
        (Some(wanted), Some(name)) => name == wanted || name.ends_with(&format!("/{wanted}")),
        (Some(_), None) => false,
    };
    let meant = status.groups.iter().filter(is_meant);
    let (parked, groups): (Vec<&pb::Group>, Vec<&pb::Group>) = meant.partition(|g| g.parked);
    anyhow::ensure!(
        !groups.is_empty() || !parked.is_empty(),
        "there is no queue {}",
        queue.unwrap_or_default()
    );
    let mut passes = BTreeMap::new();
    let mut failures = Vec::new();
    for some in groups.chunks(GROUPS_AT_A_TIME) {
        let walks = some.iter().map(|group| walk(env, &status, group));
        for (group, walked) in some.iter().zip(futures::future::join_all(walks).await) {
            match walked {
                Ok(pass) => drop(passes.insert(group.id, pass)),
                Err(error) => failures.push(format!("group {}: {error:#}", group.id)),
            }
        }
    }
    failures.extend(await_equal(client, &passes).await?);
    anyhow::ensure!(failures.is_empty(), "{}", failures.join("\n"));
    let (groups, parked) = (passes.len(), parked.len());
    match output {
        Output::Json => println!("{}", json!({ "groups": groups, "parked": parked })),
        Output::Table => {
            println!("{groups} groups compared: all replicas have the same state");
            if parked > 0 {
                println!("{parked} groups were not compared: their queues are idle");
            }
        }
    }
    Ok(())
}

/// Makes a group's leader walk its state.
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
    Ok(reply.map_err(said)?.into_inner())
}

/// Waits until all replicas have compared their state with their leader's. Returns the problems
/// found.
async fn await_equal(
    client: &mut AdminClient,
    passes: &BTreeMap<u64, pb::Verified>,
) -> anyhow::Result<Vec<String>> {
    let begun = Instant::now();
    loop {
        let status = client.status().await?;
        let (mut wrong, mut waiting) = (Vec::new(), Vec::new());
        for group in &status.groups {
            let Some(pass) = passes.get(&group.id) else {
                continue;
            };
            for node in &group.replicas {
                let found = group.verified.iter().find(|verified| verified.node == *node);
                let name = || format!("group {} on node {node}", group.id);
                match found {
                    Some(found) if found.pass == pass.pass && found.unequal > 0 => {
                        wrong.push(format!("{} differs: {}", name(), found.divergence));
                    }
                    Some(found) if found.pass == pass.pass && found.equal == pass.slices => {}
                    _ => waiting.push(format!("{} was not compared", name())),
                }
            }
        }
        if waiting.is_empty() || begun.elapsed() > TIMEOUT {
            wrong.extend(waiting);
            return Ok(wrong);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
}
