//! The read set of a cached result: the catalog records that it was computed from.
//!
//! The catalog's version rises with every change. Comparing only the read set lets cached
//! credentials survive changes to unrelated records.

use raft::command::catalog::{CatalogTransaction, ResourceKey};
use raft::machine::catalog::Catalog;

/// The versions of the records and ranges that were read. The default is the empty set.
#[derive(Default)]
pub struct CatalogReads {
    /// Each record's key and version. The version is 0 if the record did not exist.
    records: Vec<(ResourceKey, u64)>,
    /// Each range's first key and its `fingerprint`.
    ranges: Vec<(ResourceKey, (usize, u64))>,
}

impl CatalogReads {
    /// The read set of `transaction`, which must have been built from this state of `catalog`.
    pub fn of(catalog: &Catalog, transaction: CatalogTransaction) -> CatalogReads {
        let records = transaction.reads.into_iter();
        let ranges = transaction.ranges.into_iter().filter_map(|range| range.first);
        CatalogReads {
            records: records.filter_map(|read| Some((read.key?, read.version))).collect(),
            ranges: ranges.map(|first| (first.clone(), fingerprint(catalog, &first))).collect(),
        }
    }

    /// Whether the same reads would give the same results now.
    pub(super) fn are_unchanged(&self, catalog: &Catalog) -> bool {
        let version = |key: &ResourceKey| catalog.resource(key).map_or(0, |record| record.version);
        self.records.iter().all(|(key, read)| version(key) == *read)
            && self.ranges.iter().all(|(first, read)| fingerprint(catalog, first) == *read)
    }
}

/// A range's length and highest version. A write raises the version, and deletions shorten it.
fn fingerprint(catalog: &Catalog, first: &ResourceKey) -> (usize, u64) {
    let records = catalog.resources(first, None);
    records.fold((0, 0), |(count, version), record| (count + 1, record.version.max(version)))
}

#[cfg(test)]
mod tests {
    use bytes::Bytes;
    use prost::Message as _;
    use raft::command::CommandBatch;
    use raft::command::catalog::ResourceType::{self, User, UserGroup};
    use raft::command::catalog::{
        CatalogCommand, CatalogOp, RangeRead, RecordRead, ResourceRecord,
    };
    use raft::machine::{Machine, MachineKind};

    use super::*;

    fn key(resource_type: ResourceType, account: &str, name: &str) -> ResourceKey {
        ResourceKey::new(resource_type, account, "", name)
    }

    fn put(key: ResourceKey) -> CatalogTransaction {
        let record = ResourceRecord { key: Some(key), ..ResourceRecord::default() };
        CatalogTransaction { puts: vec![record], ..CatalogTransaction::default() }
    }

    fn delete(key: ResourceKey) -> CatalogTransaction {
        CatalogTransaction { deletes: vec![key], ..CatalogTransaction::default() }
    }

    fn apply(machine: &mut Machine, change: CatalogTransaction) {
        let before = machine.as_catalog().unwrap().version();
        let command = CatalogCommand::new(Bytes::new(), CatalogOp::Transaction(Box::new(change)));
        let commands = vec![command.encode_to_vec().into()];
        machine.apply(&CommandBatch { now_ms: 1_000, commands, ..CommandBatch::default() });
        assert!(machine.as_catalog().unwrap().version() > before, "the change was rejected");
    }

    /// Returns whether a change leaves two things intact. The first is a read set of the user
    /// `ann`, the missing user `bob` and the groups. The second is the version of all users.
    fn survive(change: CatalogTransaction) -> (bool, bool) {
        let mut machine = Machine::new(MachineKind::Catalog);
        for (resource_type, name) in [(User, "ann"), (UserGroup, "old"), (UserGroup, "new")] {
            apply(&mut machine, put(key(resource_type, "1", name)));
        }
        let catalog = machine.as_catalog().unwrap();
        let read = |name: &str| {
            let key = key(User, "1", name);
            let version = catalog.resource(&key).map_or(0, |record| record.version);
            RecordRead { key: Some(key), version }
        };
        let noted = CatalogTransaction {
            reads: vec![read("ann"), read("bob")],
            ranges: vec![RangeRead { first: Some(key(UserGroup, "1", "")), ..Default::default() }],
            ..CatalogTransaction::default()
        };
        let (reads, of_users) = (CatalogReads::of(catalog, noted), catalog.version_of(&[User]));
        apply(&mut machine, change);
        let catalog = machine.as_catalog().unwrap();
        (reads.are_unchanged(catalog), catalog.version_of(&[User]) == of_users)
    }

    #[test]
    fn only_a_change_of_what_was_read_outdates_a_result() {
        assert_eq!(survive(put(key(User, "1", "eve"))), (true, false));
        assert_eq!(survive(put(key(UserGroup, "2", "old"))), (true, true));
        assert_eq!(survive(put(key(User, "1", "ann"))), (false, false));
        assert_eq!(survive(delete(key(User, "1", "ann"))), (false, false));
        assert_eq!(survive(put(key(User, "1", "bob"))), (false, false));
        assert_eq!(survive(put(key(UserGroup, "1", "old"))), (false, true));
        assert_eq!(survive(put(key(UserGroup, "1", "third"))), (false, true));
        assert_eq!(survive(delete(key(UserGroup, "1", "old"))), (false, true));
    }
}
