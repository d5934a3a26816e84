//! Makes a node ready: its catalog catches up, and the cluster gets to know where the node is.

use std::sync::Arc;
use std::time::Duration;

use node_core::routing::catalog::CatalogView;
use node_core::routing::router::Router;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::Peers;
use tokio_util::sync::CancellationToken;

use super::check::{check, leaderless};
use super::{Readiness, Removed, find_members};
use crate::cluster::levels;
use crate::cluster::registration::{Registration, register};

/// How often a node that has not caught up greets its seeds.
const LOOK_PAUSE: Duration = Duration::from_millis(500);
const RETRY_PAUSE: Duration = Duration::from_millis(50);

/// A node that starts, and what it takes to become ready.
pub(crate) struct Starting {
    /// What it is to become.
    pub readiness: Readiness,
    /// The outside world.
    pub env: Env,
    /// Where other nodes may be found.
    pub seeds: Vec<String>,
    /// Who this node is.
    pub me: NodeRecord,
    /// Its replica of the catalog.
    pub catalog: Arc<CatalogView>,
    /// Its way to the catalog's leader.
    pub router: Arc<Router>,
    /// Its connections.
    pub peers: Arc<Peers>,
    /// How many nodes founded the cluster, if this one was among them.
    pub founders: usize,
}

impl Starting {
    /// Works until this node is ready, then checks until `end` that it still is.
    ///
    /// # Errors
    /// If the cluster refuses this node.
    pub(crate) async fn achieve(self, end: CancellationToken) -> anyhow::Result<()> {
        match end.run_until_cancelled(self.become_known()).await {
            Some(known) => known?,
            None => return Ok(()),
        }
        self.readiness.set(true);
        tracing::info!(node = self.me.node_id, "ready");
        end.run_until_cancelled(self.keep_checking()).await;
        Ok(())
    }

    /// Returns once the catalog here is up to date and has this node and all founders.
    async fn become_known(&self) -> anyhow::Result<()> {
        loop {
            let caught_up = tokio::select! {
                // Once it has caught up, nobody has to be looked for.
                biased;
                caught_up = self.catalog.catch_up(Duration::MAX) => caught_up,
                refused = self.look_for_members() => return Err(refused),
            };
            if caught_up.is_ok() {
                match self.missing().await? {
                    Missing::Nothing => return Ok(()),
                    // The next look at the catalog tells whether the record is there.
                    Missing::Look => continue,
                    Missing::Others(reason) => self.readiness.waits().wait(reason),
                }
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    /// Greets the seeds until one refuses this node: addresses may have changed since it last ran,
    /// all of them at once, too.
    async fn look_for_members(&self) -> anyhow::Error {
        loop {
            if let Err(refused) = self.find_members().await {
                return refused;
            }
            let reason = leaderless(&self.catalog, &self.peers);
            self.readiness.waits().wait(reason);
            tokio::time::sleep(LOOK_PAUSE).await;
        }
    }

    async fn find_members(&self) -> anyhow::Result<()> {
        let catalog = Some(&self.catalog);
        find_members(&self.env, &self.seeds, &self.me, &self.peers, catalog).await
    }

    /// Registers this node if its record is missing, else looks for the founders.
    async fn missing(&self) -> anyhow::Result<Missing> {
        if levels::is_registered(&self.catalog, &self.me) {
            // With fewer nodes known, a queue would get too few replicas.
            let known = self.catalog.read(|c| c.nodes().count() + c.removed());
            let founders = self.founders;
            return Ok(if known >= founders {
                Missing::Nothing
            } else {
                Missing::Others(format!("{known} of {founders} bootstrap nodes have started"))
            });
        }
        match register(&self.router, levels::registration(&self.catalog, &self.me)).await {
            Ok(()) => Ok(Missing::Look),
            Err(Registration::Removed(reason)) => Err(Removed(reason).into()),
            Err(Registration::Refused(reason)) => {
                anyhow::bail!("the cluster rejected this node: {reason}")
            }
            Err(Registration::NotNow(reason)) => Ok(Missing::Others(format!(
                "the catalog rejected this node's registration: {reason}"
            ))),
        }
    }

    /// Checks whether the node is still ready. Never returns: a node that was taken out of the
    /// cluster has nothing to do but to wait for its end.
    async fn keep_checking(&self) {
        check(&self.readiness, &self.catalog, || self.find_members()).await;
        tracing::warn!("this node was removed from the cluster; it is idle and can be stopped");
        self.readiness.lost();
        std::future::pending::<()>().await;
    }
}

/// What the catalog lacks before this node is ready.
enum Missing {
    Nothing,
    /// This node's record was just written.
    Look,
    /// Something that others have to do; the reason is for an operator.
    Others(String),
}
