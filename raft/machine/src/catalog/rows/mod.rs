//! The catalog as rows, and back.

use bytes::Bytes;

use super::Catalog;
use crate::base::row::{Delta, Row, named_key, numbered_key, single_key};
use crate::command::catalog::{ResourceKey, ResourceType};
use crate::scan::RowName;
use crate::tables;

mod load;
mod scan;

/// The version of the rows' format. Rises when older code could no longer read them.
const FORMAT: u32 = 1;

/// Counters.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct MetaRecord {
    #[prost(uint32, tag = "1")]
    format: u32,
    #[prost(uint64, tag = "2")]
    now_ms: u64,
    #[prost(uint64, tag = "3")]
    version: u64,
    #[prost(uint64, tag = "4")]
    next_group: u64,
    #[prost(uint64, tag = "5")]
    invocations_end: u64,
    #[prost(uint32, tag = "40")]
    level: u32,
    #[prost(uint64, tag = "50")]
    epoch: u64,
}

/// A name that was freed a moment ago.
#[derive(Clone, PartialEq, prost::Message)]
struct DeletedRecord {
    #[prost(message, optional, tag = "1")]
    key: Option<ResourceKey>,
    #[prost(uint64, tag = "2")]
    deleted_ms: u64,
}

impl Catalog {
    pub(super) fn all_rows(&self) -> Vec<Row> {
        let mut rows = vec![Row::encoded(single_key(tables::META), &self.meta())];
        self.invocations.rows(&mut rows);
        let names = self.names_from(&RowName::FIRST);
        rows.extend(names.filter_map(|name| self.row(&name).ok()));
        rows
    }

    pub(crate) fn take_delta(&mut self) -> Delta {
        let mut delta = Delta::default();
        let meta = self.meta();
        if self.saved_meta.as_ref() != Some(&meta) {
            delta.puts.push(Row::encoded(single_key(tables::META), &meta));
            self.saved_meta = Some(meta);
        }
        self.invocations.take_delta(&mut delta);
        for name in self.cluster.changes.take_touched() {
            match self.row(&name) {
                Ok(row) => delta.puts.push(row),
                Err(key) => delta.deletes.push(key),
            }
        }
        delta
    }

    /// A row, or only its key if there is no such row.
    fn row(&self, name: &RowName) -> Result<Row, Bytes> {
        fn encoded(key: &Bytes, value: Option<&impl prost::Message>) -> Option<Row> {
            value.map(|value| Row::encoded(key.clone(), value))
        }
        let (cluster, resources) = (&self.cluster, &self.resources);
        let key = key(name);
        let row = match name {
            RowName::Node(id) => encoded(&key, cluster.nodes.get(id)),
            RowName::NodeStanding(id) => encoded(&key, cluster.standings.get(id)),
            RowName::Resource(resource) => encoded(&key, resources.records.get(resource)),
            RowName::Group(id) => encoded(&key, cluster.groups.get(id)),
            RowName::MoveTask(number) => encoded(&key, resources.queues.move_tasks.get(*number)),
            RowName::Closing(group) => encoded(&key, cluster.closings.get(*group)),
            RowName::DeletedName(resource) => {
                let deleted = resources.deleted_names.get(resource);
                let record = deleted.map(|deleted| DeletedRecord {
                    key: Some(resource.clone()),
                    deleted_ms: deleted.0,
                });
                encoded(&key, record.as_ref())
            }
        };
        row.ok_or(key)
    }

    fn meta(&self) -> MetaRecord {
        MetaRecord {
            format: FORMAT,
            now_ms: self.clock.now().0,
            version: self.cluster.changes.version,
            next_group: self.cluster.next_group,
            invocations_end: self.invocations.end(),
            level: self.cluster.level.0,
            epoch: self.cluster.epoch,
        }
    }
}

fn table(name: &RowName) -> u8 {
    match name {
        RowName::Node(_) => tables::NODES,
        RowName::NodeStanding(_) => tables::NODE_STANDINGS,
        RowName::Resource(key) if is_queue(key) => tables::QUEUES,
        RowName::Resource(_) => tables::RESOURCES,
        RowName::Group(_) => tables::GROUPS,
        RowName::DeletedName(_) => tables::DELETED_NAMES,
        RowName::MoveTask(_) => tables::MOVE_TASKS,
        RowName::Closing(_) => tables::CLOSINGS,
    }
}

fn key(name: &RowName) -> Bytes {
    match name {
        RowName::Resource(key) | RowName::DeletedName(key) => named(table(name), key),
        RowName::Node(number)
        | RowName::NodeStanding(number)
        | RowName::Group(number)
        | RowName::MoveTask(number)
        | RowName::Closing(number) => numbered_key(table(name), *number),
    }
}

/// The key of a row that a resource names. Before there were others than queues, no type was in it.
fn named(table: u8, key: &ResourceKey) -> Bytes {
    let resource_type = key.resource_type.to_string();
    let parts = [&key.account, &key.region, &key.name, &resource_type].map(String::as_str);
    named_key(table, if is_queue(key) { &parts[..3] } else { &parts })
}

fn is_queue(key: &ResourceKey) -> bool {
    key.resource_type == i32::from(ResourceType::Queue)
}
