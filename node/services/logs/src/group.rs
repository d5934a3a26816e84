//! Finds the log group that a request names, and derives the settings of its shard.

use std::sync::Arc;

use api_logs::{DAY_MS, invalid, not_found, specs};
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use node_core::routing::catalog::ResourceView;
use node_core::service::ServiceRequest;
use node_core::service::update::AttributeStrings;
use node_shared::logs::{AUTOMATIC, LogGroupView, key};
use raft::command::catalog::{ResourceKey, ResourceRecord};
use raft::command::shard::{ConfigureShard, ShardOp};

use crate::{Context, LogsConfig, Result};

/// The attribute with the retention policy.
const RETENTION_DAYS: &str = "RetentionInDays";
/// The retention without a policy. A shard needs one to be parked or tiered.
const ENDLESS_DAYS: u64 = 100 * 365;

/// The key for an ARN, or for a name in the caller's account.
pub(crate) fn key_of(request: &ServiceRequest<'_>, identifier: &str) -> Result<ResourceKey> {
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
        [Some(_), Some(_)] => Err(ApiError::new(
            &specs::VALIDATION,
            "LogGroup name and LogGroup ARN are mutually exclusive parameters.",
        )),
        [None, None] => Err(invalid("Specify either logGroupName or logGroupIdentifier.")),
    }
}

pub(crate) async fn find(
    request: &ServiceRequest<'_>,
    identifier: &str,
) -> Result<Arc<ResourceView<LogGroupView>>> {
    request.catch_up().await?;
    request.resource(&key_of(request, identifier)?).await?.ok_or_else(|| not_found("group"))
}

/// The retention policy. For an automatic group it is the operator's limit, rounded up.
pub(crate) fn retention_days(attributes: &AttributeStrings, config: LogsConfig) -> Option<u16> {
    if attributes.contains_key(AUTOMATIC) {
        return u16::try_from((config.retention.as_millis() as u64).div_ceil(DAY_MS)).ok();
    }
    attributes.get(RETENTION_DAYS)?.parse().ok()
}

/// Replaces the retention policy by what `change` makes of it, and lifts the operator's limits.
pub(crate) async fn set_retention(
    context: &Context<'_>,
    key: &ResourceKey,
    change: &(dyn Fn(Option<u16>) -> Option<u16> + Sync),
) -> Result<()> {
    let (config, missing) = (context.service.config, || not_found("group"));
    let changed = |group: &ResourceView<LogGroupView>| -> Result<AttributeStrings> {
        let mut attributes = group.record.attributes.clone();
        let days = change(retention_days(&attributes, config));
        attributes.retain(|name, _| name != AUTOMATIC && name != RETENTION_DAYS);
        attributes.extend(days.map(|days| (RETENTION_DAYS.to_owned(), days.to_string())));
        Ok(attributes)
    };
    context.update(key, missing, changed).await?;
    // A quiet or parked shard would keep its old retention until its next event.
    let group = context.resource::<LogGroupView>(key).await?.ok_or_else(missing)?;
    let configure = configure(&group.record, config);
    let answer = context.backend.internal().shard(group.partition(0).group, configure).await;
    answer.map(drop).map_err(|_| service_unavailable())
}

/// The command that gives a group's shard its bounds.
pub(crate) fn configure(record: &ResourceRecord, config: LogsConfig) -> ShardOp {
    let (retention_ms, bytes_max) = if record.attributes.contains_key(AUTOMATIC) {
        (config.retention.as_millis() as u64, config.group_bytes_max)
    } else {
        (retention_days(&record.attributes, config).map_or(ENDLESS_DAYS, u64::from) * DAY_MS, 0)
    };
    let version = record.version;
    ShardOp::Configure(ConfigureShard {
        version,
        retention_ms,
        bytes_max,
        ..ConfigureShard::default()
    })
}
