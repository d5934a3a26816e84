//! Builds a catalog from its rows.

use bytes::Bytes;
use raft_types::Millis;

use super::{DeletedRecord, FORMAT, MetaRecord};
use crate::base::clock::Clock;
use crate::base::idempotency;
use crate::base::row::LoadError;
use crate::base::window::WindowLoader;
use crate::catalog::Catalog;
use crate::catalog::cluster::in_order;
use crate::command::catalog::{GroupRecord, NodeRecord, ResourceKey, ResourceRecord, ResourceType};
use crate::command::cluster::NodeStanding;
use crate::level::Level;
use crate::tables;

impl Catalog {
    pub(crate) fn load(
        rows: impl IntoIterator<Item = (Bytes, Bytes)>,
    ) -> Result<Catalog, LoadError> {
        let mut catalog = Catalog::new();
        let mut meta: Option<MetaRecord> = None;
        let mut invocations = WindowLoader::new(idempotency::CATALOG);
        for (key, value) in rows {
            match key.first() {
                Some(&tables::META) => meta = Some(decode_meta(value)?),
                Some(&tables::INVOCATIONS) => invocations.add(&key, value)?,
                _ => catalog.load_row(&key, value)?,
            }
        }
        let meta = meta.ok_or_else(|| LoadError::Damaged("the meta row is missing".into()))?;
        catalog.clock = Clock::at(Millis(meta.now_ms));
        catalog.cluster.level = Level(meta.level);
        catalog.cluster.changes.version = meta.version;
        catalog.cluster.next_group = meta.next_group;
        catalog.cluster.epoch = meta.epoch;
        catalog.invocations = invocations.finish(meta.invocations_end)?;
        catalog.saved_meta = Some(meta);
        Ok(catalog)
    }

    fn load_row(&mut self, key: &[u8], value: Bytes) -> Result<(), LoadError> {
        let (cluster, resources) = (&mut self.cluster, &mut self.resources);
        match key.first() {
            Some(&tables::NODES) => {
                let node: NodeRecord = decode(tables::NODES, value)?;
                cluster.nodes.insert(node.node_id, node);
            }
            Some(&tables::NODE_STANDINGS) => {
                let standing: NodeStanding = decode(tables::NODE_STANDINGS, value)?;
                cluster.standings.insert(standing.node_id, standing);
            }
            Some(table @ (&tables::QUEUES | &tables::RESOURCES)) => {
                let resource: ResourceRecord = decode(*table, value)?;
                is_known(resource.key.as_ref())?;
                resources.load(resource);
            }
            Some(&tables::GROUPS) => {
                let mut group: GroupRecord = decode(tables::GROUPS, value)?;
                is_known(group.resource.as_ref())?;
                if group.founders.is_empty() {
                    // From before groups could move.
                    group.founders = group.replicas.clone();
                    group.members = in_order(&group.replicas);
                }
                cluster.loads.add(&group.replicas);
                cluster.groups.insert(group.group_id, group);
            }
            Some(&tables::DELETED_NAMES) => {
                let deleted: DeletedRecord = decode(tables::DELETED_NAMES, value)?;
                let key = deleted.key.unwrap_or_default();
                resources.deleted_names.insert(key, Millis(deleted.deleted_ms));
            }
            Some(&tables::MOVE_TASKS) => {
                resources
                    .queues
                    .move_tasks
                    .add(decode(tables::MOVE_TASKS, value)?);
            }
            Some(&tables::CLOSINGS) => {
                cluster.closings.insert(decode(tables::CLOSINGS, value)?);
            }
            table => return Err(LoadError::unknown_table(table, "the catalog")),
        }
        Ok(())
    }
}

/// A resource of a type that this version does not know must not be taken for a queue.
fn is_known(key: Option<&ResourceKey>) -> Result<(), LoadError> {
    let number = key.map_or(0, |key| key.resource_type);
    let known = ResourceType::try_from(number).map(drop);
    known.map_err(|_| {
        LoadError::TooNew(format!(
            "resources of type {number}, which this version does not know"
        ))
    })
}

/// It is the first of all rows, so that a state of another format is recognized before anything
/// else is read.
fn decode_meta(value: Bytes) -> Result<MetaRecord, LoadError> {
    let meta: MetaRecord = decode(tables::META, value)?;
    match meta.format {
        FORMAT => Ok(meta),
        found => Err(LoadError::format("the catalog", found, FORMAT)),
    }
}

fn decode<T: prost::Message + Default>(table: u8, value: Bytes) -> Result<T, LoadError> {
    T::decode(value).map_err(|error| LoadError::undecodable(table, error))
}
