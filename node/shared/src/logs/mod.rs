//! Log groups: their catalog records, their names, and the format of their shards' records.
//!
//! Other services [`append()`] events. CloudWatch Logs reads them, and stores those of clients.

use api_wire::arn::Arn;
use api_wire::error::{ApiError, internal_failure};
use api_wire::page::ListIdentity;
use node_core::access::PolicyTarget;
use node_core::routing::catalog::ParsedResource;
use node_core::service::Backend;
use prost::Message;
use raft::command::catalog::{CreateResource, ResourceKey, ResourceRecord, ResourceType};
use raft::command::shard::StoredRecord;

mod append;
mod metrics;

pub use append::{LogAppend, StreamWrite, append, store};

/// The attribute of a group that a service has created, and that no client has configured or
/// written to. Such a group has the operator's limits on age and size.
pub const AUTOMATIC: &str = "Automatic";

/// A log event.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ServiceLogEvent {
    /// When it happened, in milliseconds since 1970.
    #[prost(uint64, tag = "1")]
    pub time_ms: u64,
    /// Its text.
    #[prost(string, tag = "2")]
    pub message: String,
}

/// The data of a record. The record's partition key names the log stream.
#[derive(prost::Message)]
struct Batch {
    #[prost(message, repeated, tag = "1")]
    events: Vec<ServiceLogEvent>,
}

pub fn events_of(record: &StoredRecord) -> Result<Vec<ServiceLogEvent>, ApiError> {
    Batch::decode(&record.data[..]).map(|batch| batch.events).map_err(|_| internal_failure())
}

pub struct LogGroupView {
    pub key: ResourceKey,
    /// Makes the tokens of its pages. A later group of the same name rejects them.
    pub pages: ListIdentity,
}

impl ParsedResource for LogGroupView {
    const TYPE: ResourceType = ResourceType::LogGroup;

    fn parse(record: &ResourceRecord) -> LogGroupView {
        let key = record.key.clone().unwrap_or_default();
        LogGroupView { pages: ListIdentity::of(&[&key.name, &record.created_ms.to_string()]), key }
    }
}

pub fn key(account: &str, region: &str, name: &str) -> ResourceKey {
    let [account, region, name] = [account, region, name].map(str::to_owned);
    ResourceKey { resource_type: LogGroupView::TYPE.into(), account, region, name }
}

/// The ARN of a group, or of one of its streams.
pub fn arn(key: &ResourceKey, stream: Option<&str>) -> String {
    let stream = stream.map(|name| format!(":log-stream:{name}")).unwrap_or_default();
    let resource = format!("log-group:{}{stream}", key.name);
    Arn::new("logs", &key.region, &key.account, &resource).to_string()
}

/// The same as policies see it, with the group's tags.
pub fn target(backend: &Backend, key: &ResourceKey, stream: Option<&str>) -> PolicyTarget {
    let tags = backend.catalog.read(|c| Some(c.resource(key)?.tags.clone()));
    PolicyTarget::new(arn(key, stream), "", &tags.unwrap_or_default())
}

pub fn creation(backend: &Backend, key: ResourceKey) -> CreateResource {
    let replicas = backend.partitions.replicas;
    CreateResource { key: Some(key), replicas, partitions: 1, ..CreateResource::default() }
}
