//! Splits a checkpoint's delta into payloads for files, and the rows that refer to them.
//!
//! New messages go into chunks if they are large enough together, and otherwise stay rows. For a
//! message that is already in a chunk, a delete clears its bit, and a change stores only its
//! delivery history. So no change rewrites a payload.

use bytes::Bytes;

use super::chunks::ChunkTable;
use super::files;
use super::index::{BlobIndex, PayloadLocations};
use crate::machine::row::{number_in_key, numbered_key};
use crate::machine::{Delta, MessageRow, RowValue, StateRow, tables};
use crate::planted::{PlantedBug, planted};
use crate::store::CheckpointError;

impl BlobIndex {
    /// Writes a delta's payloads. Returns the rows to write, and the payloads' locations.
    pub(super) fn write_payloads(
        &mut self,
        delta: Delta,
    ) -> Result<(Delta, PayloadLocations), CheckpointError> {
        let mut rows = Delta { clear: delta.clear, ..Delta::default() };
        if delta.clear {
            self.chunks = ChunkTable::default();
            self.end = 0;
        }
        for key in delta.deletes {
            self.delete(key, &mut rows);
        }
        let mut new = Vec::new();
        for StateRow { key, value } in delta.puts {
            match value {
                RowValue::Message(message) => self.put(key, message, &mut rows, &mut new),
                encoded @ RowValue::Encoded(_) => {
                    // A message that was stored as a row stays a row: see `put`.
                    let after = message_sequence(&key).map_or(0, |sequence| sequence + 1);
                    self.end = self.end.max(after);
                    self.has_points |= key.first() == Some(&tables::POINT_BLOCKS);
                    rows.puts.push(StateRow { key, value: encoded });
                }
            }
        }
        new.sort_by_key(|(sequence, _)| *sequence);
        let bytes: u64 = new.iter().map(|(_, message)| message.approximate_bytes()).sum();
        self.end = self.end.max(new.last().map_or(0, |(sequence, _)| sequence + 1));
        self.has_blocks |= new.iter().any(|(_, message)| message.is_block());
        let mut stored = self.compact_sparse_files()?;
        if new.iter().any(|(_, message)| message.joins_run()) {
            stored.extend(self.add_runs(&new)?);
        } else if bytes >= self.options.bytes_min || self.has_blocks {
            stored.extend(self.add(new, &mut rows)?);
        } else {
            for (sequence, message) in new {
                // Encode the row here, where a failed read of its payload can be reported.
                let value = message.try_encode().map_err(files::copy_error)?;
                let key = numbered_key(tables::MESSAGES, sequence);
                rows.puts.push(StateRow::from((key, value)));
            }
        }
        self.sync()?;
        self.summarise();
        let (deletes, puts) = self.chunks.take_changes(self.has_points);
        if !rows.clear {
            rows.deletes.extend(deletes);
        }
        rows.puts.extend(puts);
        Ok((rows, stored))
    }

    fn delete(&mut self, key: Bytes, rows: &mut Delta) {
        let sequence = message_sequence(&key);
        if let Some((first, entry)) = sequence.and_then(|sequence| self.chunks.find_live(sequence))
        {
            let number = sequence.unwrap_or_default() - first;
            entry.live.set(number, planted(PlantedBug::DeletedInChunk));
            entry.changed = true;
            if !entry.with_row.contains(number) {
                return;
            }
            entry.with_row.set(number, false);
        }
        rows.deletes.push(key);
    }

    /// Routes a changed message. One in a chunk gets a row only for its delivery history. One that
    /// was stored as a row stays a row. Any other is added to `new`.
    fn put(
        &mut self,
        key: Bytes,
        message: MessageRow,
        rows: &mut Delta,
        new: &mut Vec<(u64, MessageRow)>,
    ) {
        let Some(sequence) = message_sequence(&key) else {
            let value = RowValue::Message(message);
            return rows.puts.push(StateRow { key, value });
        };
        let end = self.end;
        match self.chunks.find_live(sequence) {
            Some((first, entry)) => {
                let (number, history) = (sequence - first, message.encode_history());
                let had_row = entry.with_row.contains(number);
                if had_row != history.is_some() {
                    entry.with_row.set(number, history.is_some());
                    entry.changed = true;
                }
                match history {
                    Some(history) => rows.puts.push(StateRow::from((key, history))),
                    None if had_row => rows.deletes.push(key),
                    None => {}
                }
            }
            None if sequence < end => {
                let value = RowValue::Message(message);
                rows.puts.push(StateRow { key, value });
            }
            None => new.push((sequence, message)),
        }
    }
}

/// Returns the sequence number in the key of a message row.
pub(super) fn message_sequence(key: &[u8]) -> Option<u64> {
    (key.first() == Some(&tables::MESSAGES)).then_some(())?;
    number_in_key(key).ok()
}
