//! The errors for the catalog's bounds: on a record's size, and on what an account may have.
//!
//! Every command of a call to the catalog passes here, so an operation needs no code for them.

use api::error::ApiError;
use api::{kinesis, quotas};
use raft::command::catalog::{
    CatalogAnswer, Quota, QuotaExceeded, RECORD_BYTES_MAX, RefusalReason, ResourceKey,
};

use super::Context;

impl Context<'_> {
    /// The answer about the resource `key`, unless it says that a bound would be exceeded.
    pub(super) fn within_bounds(
        &self,
        key: &ResourceKey,
        answer: CatalogAnswer,
    ) -> Result<CatalogAnswer, ApiError> {
        let CatalogAnswer::Refused(refusal) = &answer else {
            return Ok(answer);
        };
        if refusal.reason() == RefusalReason::RecordTooLarge {
            let what = "attributes and tags of the resource";
            return Err(self.call.framing.too_large(what, RECORD_BYTES_MAX));
        }
        match refusal.exceeded {
            Some(exceeded) => Err(over_quota(key, exceeded)),
            None => Ok(answer),
        }
    }
}

fn over_quota(key: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
    let limit = exceeded.limit;
    match exceeded.quota() {
        Quota::Queues => quotas::too_many_queues(limit),
        Quota::Topics | Quota::FifoTopics => quotas::too_many_topics(),
        Quota::PlatformApplications => quotas::too_many_applications(limit),
        Quota::Streams => quotas::too_many_streams(limit, "streams"),
        Quota::OnDemandStreams => quotas::too_many_streams(limit, "on-demand streams"),
        Quota::Shards => {
            let [used, more, limit] = [exceeded.used, exceeded.more, limit].map(|n| n as usize);
            kinesis::errors::shard_limit_exceeded(&key.account, &key.region, used, more, limit)
        }
        Quota::Tables => quotas::too_many_tables(limit),
    }
}
