//! Reads the catalog's rows in parts of bounded size.
//!
//! Rows with names are read as they are, whether the last cut held them or not. That is enough,
//! because a delta mentions each such row that came or went.

use std::cmp::Ordering;

use super::{is_queue, table};
use crate::base::row::{Row, single_key};
use crate::catalog::Catalog;
use crate::command::catalog::{ResourceKey, ResourceType};
use crate::scan::{RowName, ScanCursor};
use crate::tables;

impl Catalog {
    pub(in crate::catalog) fn cursor(&self) -> ScanCursor {
        ScanCursor::of(vec![self.invocations.saved_end()])
    }

    pub(in crate::catalog) fn read_rows(
        &self,
        cursor: &mut ScanCursor,
        bytes_max: usize,
    ) -> Vec<Row> {
        let mut rows =
            cursor.take_whole(|| vec![Row::encoded(single_key(tables::META), &self.meta())]);
        if !rows.is_empty() {
            cursor.named = Some(RowName::FIRST);
        }
        if let Some(first) = cursor.named.take() {
            let mut bytes = 0;
            for name in self.names_from(&first) {
                // A slice cannot end at a name: its position is a number, and all versions that
                // run side by side must cut the same slices.
                if bytes >= bytes_max && !cursor.is_slice {
                    cursor.named = Some(name);
                    return rows;
                }
                let row = self.row(&name).ok();
                bytes += row.as_ref().map_or(0, Row::approximate_bytes);
                rows.extend(row);
            }
        }
        let mut bytes = rows.iter().map(Row::approximate_bytes).sum();
        if bytes < bytes_max && !cursor.is_done() {
            let numbered = self.invocations.rows_in(cursor.next..cursor.ends[0]);
            cursor.take_numbered(numbered, &mut rows, &mut bytes, bytes_max);
        }
        rows
    }

    /// The names of all rows from `first` on, in the order of their tables.
    pub(super) fn names_from(&self, first: &RowName) -> impl Iterator<Item = RowName> + use<'_> {
        let (cluster, resources) = (&self.cluster, &self.resources);
        let (number, key) = match first {
            RowName::Resource(key) | RowName::DeletedName(key) => (0, key.clone()),
            RowName::Node(number)
            | RowName::NodeStanding(number)
            | RowName::Group(number)
            | RowName::MoveTask(number)
            | RowName::Closing(number) => (*number, ResourceKey::default()),
        };
        let numbers = |of| start(of, first, number, 0);
        let keys = |of, least| start(of, first, key.clone(), least);
        let any = ResourceKey::default;
        let records = |from| resources.records.range(from..).map(|(key, _)| key);

        let nodes = numbers(tables::NODES).flat_map(|from| cluster.nodes.range(from..));
        let queues = keys(tables::QUEUES, any()).flat_map(records);
        let queues = queues.take_while(|key| is_queue(key));
        let groups = numbers(tables::GROUPS).flat_map(|from| cluster.groups.range(from..));
        let deleted = keys(tables::DELETED_NAMES, any());
        let deleted = deleted.flat_map(|from| resources.deleted_names.keys_from(from));
        let tasks = numbers(tables::MOVE_TASKS);
        let tasks = tasks.flat_map(|from| resources.queues.move_tasks.numbers_from(from));
        let standings = numbers(tables::NODE_STANDINGS);
        let standings = standings.flat_map(|from| cluster.standings.range(from..));
        let closings = numbers(tables::CLOSINGS);
        let closings = closings.flat_map(|from| cluster.closings.groups_from(from));
        // Queues are the first type, and topics the second.
        let others =
            keys(tables::RESOURCES, any().with_type(ResourceType::Topic)).flat_map(records);

        (nodes.map(|(id, _)| RowName::Node(*id)))
            .chain(queues.cloned().map(RowName::Resource))
            .chain(groups.map(|(id, _)| RowName::Group(*id)))
            .chain(deleted.cloned().map(RowName::DeletedName))
            .chain(tasks.map(RowName::MoveTask))
            .chain(standings.map(|(id, _)| RowName::NodeStanding(*id)))
            .chain(closings.map(RowName::Closing))
            .chain(others.cloned().map(RowName::Resource))
    }
}

/// Where reading begins in the table `of`: nowhere if it stands before that of `first`, at `own` in
/// that table, and at `least` in later ones.
fn start<K>(of: u8, first: &RowName, own: K, least: K) -> std::option::IntoIter<K> {
    let start = match of.cmp(&table(first)) {
        Ordering::Less => None,
        Ordering::Equal => Some(own),
        Ordering::Greater => Some(least),
    };
    start.into_iter()
}
