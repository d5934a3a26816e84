//! Tracks the catalog's changes since the last cut.

use std::collections::BTreeSet;

use crate::Wake;
use crate::scan::RowName;

/// The changes since the last cut, and a change counter.
#[derive(Default)]
pub(super) struct Changes {
    /// Rises with every visible change.
    pub(super) version: u64,
    touched: BTreeSet<RowName>,
    /// Wakes that have not been taken yet.
    pub(super) wakes: BTreeSet<Wake>,
}

impl Changes {
    /// Counts a change.
    pub(super) fn next_version(&mut self) -> u64 {
        self.version += 1;
        self.version
    }

    /// Notes that a row was made, changed or removed.
    pub(super) fn touch(&mut self, row: RowName) {
        self.touched.insert(row);
    }

    /// Takes the rows that were touched since the last call.
    pub(super) fn take_touched(&mut self) -> BTreeSet<RowName> {
        std::mem::take(&mut self.touched)
    }
}
