//! The delivery queue: a separate resource that holds messages for endpoints other than queues.

use std::marker::PhantomData;

use api_sns::topic_arn::TopicRef;
use node_core::routing::catalog::CatalogView;
use node_core::routing::catalog::ParsedResource;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use raft::command::queue::ConfigureQueue;

use super::topic::topic_key;

/// A message for a throttled endpoint may wait a long time, and a failing function is retried for
/// 23 days.
const RETENTION_MS: u64 = 24 * 24 * 60 * 60 * 1000;

/// A hidden queue that holds the messages of `S` for its endpoints.
pub(crate) struct DeliveryQueue<S>(PhantomData<fn() -> S>);

impl<S: ParsedResource> ParsedResource for DeliveryQueue<S> {
    const TYPE: ResourceType = S::TYPE.deliveries().expect("such a resource delivers");

    fn parse(_: &ResourceRecord) -> DeliveryQueue<S> {
        DeliveryQueue(PhantomData)
    }
}

/// The queue machine settings for the delivery queue of an `S`.
pub(super) fn configure<S: ParsedResource>(
    catalog: &CatalogView,
    key: &ResourceKey,
) -> Option<ConfigureQueue> {
    let view = catalog.local_resource::<DeliveryQueue<S>>(key)?;
    Some(ConfigureQueue {
        version: view.record.version,
        retention_ms: RETENTION_MS,
        partitions: view.partitions.len() as u32,
        ..ConfigureQueue::default()
    })
}

/// The catalog key of a topic's delivery queue.
pub(crate) fn deliveries_key(topic: &TopicRef) -> ResourceKey {
    topic_key(topic).with_type(ResourceType::Deliveries)
}
