//! This node's view of the catalog, the Raft group that records what exists and where.
//!
//! Every node has a replica of the catalog, so a request finds its resource without a network call.
//! That replica may lag. A caller that must not see old data first calls `catch_up`, which gets a
//! read index from the leader and waits until it is applied here. Resources are cached in parsed
//! form (`view.rs`, `views.rs`).

use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use api_wire::arn::Arn;
use bytes::Bytes;
use futures::future::BoxFuture;
use parking_lot::RwLock;
use prost::Message as _;
use raft::command::catalog::{CatalogCommand, CatalogOp, NodeRecord, ResourceKey};
use raft::command::cluster::EnterEpoch;
use raft::group::{BatchPrelude, Group, ProposeError};
use raft::machine::Machine;
use raft::machine::catalog::Catalog;
use raft::peers::pb::frame::Body;
use raft::peers::{Peers, pb};
use raft::types::{GroupId, Millis};
use tokio::time::Instant;

use views::ViewCache;

pub mod pages;
mod view;
mod views;

pub use view::{ParsedResource, Partition, ResourceView, rank, replicas};

/// The timeout for one request to the leader.
const READ_INDEX_TIMEOUT: Duration = Duration::from_secs(1);
const RETRY_PAUSE: Duration = Duration::from_millis(20);

/// Converts a resource's attributes into settings for its state machines. Only the services know
/// the attributes, so they implement this.
pub(crate) trait SettingsSource: Send + Sync {
    /// The command that gives `machine` the settings of its resource, if it has older ones.
    fn newer_settings(&self, key: &ResourceKey, machine: &Machine) -> Option<Bytes>;
}

/// The catalog as this node knows it.
pub struct CatalogView {
    group: Arc<Group>,
    peers: Arc<Peers>,
    views: RwLock<ViewCache>,
    /// This reference is weak, because the services hold this view.
    settings: OnceLock<Weak<dyn SettingsSource>>,
}

impl CatalogView {
    /// Creates a view of this node's catalog replica.
    pub fn new(group: Arc<Group>, peers: Arc<Peers>) -> Arc<CatalogView> {
        Arc::new(CatalogView { group, peers, views: RwLock::default(), settings: OnceLock::new() })
    }

    /// Sets the source of settings. Only the first call counts.
    pub(crate) fn set_settings(&self, settings: Weak<dyn SettingsSource>) {
        let _ = self.settings.set(settings);
    }

    /// The command that gives `machine` the settings of its resource, if it has older ones.
    pub fn newer_settings(&self, key: &ResourceKey, machine: &Machine) -> Option<Bytes> {
        self.settings.get()?.upgrade()?.newer_settings(key, machine)
    }

    pub fn group(&self) -> &Arc<Group> {
        &self.group
    }

    /// Reads the local replica.
    pub fn read<T>(&self, mut read: impl FnMut(&Catalog) -> T) -> T {
        self.group.replica().read(|machine| {
            let catalog = machine.as_catalog();
            read(catalog.expect("the catalog's group holds a catalog"))
        })
    }

    /// The links to the other nodes.
    pub fn peers(&self) -> &Arc<Peers> {
        &self.peers
    }

    /// Returns a resource if the local replica knows it. The answer may be out of date.
    pub fn local_resource<R: ParsedResource>(
        &self,
        key: &ResourceKey,
    ) -> Option<Arc<ResourceView<R>>> {
        let known = self.views.read().get::<ResourceView<R>>(key);
        if let Some(view) = known.filter(|view| view.is_current(self)) {
            return Some(view);
        }
        let view: Arc<ResourceView<R>> = Arc::new(self.read(|c| ResourceView::of(c, key))?);
        let exists = |key: &ResourceKey| self.read(|c| c.resource(key).is_some());
        self.views.write().insert(key.clone(), view.clone(), exists);
        Some(view)
    }

    /// The resource `name` in the account and region of `arn`, if the local replica knows it.
    pub fn resource_at<R: ParsedResource>(
        &self,
        arn: Arn<'_>,
        name: &str,
    ) -> Option<Arc<ResourceView<R>>> {
        self.local_resource(&ResourceKey::new(R::TYPE, arn.account, arn.region, name))
    }

    /// Looks up a resource for an operation on its partitions. The local replica catches up first
    /// if it lacks the resource. A stale record is safe: a name is reused only after its old groups
    /// have closed (`raft/machine/src/catalog/cluster/closings.rs`).
    ///
    /// # Errors
    /// [`ProposeError::NotLeader`] if the catalog has no leader within `timeout`.
    pub async fn resource<R: ParsedResource>(
        &self,
        key: &ResourceKey,
        timeout: Duration,
    ) -> Result<Option<Arc<ResourceView<R>>>, ProposeError> {
        if let Some(view) = self.local_resource(key) {
            return Ok(Some(view));
        }
        self.views.write().remove(key);
        self.catch_up(timeout).await?;
        Ok(self.local_resource(key))
    }

    /// The catalog's current time, which the timestamps in its records are based on.
    pub fn time(&self) -> Millis {
        let time = |machine: &Machine| self.group.time(machine);
        self.group.replica().read(time)
    }

    /// A group's name for operators: its resource as `account/region/name`, if it has one.
    pub fn group_name(&self, group: GroupId) -> String {
        let resource = self.read(|c| Some(c.group(group)?.resource.as_ref()?.to_string()));
        resource.unwrap_or_else(|| match group {
            GroupId::CATALOG => "catalog".to_owned(),
            group => group.to_string(),
        })
    }

    /// The nodes that the catalog knows.
    pub fn nodes(&self) -> Vec<NodeRecord> {
        self.read(|c| c.nodes().cloned().collect())
    }

    /// Returns when the local replica has everything that was acknowledged before the call.
    ///
    /// # Errors
    /// [`ProposeError::NotLeader`] if the catalog has no leader within `timeout`.
    pub fn catch_up(&self, timeout: Duration) -> BoxFuture<'_, Result<(), ProposeError>> {
        Box::pin(async move {
            let caught_up = async {
                loop {
                    if let Some(index) = self.read_index().await {
                        return self.group.wait_applied(index).await;
                    }
                    tokio::time::sleep(RETRY_PAUSE).await;
                }
            };
            let done = tokio::time::timeout(timeout, caught_up).await;
            done.unwrap_or(Err(ProposeError::NotLeader(None)))
        })
    }

    async fn read_index(&self) -> Option<u64> {
        let leadership = self.group.leadership();
        if leadership.leads {
            return self.group.read_index_by_lease().await.ok();
        }
        let link = self.peers.control(leadership.leader?)?;
        match link
            .call(GroupId::CATALOG, Body::ReadIndex(pb::ReadIndex {}), READ_INDEX_TIMEOUT)
            .await
        {
            Ok(Body::ReadIndexReply(reply)) => reply.index,
            _ => None,
        }
    }

    /// Waits for a condition to hold in the local replica. Returns whether it did before `until`.
    pub async fn wait_until(
        &self,
        until: Instant,
        mut condition: impl FnMut(&Catalog) -> bool,
    ) -> bool {
        let mut applied = self.group.replica().applied();
        let wait_until = async {
            loop {
                applied.mark_unchanged();
                if self.read(&mut condition) {
                    return true;
                }
                if applied.changed().await.is_err() {
                    return false;
                }
            }
        };
        tokio::time::timeout_at(until, wait_until).await.unwrap_or(false)
    }
}

/// Returns the prelude that makes a recovered catalog enter `epoch` before any other command. See
/// `raft/machine/src/catalog/cluster/recovery.rs`.
pub fn epoch_prelude(epoch: u64) -> Option<Arc<BatchPrelude>> {
    let enter = move |machine: &Machine| match machine.as_catalog() {
        Some(catalog) if catalog.epoch() < epoch => {
            let command =
                CatalogCommand::new(Bytes::new(), CatalogOp::EnterEpoch(EnterEpoch { epoch }));
            vec![command.encode_to_vec().into()]
        }
        _ => Vec::new(),
    };
    (epoch > 0).then(|| Arc::new(enter) as Arc<BatchPrelude>)
}
