//! Delivery streams and their errors, for the map of an account.

use std::sync::Arc;

use api_firehose::settings::Settings;
use node_core::service::Backend;
use raft::command::catalog::ResourceKey;

use crate::view::{DeliveryStream, Stream};

/// Workers repeat a lasting error each minute, so an older one has ended.
const ERROR_SPAN_MS: u64 = 90_000;

/// A delivery stream's settings in the local catalog. They include secrets.
pub fn delivery_settings(backend: &Backend, key: &ResourceKey) -> Option<Arc<Settings>> {
    Some(Stream::new(backend.catalog.resource_here(key)?)?.settings)
}

/// The error of a buffer that this node leads, if it is recent or its records still wait.
pub fn delivery_error(backend: &Backend, key: &ResourceKey) -> Option<String> {
    let stream = backend.catalog.resource_here::<DeliveryStream>(key)?;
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
