//! Bootstraps a new cluster or joins an existing one.
//!
//! A cluster is bootstrapped once, when the expected number of empty nodes have found each other
//! through the seeds. The node with the lowest id becomes the founder. First, each of the others
//! durably promises not to bootstrap with a different founder.
//!
//! A node that finds an existing cluster joins it instead. An empty node never bootstraps a second
//! cluster while any reachable seed belongs to one. Only nodes with an expected cluster size take
//! part in a bootstrap. The others join, and wait for their seeds indefinitely.
//!
//! Nodes discover each other in any order, so several may start to bootstrap. No two founders can
//! count the same node: a promise is exclusive, and the founder rechecks its own at the last
//! moment. Founders cannot deadlock either, because a founder yields to a lower id. A node
//! withdraws its promise when the founder itself reports that it has yielded or has a new data
//! directory.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use node_core::config::NodeConfig;
use parking_lot::Mutex;
use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::Peers;
use raft::peers::pb::{HelloReply, HelloRequest};
use raft::types::NodeId;

use super::blockers::ReadinessBlockers;
use super::handshake_client::{HandshakeAnswer, greet, greet_all, hello};
use super::identity::{BootstrapMember, NodeIdentity};

/// Pause between rounds of handshakes.
const ROUND_PAUSE: Duration = Duration::from_millis(100);

/// Returns once this node belongs to a cluster. Until then, `waits` reports what is missing.
///
/// # Errors
/// If an existing cluster rejects this node permanently, or the identity cannot be written.
pub(crate) async fn join_or_bootstrap(
    env: &Env,
    config: &NodeConfig,
    identity: &Mutex<NodeIdentity>,
    this_node: &NodeRecord,
    peers: &Arc<Peers>,
    waits: &ReadinessBlockers,
) -> anyhow::Result<()> {
    loop {
        let cluster = identity.lock().cluster().to_owned();
        if !cluster.is_empty() {
            peers.set_cluster(&cluster);
            return Ok(());
        }
        let seen = discover(env, config, identity, this_node).await?;
        if let (Seen::Nodes { found, .. }, Some(expected)) = (&seen, config.bootstrap_expect) {
            found_cluster(env, expected, identity, this_node, found).await?;
        }
        if identity.lock().cluster().is_empty() {
            waits.wait(seen.missing(config.bootstrap_expect));
            tokio::time::sleep(ROUND_PAUSE).await;
        }
    }
}

/// Runs one round of handshakes, and joins an existing cluster if there is one.
async fn discover(
    env: &Env,
    config: &NodeConfig,
    identity: &Mutex<NodeIdentity>,
    this_node: &NodeRecord,
) -> anyhow::Result<Seen> {
    let promised_to = identity.lock().promised_to().cloned();
    let promised_to = promised_to.filter(|p| p.incarnation.as_bytes() != this_node.incarnation);
    let mut addresses: Vec<&str> = config.seeds.iter().map(String::as_str).collect();
    if let Some(promised) = &promised_to
        && !addresses.contains(&promised.peer_address.as_str())
    {
        addresses.push(&promised.peer_address);
    }
    let mut found = BTreeMap::from([(NodeId(this_node.node_id), this_node.clone())]);
    let mut silent = Vec::new();
    let mut living = Vec::new();
    for (address, answer) in greet_all(env, &addresses, this_node).await {
        let (reply, record) = match answer {
            Ok(answer) => answer,
            Err(reason) => {
                silent.push(format!("{address} ({reason})"));
                continue;
            }
        };
        if record.incarnation == this_node.incarnation {
            continue;
        }
        if record.node_id == this_node.node_id && (!config.renumber || reply.cluster.is_empty()) {
            anyhow::bail!(
                "{address} also claims to be node {}; every node needs a unique id",
                this_node.node_id
            );
        }
        if !reply.cluster.is_empty() {
            living.push((address, (reply, record)));
            continue;
        }
        if let Some(promised) = &promised_to
            && founds_no_more(promised, &BootstrapMember::of(&record), &reply)
        {
            tracing::info!(founder = promised.node_id, "withdrew a promise to bootstrap a cluster");
            identity.lock().release(promised)?;
        }
        found.insert(NodeId(record.node_id), record);
    }
    if living.is_empty() {
        return Ok(Seen::Nodes { found, silent });
    }
    enter(env, config, identity, this_node, &living).await
}

/// The result of one round of handshakes.
enum Seen {
    /// No cluster exists. Holds the nodes found, including this one, and the unresponsive seeds.
    Nodes { found: BTreeMap<NodeId, NodeRecord>, silent: Vec<String> },
    /// An existing cluster, which this node joined or cannot join yet.
    Cluster(String),
    /// Seeds that belong to different clusters. Joining either of them would be a guess.
    Clusters(Vec<String>),
}

impl Seen {
    /// Describes for an operator what this node is waiting for.
    fn missing(&self, expected: Option<usize>) -> String {
        match self {
            Seen::Cluster(address) => {
                format!(
                    "the cluster at {address} cannot add this node now; it may have no majority"
                )
            }
            Seen::Clusters(seeds) => format!(
                "the seeds belong to different clusters: {}; list nodes of only one cluster",
                seeds.join(", ")
            ),
            Seen::Nodes { found, silent } => {
                let numbers: Vec<String> = found.keys().map(ToString::to_string).collect();
                let numbers = numbers.join(", ");
                let silent = match silent.as_slice() {
                    [] if expected.is_some() => "; --seeds must list all of them".to_owned(),
                    [] => String::new(),
                    silent => format!("; no response from {}", silent.join(", ")),
                };
                match expected {
                    Some(expected) => format!(
                        "waiting for {expected} nodes to bootstrap a cluster; present: {numbers}{silent}"
                    ),
                    None => format!(
                        "waiting for a cluster to join: no seed belongs to one{silent}. Only \
                         nodes with --bootstrap-expect bootstrap a cluster"
                    ),
                }
            }
        }
    }
}

/// Bootstraps a cluster if enough nodes promise. Only the lowest id starts an attempt, but it
/// continues even if other nodes appear later.
async fn found_cluster(
    env: &Env,
    expected: usize,
    identity: &Mutex<NodeIdentity>,
    this_node: &NodeRecord,
    found: &BTreeMap<NodeId, NodeRecord>,
) -> anyhow::Result<()> {
    if found.len() < expected {
        return Ok(());
    }
    let itself = BootstrapMember::of(this_node);
    let smallest = found.first_key_value().map(|(id, _)| id.0) == Some(this_node.node_id);
    let promised_to = identity.lock().promised_to().cloned();
    if promised_to.is_none() && !smallest {
        return Ok(());
    }
    if !identity.lock().promise(&itself)? {
        return Ok(());
    }
    let mut members = vec![itself];
    for other in found.values().filter(|o| o.node_id != this_node.node_id) {
        if members.len() == expected {
            break;
        }
        let request = HelloRequest { found: true, ..hello(this_node) };
        if let Ok((reply, record)) = greet(env, &other.peer_address, request).await
            && reply.promised
            && record.incarnation == other.incarnation
        {
            members.push(BootstrapMember::of(&record));
        }
    }
    if members.len() < expected {
        return Ok(());
    }
    members.sort_by_key(|m| m.node_id);
    let cluster = format!("{:016x}{:016x}", env.random.next_u64(), env.random.next_u64());
    let nodes = members.len();
    if identity.lock().create_cluster(&cluster, members)? {
        tracing::info!(cluster, nodes, "bootstrapped a new cluster");
    }
    Ok(())
}

/// Joins the cluster of these seeds, through the first seed that admits this node.
async fn enter(
    env: &Env,
    config: &NodeConfig,
    identity: &Mutex<NodeIdentity>,
    this_node: &NodeRecord,
    living: &[(&str, HandshakeAnswer)],
) -> anyhow::Result<Seen> {
    let clusters: BTreeSet<&str> =
        living.iter().map(|(_, (reply, _))| reply.cluster.as_str()).collect();
    if clusters.len() > 1 {
        let seed = |(address, (reply, _)): &(&str, HandshakeAnswer)| {
            format!("{address} to {}", reply.cluster)
        };
        return Ok(Seen::Clusters(living.iter().map(seed).collect()));
    }
    for (address, (reply, _)) in living {
        join(env, config, identity, this_node, address, reply).await?;
        if !identity.lock().cluster().is_empty() {
            break;
        }
    }
    Ok(Seen::Cluster(living[0].0.to_owned()))
}

/// The node must restart with its updated identity.
#[derive(Debug, thiserror::Error)]
#[error("restarting this node")]
pub(crate) struct StartOver;

/// Joins the existing cluster at `seed`, as a bootstrap member or as a new member.
async fn join(
    env: &Env,
    config: &NodeConfig,
    identity: &Mutex<NodeIdentity>,
    this_node: &NodeRecord,
    seed: &str,
    reply: &HelloReply,
) -> anyhow::Result<()> {
    if reply.promised {
        let members = reply.members.iter().filter_map(|m| NodeRecord::decode(m.clone()).ok());
        let bootstrap_members = members.map(|m| BootstrapMember::of(&m)).collect();
        identity.lock().join_cluster(&reply.cluster, bootstrap_members)?;
        tracing::info!(cluster = reply.cluster, "this node is a bootstrap member of its cluster");
        return Ok(());
    }
    let request = HelloRequest { join: true, renumber: config.renumber, ..hello(this_node) };
    let Ok((answer, _)) = greet(env, seed, request).await else {
        return Ok(());
    };
    if !answer.rejection.is_empty() {
        anyhow::bail!("the cluster rejected this node: {}", answer.rejection);
    }
    if answer.joined && answer.number != 0 && answer.number != this_node.node_id {
        let number = NodeId(answer.number);
        identity.lock().join_cluster_as(number, &answer.cluster)?;
        tracing::info!(cluster = answer.cluster, %number, "joined an existing cluster under another node id");
        return Err(StartOver.into());
    }
    if answer.joined {
        identity.lock().join_cluster(&answer.cluster, Vec::new())?;
        tracing::info!(cluster = answer.cluster, "joined an existing cluster");
    }
    Ok(())
}

/// Whether this reply voids a promise. The request must have been sent after the promise was made.
///
/// The promise is void if the founder has no cluster and is no longer promised to itself, or has
/// lost its data directory. If it starts another bootstrap, it asks for a new promise.
fn founds_no_more(
    promised: &BootstrapMember,
    speaker: &BootstrapMember,
    reply: &HelloReply,
) -> bool {
    if speaker.node_id != promised.node_id || !reply.cluster.is_empty() {
        return false;
    }
    let to_itself = reply
        .members
        .iter()
        .filter_map(|m| NodeRecord::decode(m.clone()).ok())
        .any(|m| BootstrapMember::of(&m).incarnation == promised.incarnation);
    speaker.incarnation != promised.incarnation || !to_itself
}

#[cfg(test)]
mod tests {

    use super::*;

    fn node(node_id: u64, incarnation: &str) -> BootstrapMember {
        BootstrapMember {
            node_id,
            incarnation: incarnation.to_owned(),
            peer_address: String::new(),
        }
    }

    fn promised_to(members: &[BootstrapMember]) -> HelloReply {
        HelloReply {
            members: members.iter().map(|m| m.record().encode_to_vec().into()).collect(),
            ..Default::default()
        }
    }

    #[test]
    fn a_promise_is_void_only_by_the_word_of_the_founder() {
        let (bootstrap_member, new_incarnation, other) = (node(2, "a"), node(2, "b"), node(1, "c"));
        let stands =
            |speaker: &BootstrapMember, reply| !founds_no_more(&bootstrap_member, speaker, &reply);
        assert!(stands(&bootstrap_member, promised_to(std::slice::from_ref(&bootstrap_member))));
        assert!(stands(&other, promised_to(std::slice::from_ref(&other))), "another node speaks");
        assert!(
            !stands(&bootstrap_member, promised_to(std::slice::from_ref(&other))),
            "it gave way"
        );
        assert!(!stands(&bootstrap_member, promised_to(&[])), "it was released itself");
        assert!(!stands(&new_incarnation, promised_to(&[])), "its directory was lost");
        let founded = HelloReply { cluster: "cluster".to_owned(), ..Default::default() };
        assert!(stands(&bootstrap_member, founded), "it has founded");
    }
}
