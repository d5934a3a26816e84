//! A shard as rows, and back (`load.rs`).

use super::Shard;
use super::throughput::Throughput;
use crate::base::row::{Delta, Row, single_key};
use crate::command::shard::Configure;
use crate::scan::ScanCursor;
use crate::tables;

mod load;

/// The version of the rows' format. Rises when older code could no longer read them.
const FORMAT: u32 = 1;

/// Settings and counters.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct MetaRecord {
    #[prost(uint32, tag = "1")]
    format: u32,
    #[prost(uint64, tag = "2")]
    now_ms: u64,
    #[prost(uint32, tag = "3")]
    level: u32,
    #[prost(message, optional, tag = "4")]
    settings: Option<Configure>,
    #[prost(bool, tag = "5")]
    is_closed: bool,
    /// The index of the first record of the open block.
    #[prost(uint64, tag = "6")]
    open_first: u64,
    #[prost(uint64, tag = "7")]
    last_arrived_ms: u64,
    #[prost(uint64, tag = "8")]
    kept_since_ms: u64,
    #[prost(message, optional, tag = "9")]
    throughput: Option<Throughput>,
    #[prost(uint64, tag = "10")]
    blocks_end: u64,
    #[prost(uint64, tag = "11")]
    invocations_end: u64,
}

impl Shard {
    fn meta(&self) -> MetaRecord {
        MetaRecord {
            format: FORMAT,
            now_ms: self.clock.now().0,
            level: self.level.0,
            settings: Some(self.settings),
            is_closed: self.is_closed,
            open_first: self.open.summary().first,
            last_arrived_ms: self.last_arrived.0,
            kept_since_ms: self.kept_since.0,
            throughput: Some(self.throughput),
            blocks_end: self.blocks.end(),
            invocations_end: self.invocations.end(),
        }
    }

    pub(super) fn all_rows(&self) -> Vec<Row> {
        let mut rows = vec![Row::encoded(single_key(tables::META), &self.meta())];
        self.invocations.rows(&mut rows);
        rows.extend(self.blocks.payload_rows(0..u64::MAX).map(|(_, row)| row));
        rows.extend(self.blocks.summary_rows(0..u64::MAX).map(|(_, row)| row));
        self.open.rows(&mut rows);
        rows
    }

    pub(super) fn cursor(&self) -> ScanCursor {
        let blocks = self.blocks.saved_end();
        ScanCursor::of(vec![self.invocations.saved_end(), blocks, blocks])
    }

    pub(super) fn read_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<Row> {
        let mut rows = cursor.take_whole(|| {
            let mut rows = vec![Row::encoded(single_key(tables::META), &self.meta())];
            self.open.rows(&mut rows);
            rows
        });
        let mut bytes = rows.iter().map(Row::approximate_bytes).sum();
        while bytes < bytes_max && !cursor.is_done() {
            let range = cursor.next..cursor.ends[cursor.table - 1];
            let (rows, bytes) = (&mut rows, &mut bytes);
            match cursor.table {
                1 => cursor.take_numbered(self.invocations.rows_in(range), rows, bytes, bytes_max),
                2 => cursor.take_numbered(self.blocks.payload_rows(range), rows, bytes, bytes_max),
                _ => cursor.take_numbered(self.blocks.summary_rows(range), rows, bytes, bytes_max),
            }
        }
        rows
    }

    pub(super) fn take_changes(&mut self) -> Delta {
        let mut delta = Delta::default();
        let meta = self.meta();
        if self.saved_meta.as_ref() != Some(&meta) {
            delta.puts.push(Row::encoded(single_key(tables::META), &meta));
            self.saved_meta = Some(meta);
        }
        self.invocations.take_delta(&mut delta);
        self.blocks.take_delta(&mut delta);
        self.open.take_delta(&mut delta);
        delta
    }
}

#[cfg(test)]
mod tests;
