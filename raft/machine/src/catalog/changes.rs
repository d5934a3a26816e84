//! Tracks what has changed in the catalog, for three kinds of consumers.
//!
//! A checkpoint needs the rows that changed since the last delta. Caches on the node need versions,
//! to notice that they are stale. Background workers need wakes for the groups whose placement or
//! tasks changed.

use std::collections::{BTreeMap, BTreeSet};

use crate::WorkerWake;
use crate::scan::RowName;

/// A version that changes whenever a record of some resource types does. It is local to a replica.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TypesVersion {
    /// The catalog's version when it was loaded.
    pub loaded: u64,
    /// The number of changes to those records since then.
    pub changes: u64,
}

/// The changes since the last delta, and the catalog's version.
#[derive(Default)]
pub(super) struct CatalogChanges {
    /// Rises with every visible change.
    pub(super) version: u64,
    /// The version of the checkpoint or snapshot that this state began with.
    pub(super) loaded: u64,
    /// The changes of records since then, by resource type.
    pub(super) by_type: BTreeMap<i32, u64>,
    touched: BTreeSet<RowName>,
    /// Wakes that have not been taken yet.
    pub(super) wakes: BTreeSet<WorkerWake>,
}

impl CatalogChanges {
    /// Raises the catalog's version, and returns it.
    pub(super) fn next_version(&mut self) -> u64 {
        self.version += 1;
        self.version
    }

    /// Marks a row as created, changed or removed, for the next delta.
    pub(super) fn touch(&mut self, row: RowName) {
        if let RowName::Resource(key) = &row {
            *self.by_type.entry(key.resource_type).or_default() += 1;
        }
        self.touched.insert(row);
    }

    /// Takes the rows that were touched since the last call.
    pub(super) fn take_touched(&mut self) -> BTreeSet<RowName> {
        std::mem::take(&mut self.touched)
    }
}
