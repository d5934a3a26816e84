//! The last errors of the functions that consume queues, for those queues' dead letters.

use std::collections::{BTreeMap, BTreeSet};

use api_wire::arn::Arn;
use futures::future::join_all;
use node_core::access::Requester;
use node_core::service::Backend;

use super::record::{self, SourceMapping};
use super::{permissions, status};

/// The most mappings whose status one call reads.
const MAPPINGS_MAX: usize = 20;

/// A mapping's last error.
pub struct QueueError {
    /// It may have a qualifier.
    pub function_arn: String,
    /// At most 500 characters.
    pub message: String,
    /// When it was stored, up to a few seconds after it happened.
    pub time_ms: u64,
}

/// The newest error for each of these ARNs that names a queue. Only mappings in the queue's
/// account count, and only those that the caller may get.
pub async fn queue_errors(
    backend: &Backend,
    caller: &Requester,
    sources: &BTreeSet<String>,
) -> BTreeMap<String, QueueError> {
    let queues = sources.iter().filter_map(|arn| Arn::parse(arn)).filter(|it| it.service == "sqs");
    let scopes = BTreeSet::from_iter(queues.map(|arn| (arn.account, arn.region)));
    let mut mappings = Vec::new();
    for (account, region) in scopes {
        let first = record::key(account, region, "");
        // The quota bounds this scan.
        backend.catalog.read(|catalog| {
            let all = catalog.resources(&first, None).filter_map(SourceMapping::of);
            mappings.extend(all.filter(|mapping| sources.contains(&mapping.source_arn)));
        });
    }
    mappings.retain(|mapping| permissions::may_get(backend, caller, mapping));
    mappings.truncate(MAPPINGS_MAX);
    let statuses = join_all(mappings.iter().map(|it| status::read(backend, &it.uuid))).await;
    let mut all = Vec::from_iter(mappings.into_iter().zip(statuses));
    all.sort_by_key(|(_, status)| status.last_error_ms);
    let mut errors = BTreeMap::new();
    for (SourceMapping { source_arn, function_arn, .. }, status) in all {
        if let Some(message) = status.last_error {
            let time_ms = status.last_error_ms;
            errors.insert(source_arn, QueueError { function_arn, message, time_ms });
        }
    }
    errors
}
