//! Raises the cluster's level, on the node that leads the catalog.

use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use raft::command::catalog::{CatalogAnswer, CatalogOp};
use raft::command::cluster::RaiseLevel;
use raft::level::Level;
use raft::planted::{Bug, planted};

/// Proposes the level that all nodes know, if it is higher than the cluster's.
pub(super) async fn step(internal: &InternalClient) {
    let Some(to) = due(&internal.catalog) else {
        return;
    };
    match internal
        .catalog(CatalogOp::RaiseLevel(RaiseLevel { to: to.0 }))
        .await
    {
        Ok(CatalogAnswer::Done(_)) => {
            tracing::info!(level = %to, "raised the cluster's feature level")
        }
        Ok(answer) => {
            tracing::info!(level = %to, ?answer, "cannot raise the cluster's feature level yet")
        }
        Err(error) => {
            tracing::debug!(level = %to, %error, "the catalog was not asked for a higher level")
        }
    }
}

fn due(catalog: &CatalogView) -> Option<Level> {
    // No lease is needed: the log decides. A cluster of one node has none.
    if !catalog.group().leads_with_all() {
        return None;
    }
    if planted(Bug::LevelTooEarly) {
        return (catalog.read(|c| c.level()) < Level::LATEST).then_some(Level::LATEST);
    }
    let (voters, learners) = catalog.group().members();
    catalog.read(|c| {
        // A founder votes before it has registered: of what it knows, nothing is known yet.
        let are_registered = voters.union(&learners).all(|node| c.node(*node).is_some());
        let (known, held) = c.level_of_nodes();
        (are_registered && held.is_empty() && known > c.level()).then_some(known)
    })
}
