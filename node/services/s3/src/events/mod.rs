//! Event notifications: from a write to a queue, a topic or a function.
//!
//! A bucket's rules are in its catalog record (`configure.rs`). A write that matches one is
//! bracketed by two log entries (`intent.rs`) in the group of the bucket's account and region
//! (`raft::machine::events`). That group's leader delivers (`sender.rs`), and finishes what lost
//! writers began (`settler.rs`). That includes their multipart uploads (`uploads.rs`).

use std::sync::Arc;
use std::time::Duration;

use api_s3::notification::{EventType, NotificationRule, S3EventRecord};
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use bytes::Bytes;
use node_core::access::Requester;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use node_core::service::Backend;
use node_core::service::destinations::Destinations;
use node_core::workers::Workers;
use node_object_store::{self as store, ObjectInfo, ObjectStore};
use raft::command::catalog::{CreateResource, ResourceKey, ResourceType};
use raft::command::events::{BucketEvent, EntryNumbers, EventsOp};
use raft::env::Env;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::events::EventsMachine as State;
use raft::types::{GroupId, Millis};

use crate::bucket::GatewayBucket;
use crate::metrics::EventTotals;

pub(crate) mod configure;
mod intent;
mod sender;
mod settler;
mod uploads;

pub(crate) use intent::{WriteCause, WrittenObject};

/// The attribute of a bucket's record that holds its rules, as JSON.
const RULES: &str = "Notifications";

/// Raises and delivers events.
#[derive(Clone)]
pub(crate) struct BucketEvents {
    env: Env,
    internal: InternalClient,
    groups: Arc<Groups>,
    destinations: Destinations,
    store: Arc<dyn ObjectStore>,
    timeout: Duration,
    /// The replicas of a new group.
    replicas: u32,
    pub(crate) totals: Arc<EventTotals>,
}

impl BucketEvents {
    pub(crate) fn new(backend: &Backend, store: Arc<dyn ObjectStore>) -> BucketEvents {
        BucketEvents {
            env: backend.env.clone(),
            internal: backend.internal(),
            groups: backend.groups.clone(),
            destinations: backend.destinations.clone(),
            store,
            timeout: backend.limits.timeout,
            replicas: backend.partitions.replicas,
            totals: Arc::default(),
        }
    }

    pub(crate) fn add_workers(&self, workers: &mut Workers) {
        workers.add(sender::EventSender(self.clone()));
        workers.add(settler::IntentSettler(self.clone()));
    }

    /// The intents and events in the groups that this node leads.
    pub(crate) fn backlog(&self) -> usize {
        let led_group = self.groups.list().into_iter().filter(|group| group.leadership().leads);
        led_group.map(|group| read(&group, State::backlog)).sum()
    }

    fn group_of(&self, bucket: &GatewayBucket) -> Option<GroupId> {
        let (resource, catalog) = (resource_of(bucket), &self.internal.catalog);
        catalog.read(|c| c.resource(&resource)?.partitions.first().copied()).map(GroupId)
    }

    fn led_group(&self, id: GroupId) -> Option<Arc<Group>> {
        self.groups.get(id).filter(|group| group.leadership().leads)
    }

    /// Sends a command that is safe to repeat.
    async fn send(&self, group: GroupId, op: EventsOp) -> Result<(), RouteError> {
        self.internal.events(group, Bytes::new(), op).await.map(drop)
    }

    /// Reserves a sequencer for each intent, and returns the first. Look at the objects only after
    /// this: a write that the look misses then gets a higher one.
    async fn reserve(&self, group: GroupId, intents: &[u64]) -> Result<u64, RouteError> {
        let reserve = EventsOp::Reserve(EntryNumbers { numbers: intents.to_vec() });
        Ok(self.internal.events(group, Bytes::new(), reserve).await?.first)
    }

    /// Looks up an object, or its version unless that is empty.
    async fn stat(
        &self,
        bucket: &str,
        key: &str,
        version: &str,
    ) -> Result<Option<ObjectInfo>, ApiError> {
        let stat =
            store::stat(&*self.store, bucket, key, Some(version).filter(|id| !id.is_empty()));
        let answer = tokio::time::timeout(self.timeout, stat);
        answer.await.map_err(|_| service_unavailable())?
    }
}

/// Reads a group's events. A group of another kind has none.
fn read<T: Default>(group: &Group, read: impl Fn(&State) -> T) -> T {
    group.replica().read(|machine| machine.as_events().map(&read).unwrap_or_default())
}

/// The resource whose group has the events of a bucket.
fn resource_of(bucket: &GatewayBucket) -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::BucketEvents.into(),
        account: bucket.owner.clone(),
        region: bucket.region.clone(),
        // No queue, topic or stream can have this name.
        name: "s3:events".to_owned(),
    }
}

/// The command that creates that resource, unless it exists.
fn new_group(bucket: &GatewayBucket, replicas: u32) -> CreateResource {
    let key = Some(resource_of(bucket));
    CreateResource { key, partitions: 1, replicas, ..CreateResource::default() }
}

pub(crate) fn rules_of(bucket: &GatewayBucket) -> Vec<NotificationRule> {
    bucket.setting(RULES).unwrap_or_default()
}

/// S3, acting for the bucket of a record.
fn sender(bucket: &str, record: &S3EventRecord) -> Requester {
    let source = record.bucket_arn(bucket);
    Requester::service_in("s3.amazonaws.com", &source, &record.owner, &record.region)
}

fn event(rule: &NotificationRule, bucket: &str, key: &str, record: &S3EventRecord) -> BucketEvent {
    // A destination takes events only in order, so it must not have a second spelling.
    let arn = Arn::parse(&rule.destination);
    let arn =
        arn.map(|arn| Arn::new(arn.service, arn.region, arn.account, arn.resource).to_string());
    BucketEvent {
        destination: arn.unwrap_or_default(),
        object: format!("{bucket}/{key}"),
        state: String::new(),
        details: to_json(record),
    }
}

/// The event of an intent whose write has happened.
fn completed(
    intent: &BucketEvent,
    size: u64,
    etag: &str,
    version: String,
    time: Millis,
) -> BucketEvent {
    let etag = etag.trim_matches('"').to_owned();
    let record = S3EventRecord { size, etag, version, time_ms: time.0, ..record_of(intent) };
    let name = record.kind.map_or("", EventType::name);
    BucketEvent {
        state: format!("{name} {} {}", record.etag, record.version),
        details: to_json(&record),
        ..intent.clone()
    }
}

/// An event's bucket and key.
fn bucket_and_key(event: &BucketEvent) -> (&str, &str) {
    event.object.split_once('/').unwrap_or_default()
}

fn record_of(event: &BucketEvent) -> S3EventRecord {
    serde_json::from_str(&event.details).unwrap_or_default()
}

fn to_json(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("rules and records have no maps")
}

fn api_error(error: RouteError) -> ApiError {
    match error {
        RouteError::Busy(_) => api_s3::errors::slow_down(),
        _ => service_unavailable(),
    }
}
