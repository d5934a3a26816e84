//! Tracks whether this node is ready for clients.
//!
//! A ready node belongs to a cluster, has an up-to-date catalog, can append to its log, and has
//! registered its address. The check repeats, so that load balancers avoid an isolated node. Such a
//! node still serves the requests that arrive, because their group may have a majority.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use node_core::routing::catalog::CatalogView;
use node_core::routing::router::Router;
use parking_lot::Mutex;
use raft::command::catalog::NodeRecord;
use raft::env::Env;
use raft::peers::Peers;
use raft::types::NodeId;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;
use tonic_health::ServingStatus;

use super::blockers::ReadinessBlockers;
use super::feature_levels;
use super::handshake_client::greet_all;
use super::registration::{RegistrationError, register};

/// Consecutive failed checks that make the node unready. An election causes fewer.
const FAILURES_MAX: u32 = 3;

/// Interval between handshakes with the seeds while the node has not caught up.
const HANDSHAKE_INTERVAL: Duration = Duration::from_millis(500);
const RETRY_PAUSE: Duration = Duration::from_millis(50);

/// How often a ready node is checked, and how long one check may take.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// A shared handle to the node's readiness.
#[derive(Clone, Default)]
pub struct Readiness(Arc<State>);

#[derive(Default)]
struct State {
    ready: AtomicBool,
    was_ready: AtomicBool,
    leaving: AtomicBool,
    blockers: ReadinessBlockers,
    foreign_seeds: Mutex<Vec<String>>,
    changed: Notify,
}

impl Readiness {
    /// The reason why the node is not ready.
    pub(crate) fn blockers(&self) -> &ReadinessBlockers {
        &self.0.blockers
    }

    /// Seeds that were found to belong to another cluster.
    pub(crate) fn foreign_seeds(&self) -> Vec<String> {
        self.0.foreign_seeds.lock().clone()
    }

    pub(crate) fn set_foreign_seeds(&self, seeds: Vec<String>) {
        *self.0.foreign_seeds.lock() = seeds;
    }

    /// The body of `/health/ready`.
    pub fn text(&self) -> String {
        if self.is_ready() {
            return "ready\n".to_owned();
        }
        let leaving = self.0.leaving.load(Ordering::Acquire);
        let reason = match self.0.blockers.reason() {
            _ if leaving => ": the node is leaving".to_owned(),
            Some(reason) => format!(": {reason}"),
            None => String::new(),
        };
        format!("not ready{reason}\n")
    }

    /// Whether clients should be routed to this node.
    pub fn is_ready(&self) -> bool {
        self.0.ready.load(Ordering::Acquire) && !self.0.leaving.load(Ordering::Acquire)
    }

    /// Whether to serve incoming requests. Stays true once the node has been ready.
    pub(crate) fn may_serve(&self) -> bool {
        self.0.was_ready.load(Ordering::Acquire)
    }

    /// Marks the node as leaving. It will not be ready again.
    pub(crate) fn set_leaving(&self) {
        self.0.leaving.store(true, Ordering::Release);
        self.0.changed.notify_waiters();
    }

    fn set(&self, ready: bool) {
        if ready {
            self.0.blockers.end();
        }
        self.0.was_ready.fetch_or(ready, Ordering::AcqRel);
        self.0.ready.store(ready, Ordering::Release);
        self.0.changed.notify_waiters();
    }

    /// Records the outcome of a check. `failures` counts consecutive failures.
    fn checked(&self, passed: bool, failures: &mut u32) {
        *failures = if passed { 0 } else { failures.saturating_add(1) };
        let was = self.0.ready.load(Ordering::Acquire);
        if passed && !was {
            tracing::info!("ready again");
            self.set(true);
        } else if *failures >= FAILURES_MAX && was {
            tracing::warn!("not ready: this node cannot follow the catalog");
            self.set(false);
        }
    }

    /// The standard gRPC health service, which reports the same readiness.
    pub(crate) async fn grpc_health(&self, end: CancellationToken) -> tonic::service::Routes {
        let (reporter, service) = tonic_health::server::health_reporter();
        reporter.set_service_status("", ServingStatus::NotServing).await;
        let state = self.clone();
        tokio::spawn(end.run_until_cancelled_owned(async move {
            loop {
                let changed = state.0.changed.notified();
                tokio::pin!(changed);
                // From here on no change is missed.
                changed.as_mut().enable();
                let status = if state.is_ready() {
                    ServingStatus::Serving
                } else {
                    ServingStatus::NotServing
                };
                reporter.set_service_status("", status).await;
                changed.await;
            }
        }));
        tonic::service::Routes::new(service)
    }
}

/// Dependencies of the task that makes a starting node ready.
pub(crate) struct StartupTask {
    /// The readiness to update.
    pub readiness: Readiness,
    /// The node's environment.
    pub env: Env,
    /// The seed addresses.
    pub seeds: Vec<String>,
    /// This node's record.
    pub this_node: NodeRecord,
    /// Its replica of the catalog.
    pub catalog: Arc<CatalogView>,
    /// Routes commands to the catalog's leader.
    pub router: Arc<Router>,
    /// Its connections.
    pub peers: Arc<Peers>,
    /// The number of bootstrap members, if this node is one of them.
    pub bootstrap_members: usize,
}

impl StartupTask {
    /// Works until this node is ready, then checks until `end` that it still is.
    ///
    /// # Errors
    /// If the cluster rejects this node.
    pub(crate) async fn run(self, end: CancellationToken) -> anyhow::Result<()> {
        match end.run_until_cancelled(self.wait_until_registered()).await {
            Some(known) => known?,
            None => return Ok(()),
        }
        self.readiness.set(true);
        tracing::info!(node = self.this_node.node_id, "ready");
        end.run_until_cancelled(self.keep_checking()).await;
        Ok(())
    }

    /// Returns once the local catalog is up to date and lists this node and all bootstrap members.
    async fn wait_until_registered(&self) -> anyhow::Result<()> {
        loop {
            let caught_up = tokio::select! {
                // Once the catalog has caught up, the seeds are not needed.
                biased;
                caught_up = self.catalog.catch_up(Duration::MAX) => caught_up,
                rejected = self.poll_seeds() => return Err(rejected),
            };
            if caught_up.is_ok() {
                match self.missing().await? {
                    Missing::Nothing => return Ok(()),
                    // The next iteration checks that the record has arrived.
                    Missing::OwnRecord => continue,
                    Missing::OtherNodes(reason) => self.readiness.blockers().wait(reason),
                }
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    /// Polls the seeds until one rejects this node. Any or all addresses may have changed since it
    /// last ran.
    async fn poll_seeds(&self) -> anyhow::Error {
        loop {
            if let Err(rejected) = self.find_members().await {
                return rejected;
            }
            let reason = leaderless(&self.catalog, &self.peers);
            self.readiness.blockers().wait(reason);
            tokio::time::sleep(HANDSHAKE_INTERVAL).await;
        }
    }

    async fn find_members(&self) -> anyhow::Result<()> {
        let catalog = Some(&self.catalog);
        find_members(&self.env, &self.seeds, &self.this_node, &self.peers, catalog).await
    }

    /// Registers this node if its record is missing, and otherwise checks for the bootstrap
    /// members.
    async fn missing(&self) -> anyhow::Result<Missing> {
        if feature_levels::is_registered(&self.catalog, &self.this_node) {
            // With fewer nodes known, a queue would get too few replicas.
            let known = self.catalog.read(|c| c.nodes().count() + c.removed_node_count());
            let bootstrap_members = self.bootstrap_members;
            return Ok(if known >= bootstrap_members {
                Missing::Nothing
            } else {
                Missing::OtherNodes(format!(
                    "{known} of {bootstrap_members} bootstrap nodes have started"
                ))
            });
        }
        match register(&self.router, feature_levels::registration(&self.catalog, &self.this_node))
            .await
        {
            Ok(()) => Ok(Missing::OwnRecord),
            Err(RegistrationError::Removed(reason)) => Err(NodeRemoved(reason).into()),
            Err(RegistrationError::Rejected(reason)) => {
                anyhow::bail!("the cluster rejected this node: {reason}")
            }
            Err(RegistrationError::Retryable(reason)) => Ok(Missing::OtherNodes(format!(
                "the catalog rejected this node's registration: {reason}"
            ))),
        }
    }

    /// Keeps checking readiness. Never returns: a removed node idles until it is stopped.
    async fn keep_checking(&self) {
        check(&self.readiness, &self.catalog, || self.find_members()).await;
        tracing::warn!("this node was removed from the cluster; it is idle and can be stopped");
        self.readiness.set_leaving();
        std::future::pending::<()>().await;
    }
}

/// The catalog state that this node still needs to be ready.
enum Missing {
    Nothing,
    /// This node's record was just written.
    OwnRecord,
    /// Other nodes must act. The string explains this to an operator.
    OtherNodes(String),
}

/// Checks periodically that the catalog can catch up with its leader. If it cannot, peers may have
/// moved, so this asks the seeds. Returns when this node has been removed.
async fn check<F: Future<Output = anyhow::Result<()>>>(
    readiness: &Readiness,
    catalog: &CatalogView,
    find_members: impl Fn() -> F,
) {
    let this_node = catalog.group().node_id().0;
    let mut interval = catalog.group().cadence().every(CHECK_INTERVAL);
    let mut failures = 0;
    loop {
        interval.tick().await;
        let is_stalled = catalog.group().is_log_stalled();
        let passed = !is_stalled && catalog.catch_up(CHECK_INTERVAL).await.is_ok();
        readiness.checked(passed, &mut failures);
        if failures >= FAILURES_MAX {
            readiness.blockers().wait(if is_stalled {
                "the disk is full, and the log cannot accept entries".to_owned()
            } else {
                leaderless(catalog, catalog.peers())
            });
        }
        if catalog.read(|c| c.is_removed(this_node)) {
            return;
        }
        // A seed may know of the removal before the local catalog does.
        if failures >= FAILURES_MAX && find_members().await.is_err() {
            return;
        }
    }
}

/// Describes the likely reason why the catalog cannot catch up.
fn leaderless(catalog: &CatalogView, peers: &Peers) -> String {
    let group = catalog.group();
    let (voters, _) = group.members();
    let disconnected = voters.iter().filter(|node| !peers.is_connected(**node));
    let disconnected = disconnected.map(|node| {
        let address = peers.address(*node).unwrap_or_else(|| "address unknown".to_owned());
        format!("node {node} ({address})")
    });
    let disconnected: Vec<String> = disconnected.collect();
    let leader = match group.leadership().leader {
        Some(leader) => format!("waiting for the catalog's leader, node {leader}"),
        None => "waiting for the catalog to elect a leader".to_owned(),
    };
    if disconnected.is_empty() {
        return leader;
    }
    format!("{leader}; no connection to {}", disconnected.join(", "))
}

/// The cluster has removed this node.
#[derive(Debug, thiserror::Error)]
#[error("the cluster rejected this node: {0}")]
pub(crate) struct NodeRemoved(String);

/// Refreshes peer addresses and the catalog epoch from the seeds. Both may have changed since this
/// node last ran.
///
/// # Errors
/// If a seed reports that this node was removed.
pub(crate) async fn find_members(
    env: &Env,
    seeds: &[String],
    this_node: &NodeRecord,
    peers: &Arc<Peers>,
    catalog: Option<&Arc<CatalogView>>,
) -> anyhow::Result<()> {
    let seeds: Vec<&str> = seeds.iter().map(String::as_str).collect();
    for (_, answer) in greet_all(env, &seeds, this_node).await {
        if let Ok((reply, record)) = answer
            && reply.cluster == peers.cluster()
            && record.node_id != this_node.node_id
        {
            if !reply.rejection.is_empty() {
                return Err(NodeRemoved(reply.rejection).into());
            }
            peers.set_announced_address(NodeId(record.node_id), &record.peer_address);
            if let Some(catalog) = catalog {
                catalog.group().note_epoch(reply.catalog_epoch);
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn readiness_follows_the_checks_until_the_node_leaves() {
        let readiness = Readiness::default();
        let mut failures = 0;
        assert!(!readiness.is_ready() && !readiness.may_serve());
        readiness.set(true);
        for passed in [false, false, true, false, false] {
            readiness.checked(passed, &mut failures);
            assert!(readiness.is_ready(), "never three failures in a row");
        }
        readiness.checked(false, &mut failures);
        assert!(!readiness.is_ready() && readiness.may_serve());
        readiness.checked(true, &mut failures);
        assert!(readiness.is_ready());
        readiness.set_leaving();
        readiness.checked(true, &mut failures);
        assert!(!readiness.is_ready() && readiness.may_serve());
    }
}
