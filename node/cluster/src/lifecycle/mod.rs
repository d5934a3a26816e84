//! The lifecycle of a node. It opens its data directory, joins its cluster, serves, and transfers
//! its leaderships before it stops.
//!
//! A node may restart within one process, and each run is an incarnation. An incarnation ends, for
//! example, when the node gets a new id or the catalog is recovered without this node's replica.

use std::sync::Arc;
use std::time::Duration;

use futures::future::BoxFuture;
use node_core::config::NodeConfig;
use node_core::edge::{http, not_ready};
use node_core::journal::{Journal, JournalKind};
use node_core::routing::catalog::CatalogView;
use node_core::service::ServiceRegistry;
use parking_lot::Mutex;
use raft::env::Env;
use raft::groups::{GroupFault, Groups, StartError};
use raft::types::GroupId;
use raft::wal::WalError;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::cluster::bootstrap::StartOver;
use crate::cluster::identity::{KnownPeer, NodeIdentity, retry_while_disk_full};
use crate::cluster::readiness::NodeRemoved;
use crate::cluster::shutdown;

mod background;
mod core;
mod handle;
mod join;
mod tasks;

pub use self::core::open_store;
use self::core::{NodeParts, NodePorts};
pub use handle::NodeHandle;
use join::JoinedNode;
use tasks::NodeTasks;

/// Pause before the next incarnation while the previous one's connections still hold the log.
const IN_USE_PAUSE: Duration = Duration::from_millis(250);
/// Time allowed for connections to notice that an incarnation has ended.
const END_MAX: Duration = Duration::from_secs(10);
/// How long a stopping node waits for its last events to be written.
const JOURNAL_CLOSE_TIMEOUT: Duration = Duration::from_secs(2);

/// Runs a node until its handle stops it, then transfers its leaderships and returns.
///
/// # Errors
/// If the node cannot start, its cluster rejects it, or its disk fails. It must not continue then.
///
/// The future is boxed so that the node is compiled once. Otherwise each crate that awaits an
/// `async fn` would compile it again, with everything that it calls.
pub fn run(
    config: NodeConfig,
    registry: Arc<dyn ServiceRegistry>,
    mut env: Env,
    handle: NodeHandle,
) -> BoxFuture<'static, anyhow::Result<()>> {
    Box::pin(async move {
        if let Some(keys) = &config.master_keys {
            NodeIdentity::encrypt_if_new(&env, &config.data_dir, config.node_id, keys)?;
            env.cipher = NodeIdentity::unlock(&env, &config.data_dir, keys)?;
        }
        let journal = start_journal(&config, &env);
        let outcome = run_incarnations(config, registry, env, &journal, &handle).await;
        journal.close(JOURNAL_CLOSE_TIMEOUT).await;
        outcome
    })
}

/// The journal touches the disk at its first event, which comes after the data directory has been
/// checked and locked.
fn start_journal(config: &NodeConfig, env: &Env) -> Journal {
    if !config.keeps_journal {
        return Journal::default();
    }
    Journal::start(config.data_dir.join("journal"), env.cipher.clone()).unwrap_or_else(|error| {
        tracing::warn!(%error, "could not start the journal; events are not recorded");
        Journal::default()
    })
}

async fn run_incarnations(
    config: NodeConfig,
    registry: Arc<dyn ServiceRegistry>,
    env: Env,
    journal: &Journal,
    handle: &NodeHandle,
) -> anyhow::Result<()> {
    let mut last_end: Option<Instant> = None;
    loop {
        match run_incarnation(config.clone(), registry.clone(), env.clone(), journal, handle).await
        {
            // The previous incarnation's connections have not closed yet.
            Err(error)
                if is_in_use(&error) && last_end.is_some_and(|end| end.elapsed() < END_MAX) =>
            {
                tokio::time::sleep(IN_USE_PAUSE).await;
                continue;
            }
            Err(error) if error.is::<StartOver>() => tracing::info!("{error}"),
            // The next incarnation waits for an operator's retry. Its admin port reports why.
            Err(error) if is_without_catalog(&error) => tracing::error!("{error}"),
            Err(error) if error.is::<Superseded>() => tracing::warn!("{error}"),
            Err(error) if error.is::<NodeRemoved>() && config.renumber => {
                tracing::warn!("{error}; discarding its data and joining as a new node");
                NodeIdentity::open(&env, &config.data_dir, config.node_id)?.mark_removed()?;
            }
            ended => return ended,
        }
        last_end = Some(Instant::now());
    }
}

/// Runs one incarnation of a node, under one node id.
async fn run_incarnation(
    config: NodeConfig,
    registry: Arc<dyn ServiceRegistry>,
    env: Env,
    journal: &Journal,
    handle: &NodeHandle,
) -> anyhow::Result<()> {
    let core = NodeParts::open(config, registry, env, journal)?;
    let NodePorts { api, peers, admin } = core.bind().await?;
    let node = format!("node {}", core.this_node.node_id);
    journal.record(JournalKind::Node, |event| {
        event.of("started", &node).with("version", &core.this_node.version)
    });
    // `stop` begins the shutdown; `end` ends everything that must work during it.
    let end = CancellationToken::new();
    let _end_with_this_function = end.clone().drop_guard();
    let mut tasks = NodeTasks::new(end.clone());
    let admin = core.start(&mut tasks, peers, admin).await;
    let gate = http::RequestGate::of_api(&core.config);
    let member = tokio::select! {
        // A stop that was already requested takes priority.
        biased;
        () = handle.stop.cancelled() => return Ok(()),
        member = core.join() => member?,
        () = not_ready::reject(&core.env, &core.registry, &api, &gate) => {
            anyhow::bail!("the API listener stopped unexpectedly")
        }
    };
    admin.set_joined(member.catalog.clone(), member.services.clone());
    member.start(&mut tasks);
    let drain = member.serve(&mut tasks, api, handle);
    let outcome = tokio::select! {
        // A fault ends the node even while it is being asked to stop.
        biased;
        fault = core.groups.wal().until_failed() => Err(anyhow::anyhow!("the log failed: {fault}")),
        error = tasks.failed() => Err(error),
        superseded = follow_catalog(&member.catalog, &core.identity) => {
            superseded.and_then(|epoch| Err(Superseded(epoch).into()))
        }
        () = handle.abort.cancelled() => Ok(()),
        () = handle.stop.cancelled() => {
            core.readiness.set_leaving();
            shutdown::hand_over(&core.groups, &core.peers).await;
            drain.cancel();
            shutdown::drained(&core.live.requests).await;
            Ok(())
        }
    };
    let outcome = match outcome {
        Err(error) => Err(reason(&core.groups, error).await),
        ended => ended,
    };
    journal.record(JournalKind::Node, |event| match &outcome {
        Ok(()) => event.of("stopped", &node),
        Err(error) => event.of("stopped", &node).with("reason", format_args!("{error:#}")),
    });
    end.cancel();
    core.groups.shutdown().await;
    tasks.shutdown().await;
    outcome
}

impl JoinedNode {
    /// Serves clients until the returned token is cancelled, then finishes in-flight requests.
    fn serve(
        &self,
        tasks: &mut NodeTasks,
        port: http::HttpPort,
        handle: &NodeHandle,
    ) -> CancellationToken {
        let core = &self.core;
        let (readiness, hold) = (core.readiness.clone(), core.hold.clone());
        let drain = CancellationToken::new();
        let stop = http::ShutdownSignals { drain: drain.clone(), end: tasks.end.clone() };
        let frontend = http::ApiFrontend::new(
            core.registry.clone(),
            self.services.clone(),
            Box::new(move || readiness.may_serve() && !hold.is_loading()),
            core.live.requests.clone(),
            &core.config,
            stop,
        );
        let frontend = Arc::new(frontend);
        *handle.frontend.lock() = (Arc::downgrade(&frontend), tasks.end.clone());
        tasks.spawn_safe(frontend.run(port));
        drain
    }
}

/// The catalog entered a later epoch without this node's replica. The node restarts and rejoins.
#[derive(Debug, thiserror::Error)]
#[error("the catalog was recovered in epoch {0}; discarding this node's replica and rejoining")]
struct Superseded(u64);

fn is_in_use(error: &anyhow::Error) -> bool {
    matches!(error.downcast_ref(), Some(StartError::Wal(WalError::Locked(_))))
}

fn is_without_catalog(error: &anyhow::Error) -> bool {
    let fault = error.downcast_ref::<GroupFault>();
    fault.is_some_and(|fault| fault.is_quarantined)
}

/// Waits until the catalog has a later epoch than the local replica, then saves and returns it.
async fn follow_catalog(
    catalog: &CatalogView,
    identity: &Mutex<NodeIdentity>,
) -> anyhow::Result<u64> {
    let epoch = catalog.group().superseded().await;
    let known = || {
        let nodes = catalog
            .nodes()
            .into_iter()
            .map(|node| KnownPeer { node_id: node.node_id, peer_address: node.peer_address });
        nodes.collect()
    };
    retry_while_disk_full(|| identity.lock().enter_catalog_epoch(epoch, known())).await?;
    Ok(epoch)
}

/// Finds the real reason why an incarnation ended. A task that follows a failing catalog may exit
/// before the quarantine is recorded.
async fn reason(groups: &Groups, error: anyhow::Error) -> anyhow::Error {
    // Log and store faults are reported by the task that hit them.
    let _ = groups.handle_faults().await;
    match groups.quarantine_of(GroupId::CATALOG) {
        Some(quarantine) => GroupFault {
            group: quarantine.group,
            reason: quarantine.broken.reason,
            is_quarantined: true,
        }
        .into(),
        None => error,
    }
}
