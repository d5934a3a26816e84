//! Finds the applications of the Kinesis Client Library (KCL) by their lease tables.
//!
//! A lease of a single-stream application does not name its stream. Its checkpoint does contain the
//! second in which the shard was created, and that identifies the stream.

use api_kinesis::{SequenceNumber, ShardId};
use node_streams::{ReaderProgress, StreamReader};
use prost::Message;
use raft::command::catalog::{ResourceKey, ShardRecord};
use raft::command::items::{StoredItem, TableItem};
use raft::machine::tables::ITEMS;
use raft::types::GroupId;
use serde_json::Value;
use tokio::time::Instant;

use crate::{AdminService, Context, parked};

/// The most tables that one call reads.
const TABLES_MAX: usize = 50;
/// A larger table is left out. This size holds about 2,000 leases.
const TABLE_BYTES_MAX: usize = 1 << 20;

/// The names and groups of the lease tables that the caller may scan.
pub(super) fn tables(context: &Context<'_>, region: &str) -> Vec<(String, u64)> {
    node_dynamodb::scannable_tables(context, region, "leaseKey")
        .into_iter()
        .take(TABLES_MAX)
        .collect()
}

/// The application of a table, if this node has the table and its leases are for this stream.
pub(super) async fn reader(
    admin: &AdminService,
    (name, group): (String, u64),
    stream: &ResourceKey,
    shards: &[ShardRecord],
    deadline: Instant,
) -> Option<StreamReader> {
    let items = items(admin, GroupId(group), deadline).await?;
    (items.iter().map(|item| item.value.len()).sum::<usize>() <= TABLE_BYTES_MAX).then_some(())?;
    let prefix = format!("{}:{}:", stream.account, stream.name);
    let mut reader = StreamReader { name, ..StreamReader::default() };
    let (mut is_ours, mut leases, mut held) = (false, 0, 0);
    for item in items {
        tokio::task::consume_budget().await;
        let stored = TableItem::decode(item.value).ok()?;
        let lease: Value = serde_json::from_slice(&stored.attributes).unwrap_or_default();
        let text = |name: &str| lease[name]["S"].as_str().unwrap_or_default();
        let (key, checkpoint) = (text("leaseKey"), text("checkpoint"));
        let id =
            ShardId::read(key).filter(|_| key.starts_with("shardId-") || key.starts_with(&prefix));
        let place = id.and_then(|id| shards.binary_search_by_key(&id.0, |shard| shard.number).ok());
        let Some(shard) = place.map(|place| &shards[place]) else {
            continue;
        };
        let number = SequenceNumber::read(checkpoint);
        is_ours |= number.is_some() || key.starts_with(&prefix);
        if checkpoint != "SHARD_END" {
            (leases, held) = (leases + 1, held + usize::from(!text("leaseOwner").is_empty()));
        }
        let (next, since_ms) = match (number, checkpoint) {
            (Some(number), _) if number.shard_created_seconds != shard.created_seconds => {
                return None;
            }
            // A continuation number has no real time.
            (Some(number), _) if number.index_at() > number.index => (number.index_at(), 0),
            (Some(number), _) => (number.index_after(), number.arrived_seconds * 1_000),
            (None, "TRIM_HORIZON") => (0, 0),
            (None, _) => continue,
        };
        reader
            .shards
            .insert(shard.number, ReaderProgress { version: item.version, next, since_ms });
    }
    reader.detail = Some(format!("{held} of {leases} leases have an owner"));
    is_ours.then_some(reader)
}

/// A table's items, if this node leads it or has it parked.
async fn items(admin: &AdminService, id: GroupId, deadline: Instant) -> Option<Vec<StoredItem>> {
    if let Some(group) = admin.backend.groups.get(id).filter(|group| group.leadership().leads) {
        return group.replica().read(|machine| Some(machine.as_items()?.with_prefix(&[])));
    }
    let (_, rows) = parked::rows(admin, id, ITEMS, deadline).await?;
    rows.iter().map(|row| StoredItem::decode(row.clone()).ok()).collect()
}
