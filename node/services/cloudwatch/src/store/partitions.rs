//! The cluster's one resource of metrics, and the partition of each series.
//!
//! The top byte of a series' id is its partition. The services' metrics and custom ones have
//! separate partitions, so neither can crowd out the other.

use std::ops::Range;
use std::sync::Arc;

use api_wire::error::{self, ApiError};
use bytes::Bytes;
use node_core::routing::catalog::{ParsedResource, ResourceView};
use node_core::routing::router::{RouteError, RoutedCommand};
use node_core::service::Backend;
use prost::Message;
use raft::command::catalog::{
    CatalogOp, CreateResource, ResourceKey, ResourceRecord, ResourceType,
};
use raft::command::series::{SeriesCommand, SeriesOp, SeriesReply};
use ring::hmac;

use super::key::SeriesKey;

/// The partitions of each class.
pub(super) const PER_CLASS: u64 = 2;
/// The partitions of the `AWS/` namespaces.
pub(super) const SERVICE_PARTITIONS: Range<u64> = 0..PER_CLASS;
pub(super) const ALL: Range<u64> = 0..2 * PER_CLASS;
/// The bits of an id below its partition.
pub(super) const HASH_BITS: u32 = 56;
/// The attribute that keys the hash. Without it, a caller could search for a name that has the id
/// of another account's series.
const SALT: &str = "Salt";

/// The parsed resource.
struct Metrics(hmac::Key);

impl ParsedResource for Metrics {
    const TYPE: ResourceType = ResourceType::Metrics;

    fn parse(record: &ResourceRecord) -> Metrics {
        let salt = record.attributes.get(SALT).map_or("", String::as_str);
        Metrics(hmac::Key::new(hmac::HMAC_SHA256, salt.as_bytes()))
    }
}

/// Sends commands to the partitions.
pub(super) struct MetricPartitions<'a> {
    backend: &'a Backend,
    view: Arc<ResourceView<Metrics>>,
}

impl<'a> MetricPartitions<'a> {
    /// `None` before the cluster's first write.
    pub(super) async fn find(backend: &'a Backend) -> Result<Option<Self>, ApiError> {
        let found = backend.catalog.resource(&resource(), backend.limits.timeout).await;
        let found = found.map_err(|_| error::service_unavailable())?;
        Ok(found.map(|view| MetricPartitions { backend, view }))
    }

    pub(super) async fn find_or_create(backend: &'a Backend) -> Result<Self, ApiError> {
        if let Some(partitions) = MetricPartitions::find(backend).await? {
            return Ok(partitions);
        }
        let create = CatalogOp::CreateResource(CreateResource {
            key: Some(resource()),
            complete: [(SALT.to_owned(), backend.env.random.next_u64().to_string())].into(),
            partitions: ALL.end as u32,
            replicas: backend.partitions.replicas,
            ..CreateResource::default()
        });
        backend.internal().catalog(create).await.map_err(api_error)?;
        MetricPartitions::find(backend).await?.ok_or_else(error::service_unavailable)
    }

    /// A series' id and stored name.
    pub(super) async fn identify(&self, key: &SeriesKey) -> (u64, String) {
        // Callers loop over many series.
        tokio::task::consume_budget().await;
        let name = key.encode();
        let hash = hmac::sign(&self.view.0, name.as_bytes());
        let hash = u64::from_be_bytes(*hash.as_ref().first_chunk().expect("SHA-256 has 32 bytes"));
        let partition = of_namespace(&key.namespace).start + hash % PER_CLASS;
        (partition << HASH_BITS | hash >> (u64::BITS - HASH_BITS), name)
    }

    pub(super) async fn send(
        &self,
        partition: u64,
        invocation: Bytes,
        op: SeriesOp,
    ) -> Result<SeriesReply, ApiError> {
        let partition = self.view.partition(partition);
        let command = SeriesCommand { invocation, op: Some(op) };
        let reply = self.backend.router.command(RoutedCommand {
            group: partition.group,
            replicas: partition.replicas.clone(),
            bytes: command.encode_to_vec().into(),
            receive: None,
        });
        reply.await.map_err(api_error)?.into_message().ok_or_else(error::service_unavailable)
    }
}

/// The partitions that hold a namespace.
pub(super) fn of_namespace(namespace: &str) -> Range<u64> {
    if namespace.starts_with("AWS/") { SERVICE_PARTITIONS } else { SERVICE_PARTITIONS.end..ALL.end }
}

/// For each class, the series and bytes of the open partitions that this node leads.
pub(crate) fn usage(backend: &Backend) -> [(&'static str, u64, u64); 2] {
    let mut usage = [("service", 0, 0), ("custom", 0, 0)];
    let view = backend.catalog.local_resource::<Metrics>(&resource());
    for (number, partition) in ALL.zip(view.iter().flat_map(|view| &view.partitions)) {
        if let Some(group) = backend.groups.get(partition.group).filter(|g| g.leadership().leads) {
            let (_, series, bytes) = &mut usage[(number / PER_CLASS) as usize];
            *series += group.replica().read(|m| m.as_series().map_or(0, |series| series.count()));
            *bytes += group.replica().read(|m| m.stored_bytes());
        }
    }
    usage
}

fn resource() -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::Metrics.into(),
        // No queue, topic or stream can have this name.
        name: "cloudwatch:metrics".to_owned(),
        ..ResourceKey::default()
    }
}

fn api_error(error: RouteError) -> ApiError {
    match error {
        RouteError::Busy(_) => error::throttling(),
        RouteError::Unavailable(_) | RouteError::NoSuchGroup(_) => error::service_unavailable(),
        RouteError::Quarantined(_) => error::quarantined(),
        RouteError::Bucket(_) => error::tier_unavailable(),
        RouteError::Damaged(_) => error::data_damaged(),
        RouteError::TooLarge(_) => error::internal_failure(),
    }
}
