//! Delivery streams and their errors, for the map of an account.

use std::sync::Arc;

use api_firehose::settings::DeliverySettings;
use node_core::service::Backend;
use raft::command::buffer::BufferStage;
use raft::command::catalog::ResourceKey;

use crate::view::{DeliveryStream, DeliveryStreamView};

/// Workers repeat a lasting error each minute, so an older one has ended.
const ERROR_SPAN_MS: u64 = 90_000;

/// A delivery stream's settings in the local catalog. They include secrets.
pub fn delivery_settings(backend: &Backend, key: &ResourceKey) -> Option<Arc<DeliverySettings>> {
    Some(DeliveryStreamView::new(backend.catalog.local_resource(key)?)?.settings)
}

/// The age of the oldest record that waits for processing or delivery in a buffer led by this node.
pub fn delivery_lag_ms(backend: &Backend, key: &ResourceKey) -> Option<u64> {
    let stream = backend.catalog.local_resource::<DeliveryStream>(key)?;
    let open = stream.partitions.iter().filter_map(|one| backend.groups.get(one.group));
    let ages = open.filter(|group| group.leadership().leads).filter_map(|group| {
        group.replica().read(|machine| {
            let pending = machine.as_shard()?.buffer()?.pending();
            let due = pending
                .filter(|(at, _)| matches!(at, BufferStage::Processing | BufferStage::Delivery));
            let oldest_ms = due.map(|(_, cursor)| cursor.oldest_ms).min()?;
            Some(group.time(machine).0.saturating_sub(oldest_ms))
        })
    });
    ages.max()
}

/// The error of a buffer that this node leads, if it is recent or its records still wait.
pub fn delivery_error(backend: &Backend, key: &ResourceKey) -> Option<String> {
    let stream = backend.catalog.local_resource::<DeliveryStream>(key)?;
    let open = stream.partitions.iter().filter_map(|one| backend.groups.get(one.group));
    open.filter(|group| group.leadership().leads).find_map(|group| {
        group.replica().read(|machine| {
            let buffer = machine.as_shard()?.buffer()?;
            let failure = buffer.failure.as_ref()?;
            let is_current = group.time(machine).0 < failure.at_ms + ERROR_SPAN_MS
                || buffer.pending().any(|(_, cursor)| cursor.oldest_ms <= failure.at_ms);
            is_current.then(|| failure.message.clone())
        })
    })
}
