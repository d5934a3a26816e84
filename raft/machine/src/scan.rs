//! A cursor that reads a machine's rows in parts, while entries are still applied.
//!
//! Copying a long backlog at once would block the replica for a second. So a snapshot reads one
//! part at a time, and then adds the deltas (changed rows) taken since it began. The scan covers
//! only rows that existed at the last delta. A newer row could be deleted before the next delta,
//! which would then not mention it, and the snapshot would keep it by mistake.
//!
//! A scan first reads the rows without numbers, such as the counters. It then reads each numbered
//! table in order. A *slice* is one such part at a given position, used to compare replicas.

use crate::StateRow;
use crate::command::catalog::ResourceKey;

/// The position at which a slice of a state begins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SlicePosition {
    /// The numbered table, counting from 1. Position 0 stands for all rows without numbers.
    pub table: u64,
    /// The first number in that table.
    pub next: u64,
}

/// The progress of a scan.
pub struct ScanCursor {
    /// The numbered table that is read next, counting from 1. 0 stands for all rows without
    /// numbers.
    pub(crate) table: usize,
    /// The first number that was not read yet.
    pub(crate) next: u64,
    /// For each numbered table, one more than its highest number at the last delta.
    pub(crate) ends: Vec<u64>,
    /// The catalog's next named row, if the previous part ended before it.
    pub(crate) next_name: Option<RowName>,
    /// Whether reading has to end at a [`SlicePosition`].
    pub(crate) is_slice: bool,
}

impl ScanCursor {
    /// A cursor over numbered tables with these ends.
    pub(crate) fn of(ends: Vec<u64>) -> ScanCursor {
        ScanCursor { table: 0, next: 0, ends, next_name: None, is_slice: false }
    }

    /// Moves to a position. From there the cursor reads all current rows, even the newest.
    pub(crate) fn seek(&mut self, at: SlicePosition) {
        let last = self.ends.len() + 1;
        self.table = usize::try_from(at.table).map_or(last, |table| table.min(last));
        self.next = at.next;
        self.ends.fill(u64::MAX);
        self.is_slice = true;
    }

    /// The next position; `None` at the end.
    pub(crate) fn position(&self) -> Option<SlicePosition> {
        let (table, next) = (self.table as u64, self.next);
        (!self.is_done()).then_some(SlicePosition { table, next })
    }

    /// Whether everything was read.
    pub fn is_done(&self) -> bool {
        self.table > self.ends.len()
    }

    /// Returns the rows without numbers, which `read` builds. Later calls in a scan return nothing.
    pub(crate) fn take_unnumbered(
        &mut self,
        read: impl FnOnce() -> Vec<StateRow>,
    ) -> Vec<StateRow> {
        if self.table > 0 {
            return Vec::new();
        }
        self.table = 1;
        read()
    }

    /// Appends rows from `numbered` until `bytes` reaches `bytes_max`. `numbered` must yield the
    /// current table's rows from `next` on. When it ends, the cursor moves to the next table.
    pub(crate) fn take_numbered(
        &mut self,
        numbered: impl Iterator<Item = (u64, StateRow)>,
        rows: &mut Vec<StateRow>,
        bytes: &mut usize,
        bytes_max: usize,
    ) {
        self.take_weighed(numbered, StateRow::approximate_bytes, rows, bytes, bytes_max);
    }

    /// Like `take_numbered`, but `weigh` gives the bytes of a row.
    pub(crate) fn take_weighed(
        &mut self,
        numbered: impl Iterator<Item = (u64, StateRow)>,
        weigh: impl Fn(&StateRow) -> usize,
        rows: &mut Vec<StateRow>,
        bytes: &mut usize,
        bytes_max: usize,
    ) {
        for (number, row) in numbered {
            self.next = number + 1;
            *bytes += weigh(&row);
            rows.push(row);
            if *bytes >= bytes_max {
                return;
            }
        }
        self.table += 1;
        self.next = 0;
    }
}

/// Names a row of the catalog's own tables.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RowName {
    Node(u64),
    NodeStanding(u64),
    Resource(ResourceKey),
    Group(u64),
    DeletedName(ResourceKey),
    MoveTask(u64),
    Closing(u64),
    Shard(ResourceKey, u32),
}

impl RowName {
    /// The name that sorts before all others.
    pub(crate) const FIRST: RowName = RowName::Node(0);
}
