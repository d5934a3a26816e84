//! The cluster's one resource of coordinators. The leader of each partition is a coordinator.

use std::sync::Arc;

use api_lambda::runner::COORDINATORS;
use api_wire::error::{ApiError, service_unavailable};
use node_core::routing::catalog::{ParsedResource, ResourceView};
use node_core::service::Backend;
use raft::command::catalog::{
    CatalogOp, CreateResource, ResourceKey, ResourceRecord, ResourceType,
};
use raft::types::GroupId;
use tokio::time::Instant;

/// The resource. It has no attributes.
pub(crate) struct CoordinatorResource;

impl ParsedResource for CoordinatorResource {
    const TYPE: ResourceType = ResourceType::FunctionCoordinators;

    fn parse(_: &ResourceRecord) -> CoordinatorResource {
        CoordinatorResource
    }
}

pub(crate) fn key() -> ResourceKey {
    ResourceKey {
        resource_type: CoordinatorResource::TYPE.into(),
        // No queue, topic or stream can have this name.
        name: "lambda:coordinators".to_owned(),
        ..ResourceKey::default()
    }
}

/// `None` before the cluster's first function.
pub(crate) fn find(backend: &Backend) -> Option<Arc<ResourceView<CoordinatorResource>>> {
    backend.catalog.local_resource(&key())
}

/// Creates the resource if it is missing.
pub(crate) async fn ensure(backend: &Backend) -> Result<(), ApiError> {
    let (catalog, until) = (&backend.catalog, Instant::now() + backend.limits.timeout);
    if find(backend).is_none() {
        let create = CatalogOp::CreateResource(CreateResource {
            key: Some(key()),
            partitions: COORDINATORS,
            replicas: backend.partitions.replicas,
            ..CreateResource::default()
        });
        backend.internal().catalog(create).await.map_err(|_| service_unavailable())?;
    }
    let exists = catalog.wait_until(until, |c| c.resource(&key()).is_some()).await;
    exists.then_some(()).ok_or_else(service_unavailable)
}

/// The number of a function's coordinator.
pub(crate) fn of_function(function: &ResourceKey) -> u32 {
    hash(&[&function.account, &function.region, &function.name]) % COORDINATORS
}

/// The group that keeps the items of a mapping. It stays the same if the function changes.
pub(crate) fn group_of(backend: &Backend, uuid: &str) -> Option<GroupId> {
    Some(find(backend)?.partition(hash(&[uuid]).into()).group)
}

/// A hash that all nodes and versions agree on.
pub(crate) fn hash(parts: &[&str]) -> u32 {
    parts.iter().fold(0, |hash, part| crc32c::crc32c_append(hash, part.as_bytes()))
}
