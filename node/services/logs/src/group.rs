//! A log group: its catalog record, its names, and the format of its shard's records.

use std::sync::Arc;

use api_logs::{invalid, not_found};
use api_wire::arn::Arn;
use api_wire::error::internal_failure;
use api_wire::page::List;
use node_core::access::Target;
use node_core::routing::catalog::{Resource, View};
use node_core::service::{Backend, Request};
use prost::Message;
use raft::command::catalog::{CreateResource, ResourceKey, ResourceRecord, ResourceType};
use raft::command::shard::{Configure, Record, ShardOp};

use crate::{LogsConfig, Result};

/// The attribute with the retention policy.
pub(crate) const RETENTION_DAYS: &str = "RetentionInDays";
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// A log event.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Event {
    /// When it happened, in milliseconds since 1970.
    #[prost(uint64, tag = "1")]
    pub time_ms: u64,
    /// Its text.
    #[prost(string, tag = "2")]
    pub message: String,
}

/// The data of a record. The record's partition key names the log stream.
#[derive(prost::Message)]
pub(crate) struct Batch {
    #[prost(message, repeated, tag = "1")]
    pub(crate) events: Vec<Event>,
}

/// A record's events. None is later than its arrival, so a read can seek to a start time.
pub(crate) fn events_of(record: &Record) -> Result<Vec<Event>> {
    let Batch { mut events } = Batch::decode(&record.data[..]).map_err(|_| internal_failure())?;
    for event in &mut events {
        event.time_ms = event.time_ms.min(record.arrived_ms);
    }
    Ok(events)
}

pub(crate) struct Group {
    pub(crate) key: ResourceKey,
    /// Makes the tokens of its pages. A later group of the same name rejects them.
    pub(crate) pages: List,
}

impl Resource for Group {
    const TYPE: ResourceType = ResourceType::LogGroup;

    fn parse(record: &ResourceRecord) -> Group {
        let key = record.key.clone().unwrap_or_default();
        Group { pages: List::of(&[&key.name, &record.created_ms.to_string()]), key }
    }
}

pub(crate) fn key(account: &str, region: &str, name: &str) -> ResourceKey {
    let [account, region, name] = [account, region, name].map(str::to_owned);
    ResourceKey { resource_type: Group::TYPE.into(), account, region, name }
}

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

/// The ARN of a group, or of one of its streams.
pub(crate) fn arn(key: &ResourceKey, stream: Option<&str>) -> String {
    let stream = stream.map(|name| format!(":log-stream:{name}")).unwrap_or_default();
    let resource = format!("log-group:{}{stream}", key.name);
    Arn::new("logs", &key.region, &key.account, &resource).to_string()
}

/// The same as policies see it, with the group's tags.
pub(crate) fn target(backend: &Backend, key: &ResourceKey, stream: Option<&str>) -> Target {
    let tags = backend.catalog.read(|c| Some(c.resource(key)?.tags.clone()));
    Target::new(arn(key, stream), "", &tags.unwrap_or_default())
}

pub(crate) fn creation(backend: &Backend, key: ResourceKey) -> CreateResource {
    let replicas = backend.partitions.replicas;
    CreateResource { key: Some(key), replicas, partitions: 1, ..CreateResource::default() }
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
