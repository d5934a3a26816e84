//! How a node comes to belong to a cluster.
//!
//! A cluster is born once, when the expected number of nodes with empty folders have found each
//! other through the seeds. The one with the smallest number founds it, after each of the others
//! promised, durably, to found with no other. A node that finds a living cluster joins it instead.
//! An empty node never founds a second cluster as long as any seed that it reaches belongs to one.
//! Only a node that was told how many found a cluster takes part in that; others join, and wait for
//! their seeds as long as it takes.
//!
//! Nodes may find each other in any order, so that several may set out to found. None can count on
//! the same node as another: a promise is exclusive, and the founder's own is asked for once more
//! at the moment of founding. They do not block each other for ever either: a founder gives way to
//! a smaller number, and a node takes its promise back when it hears, from the very node it
//! promised to, that this one gave way or has a new data folder.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use node_core::config::Config;
use parking_lot::Mutex;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::Peers;
use raft::types::NodeId;

use super::greeting::greet_all;
use super::identity::{Founder, Identity};
use super::levels::check_peer;
use super::waits::Waits;

mod found;
mod join;
mod promise;
mod seen;

use found::found_cluster;
pub(crate) use join::StartOver;
use join::enter;
use promise::founds_no_more;
use seen::Seen;

/// Pause between rounds of greetings.
const ROUND_PAUSE: Duration = Duration::from_millis(100);

/// Returns once this node belongs to a cluster. `waits` says meanwhile what is missing.
///
/// # Errors
/// If a living cluster refuses this node for good, or the identity cannot be written.
pub(crate) async fn belong(
    env: &Env,
    config: &Config,
    identity: &Mutex<Identity>,
    me: &NodeRecord,
    peers: &Arc<Peers>,
    waits: &Waits,
) -> anyhow::Result<()> {
    loop {
        let cluster = identity.lock().cluster().to_owned();
        if !cluster.is_empty() {
            peers.set_cluster(&cluster);
            return Ok(());
        }
        let seen = look_around(env, config, identity, me).await?;
        if let (Seen::Nodes { found, .. }, Some(expected)) = (&seen, config.bootstrap_expect) {
            found_cluster(env, expected, identity, me, found).await?;
        }
        if identity.lock().cluster().is_empty() {
            waits.wait(seen.missing(config.bootstrap_expect));
            tokio::time::sleep(ROUND_PAUSE).await;
        }
    }
}

/// Greets everybody once, and joins a living cluster if there is one.
async fn look_around(
    env: &Env,
    config: &Config,
    identity: &Mutex<Identity>,
    me: &NodeRecord,
) -> anyhow::Result<Seen> {
    let promised_to = identity.lock().promised_to().cloned();
    let promised_to = promised_to.filter(|p| p.incarnation.as_bytes() != me.incarnation);
    let mut addresses: Vec<&str> = config.seeds.iter().map(String::as_str).collect();
    if let Some(promised) = &promised_to
        && !addresses.contains(&promised.peer_address.as_str())
    {
        addresses.push(&promised.peer_address);
    }
    let mut found = BTreeMap::from([(NodeId(me.node_id), me.clone())]);
    let mut silent = Vec::new();
    let mut living = Vec::new();
    for (address, answer) in greet_all(env, &addresses, me).await {
        let (reply, record) = match answer {
            Ok(answer) => answer,
            Err(reason) => {
                silent.push(format!("{address} ({reason})"));
                continue;
            }
        };
        if record.incarnation == me.incarnation {
            continue;
        }
        check_peer(&record)?;
        if record.node_id == me.node_id && (!config.renumber || reply.cluster.is_empty()) {
            anyhow::bail!(
                "{address} also claims to be node {}; every node needs a unique id",
                me.node_id
            );
        }
        if !reply.cluster.is_empty() {
            living.push((address, (reply, record)));
            continue;
        }
        if let Some(promised) = &promised_to
            && founds_no_more(promised, &Founder::of(&record), &reply)
        {
            tracing::info!(
                founder = promised.node_id,
                "withdrew a promise to bootstrap a cluster"
            );
            identity.lock().release(promised)?;
        }
        found.insert(NodeId(record.node_id), record);
    }
    if living.is_empty() {
        return Ok(Seen::Nodes { found, silent });
    }
    enter(env, config, identity, me, &living).await
}
