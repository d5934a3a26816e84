//! A delivery stream's record in the catalog.

use std::collections::BTreeMap;

use api_firehose::destination::DeliveryDestination;
use api_firehose::settings::DeliverySettings;
use api_wire::error::{ApiError, internal_failure};
use api_wire::sigv4::Caller;
use node_core::service::update::AttributeStrings;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use serde_json::json;

/// The attribute with the [`DeliverySettings`] as JSON. Tags are not applied to them.
const SETTINGS: &str = "Settings";
/// The attribute with the [`DeliveryDestination`] as JSON.
const DESTINATION: &str = "Destination";
/// The attribute with the idempotency key of the call that created the stream.
pub(crate) const CREATED_BY: &str = "CreatedBy";
/// The attribute with the number of partitions at creation.
pub(crate) const FIRST_PARTITIONS: &str = "FirstPartitions";
/// The attribute with the [`ShardPositions`] at which the source is first read, as JSON.
pub(crate) const SOURCE_START: &str = "SourceStart";
/// The attribute with `ThroughputHintInMBs`.
pub(crate) const THROUGHPUT_HINT: &str = "ThroughputHint";

/// Record indexes by the group of their shard. The default for a shard is 0.
pub(crate) type ShardPositions = BTreeMap<u64, u64>;

/// The catalog's name for a stream of the caller.
pub(crate) fn key(caller: &Caller, name: &str) -> ResourceKey {
    ResourceKey::new(
        ResourceType::DeliveryStream,
        caller.account.as_str(),
        caller.region.as_str(),
        name,
    )
}

/// The settings for delivery, with the format that the tags choose.
pub(crate) fn settings(record: &ResourceRecord) -> Option<DeliverySettings> {
    let mut settings: DeliverySettings =
        serde_json::from_str(record.attributes.get(SETTINGS)?).ok()?;
    // A tag that does not fit can only come from a race with an update. It has no effect.
    drop(settings.apply_tags(&record.tags));
    Some(settings)
}

/// The attributes that operations change.
pub(crate) struct DeliveryAttributes {
    pub(crate) settings: DeliverySettings,
    pub(crate) destination: DeliveryDestination,
}

impl DeliveryAttributes {
    pub(crate) fn read(record: &ResourceRecord) -> Result<DeliveryAttributes, ApiError> {
        let json = |name| record.attributes.get(name).map_or("", String::as_str);
        Ok(DeliveryAttributes {
            settings: serde_json::from_str(json(SETTINGS)).map_err(|_| internal_failure())?,
            destination: serde_json::from_str(json(DESTINATION)).map_err(|_| internal_failure())?,
        })
    }

    pub(crate) fn write(&self, attributes: &mut AttributeStrings) {
        attributes.insert(SETTINGS.to_owned(), json!(self.settings).to_string());
        attributes.insert(DESTINATION.to_owned(), json!(self.destination).to_string());
    }
}
