//! Finds the log group that a request names, and derives the settings of its shard.

use std::sync::Arc;

use api_logs::{invalid, not_found};
use api_wire::arn::Arn;
use node_core::routing::catalog::View;
use node_core::service::Request;
use node_shared::logs::{Group, key};
use raft::command::catalog::{ResourceKey, ResourceRecord};
use raft::command::shard::{Configure, ShardOp};

use crate::{LogsConfig, Result};

/// The attribute with the retention policy.
pub(crate) const RETENTION_DAYS: &str = "RetentionInDays";
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// The key for an ARN, or for a name in the caller's account.
pub(crate) fn key_of(request: &Request<'_>, identifier: &str) -> Result<ResourceKey> {
    let caller = &request.call.caller;
    let region = caller.region.as_str();
    if !identifier.contains(':') {
        return Ok(key(caller.account.as_str(), region, identifier));
    }
    Arn::parse(identifier)
        .filter(|arn| (arn.service, arn.region) == ("logs", region))
        .and_then(|arn| Some(key(arn.account, region, arn.resource.strip_prefix("log-group:")?)))
        .filter(|key| !key.name.contains(':'))
        .ok_or_else(|| invalid("The ARN is not that of a log group in this region."))
}

/// The one given member of `logGroupName` and `logGroupIdentifier`.
pub(crate) fn either(members: [&Option<String>; 2]) -> Result<&str> {
    match members {
        [Some(one), None] | [None, Some(one)] => Ok(one),
        _ => Err(invalid("Specify either logGroupName or logGroupIdentifier.")),
    }
}

pub(crate) async fn find(request: &Request<'_>, identifier: &str) -> Result<Arc<View<Group>>> {
    request.catch_up().await?;
    request.resource(&key_of(request, identifier)?).await?.ok_or_else(|| not_found("group"))
}

pub(crate) fn retention_days(record: &ResourceRecord) -> Option<u16> {
    record.attributes.get(RETENTION_DAYS)?.parse().ok()
}

/// The command that gives a group's shard its bounds.
pub(crate) fn configure(record: &ResourceRecord, config: LogsConfig) -> ShardOp {
    let policy_ms = retention_days(record).map(|days| u64::from(days) * DAY_MS);
    ShardOp::Configure(Configure {
        version: record.version,
        retention_ms: policy_ms.unwrap_or(config.retention.as_millis() as u64),
        bytes_max: config.group_bytes_max,
        ..Configure::default()
    })
}
