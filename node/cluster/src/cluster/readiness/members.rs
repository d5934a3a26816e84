//! Finds the other nodes of the cluster through the seeds.

use std::sync::Arc;

use node_core::routing::catalog::CatalogView;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::Peers;
use raft::types::NodeId;

use crate::cluster::greeting::greet_all;

/// The cluster has taken this node out.
#[derive(Debug, thiserror::Error)]
#[error("the cluster rejected this node: {0}")]
pub(crate) struct Removed(pub(super) String);

/// Asks the seeds who they are: addresses may have changed since this node last ran, and the
/// catalog may have gone on without this node.
///
/// # Errors
/// If one says that this node was taken out of the cluster.
pub(crate) async fn find_members(
    env: &Env,
    seeds: &[String],
    me: &NodeRecord,
    peers: &Arc<Peers>,
    catalog: Option<&Arc<CatalogView>>,
) -> anyhow::Result<()> {
    let seeds: Vec<&str> = seeds.iter().map(String::as_str).collect();
    for (_, answer) in greet_all(env, &seeds, me).await {
        if let Ok((reply, record)) = answer
            && reply.cluster == peers.cluster()
            && record.node_id != me.node_id
        {
            if !reply.refusal.is_empty() {
                return Err(Removed(reply.refusal).into());
            }
            peers.told_address(NodeId(record.node_id), &record.peer_address);
            if let Some(catalog) = catalog {
                catalog.group().heard_of_epoch(reply.catalog_epoch);
            }
        }
    }
    Ok(())
}
