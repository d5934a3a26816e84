//! What a resource has to deliver to endpoints that are no queues, as a resource of its own.

use std::marker::PhantomData;

use api_sns::topic_arn::TopicRef;
use node_core::routing::catalog::CatalogView;
use node_core::routing::catalog::Resource;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::command::queue::Configure;

use super::topic::topic_key;

/// A message of a throttled endpoint may wait for long, and a function that fails is called again
/// for 23 days.
const RETENTION_MS: u64 = 24 * 24 * 60 * 60 * 1000;

/// A queue that no client sees, with what `S` has for its endpoints.
pub(crate) struct Deliveries<S>(PhantomData<fn() -> S>);

impl<S: Resource> Resource for Deliveries<S> {
    const TYPE: ResourceType = S::TYPE.deliveries().expect("such a resource delivers");

    fn parse(_: &ResourceRecord) -> Deliveries<S> {
        Deliveries(PhantomData)
    }
}

/// The settings of the queue machine that has the deliveries of an `S`.
pub(super) fn configure<S: Resource>(
    catalog: &CatalogView,
    key: &ResourceKey,
) -> Option<Configure> {
    let view = catalog.resource_here::<Deliveries<S>>(key)?;
    Some(Configure {
        version: view.record.version,
        retention_ms: RETENTION_MS,
        partitions: view.partitions.len() as u32,
        ..Configure::default()
    })
}

/// The resource with a topic's deliveries.
pub(crate) fn deliveries_key(topic: &TopicRef) -> ResourceKey {
    topic_key(topic).with_type(ResourceType::Deliveries)
}
