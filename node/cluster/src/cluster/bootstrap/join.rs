//! Joins a living cluster.

use std::collections::BTreeSet;

use node_core::config::Config;
use parking_lot::Mutex;
use prost::Message;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::pb::{HelloReply, HelloRequest};
use raft::types::NodeId;

use super::seen::Seen;
use crate::cluster::greeting::{Answer, greet, hello};
use crate::cluster::identity::{Founder, Identity};

/// Joins the cluster that these seeds belong to, by the first that takes this node in.
pub(super) async fn enter(
    env: &Env,
    config: &Config,
    identity: &Mutex<Identity>,
    me: &NodeRecord,
    living: &[(&str, Answer)],
) -> anyhow::Result<Seen> {
    let clusters: BTreeSet<&str> = living
        .iter()
        .map(|(_, (reply, _))| reply.cluster.as_str())
        .collect();
    if clusters.len() > 1 {
        let seed =
            |(address, (reply, _)): &(&str, Answer)| format!("{address} to {}", reply.cluster);
        return Ok(Seen::Clusters(living.iter().map(seed).collect()));
    }
    for (address, (reply, _)) in living {
        join(env, config, identity, me, address, reply).await?;
        if !identity.lock().cluster().is_empty() {
            break;
        }
    }
    Ok(Seen::Cluster(living[0].0.to_owned()))
}

/// The node begins anew, with what its identity says now.
#[derive(Debug, thiserror::Error)]
#[error("restarting this node")]
pub(crate) struct StartOver;

/// Enters the living cluster that answers at `seed`: as one of its founders, or as a new member.
async fn join(
    env: &Env,
    config: &Config,
    identity: &Mutex<Identity>,
    me: &NodeRecord,
    seed: &str,
    reply: &HelloReply,
) -> anyhow::Result<()> {
    if reply.promised {
        let members = reply
            .members
            .iter()
            .filter_map(|m| NodeRecord::decode(m.clone()).ok());
        let founders = members.map(|m| Founder::of(&m)).collect();
        identity.lock().belong(&reply.cluster, founders)?;
        tracing::info!(
            cluster = reply.cluster,
            "this node is a bootstrap member of its cluster"
        );
        return Ok(());
    }
    let request = HelloRequest {
        join: true,
        renumber: config.renumber,
        ..hello(me)
    };
    let Ok((answer, _)) = greet(env, seed, request).await else {
        return Ok(());
    };
    if !answer.refusal.is_empty() {
        anyhow::bail!("the cluster rejected this node: {}", answer.refusal);
    }
    if answer.joined && answer.number != 0 && answer.number != me.node_id {
        let number = NodeId(answer.number);
        identity.lock().belong_as(number, &answer.cluster)?;
        tracing::info!(cluster = answer.cluster, %number, "joined an existing cluster under another node id");
        return Err(StartOver.into());
    }
    if answer.joined {
        identity.lock().belong(&answer.cluster, Vec::new())?;
        tracing::info!(cluster = answer.cluster, "joined an existing cluster");
    }
    Ok(())
}
