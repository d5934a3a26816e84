//! Founds a cluster.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::pb::HelloRequest;
use raft::types::NodeId;

use crate::cluster::greeting::{greet, hello};
use crate::cluster::identity::{Founder, Identity};

/// Founds a cluster with those who promise, if they are enough. Only the smallest number sets out
/// to, but who did goes on whatever nodes appear later.
pub(super) async fn found_cluster(
    env: &Env,
    expected: usize,
    identity: &Mutex<Identity>,
    me: &NodeRecord,
    found: &BTreeMap<NodeId, NodeRecord>,
) -> anyhow::Result<()> {
    if found.len() < expected {
        return Ok(());
    }
    let itself = Founder::of(me);
    let smallest = found.first_key_value().map(|(id, _)| id.0) == Some(me.node_id);
    let promised_to = identity.lock().promised_to().cloned();
    if promised_to.is_none() && !smallest {
        return Ok(());
    }
    if !identity.lock().promise(&itself)? {
        return Ok(());
    }
    let mut members = vec![itself];
    for other in found.values().filter(|o| o.node_id != me.node_id) {
        if members.len() == expected {
            break;
        }
        let request = HelloRequest {
            found: true,
            ..hello(me)
        };
        if let Ok((reply, record)) = greet(env, &other.peer_address, request).await
            && reply.promised
            && record.incarnation == other.incarnation
        {
            members.push(Founder::of(&record));
        }
    }
    if members.len() < expected {
        return Ok(());
    }
    members.sort_by_key(|m| m.node_id);
    let cluster = format!("{:016x}{:016x}", env.random.next_u64(), env.random.next_u64());
    let nodes = members.len();
    if identity.lock().found(&cluster, members)? {
        tracing::info!(cluster, nodes, "bootstrapped a new cluster");
    }
    Ok(())
}
