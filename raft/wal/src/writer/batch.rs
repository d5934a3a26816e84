//! Puts operations into a batch, and writes it.

use raft_types::GroupId;
use raft_types::planted::{Bug, planted};
use tokio::time::Instant;

use super::{Writer, page_cache};
use crate::entries::Location;
use crate::error::WalError;
use crate::format::{
    BATCH_ALIGNMENT, BATCH_HEADER_BYTES, BatchHeader, RECORD_HEADER_BYTES, RecordKind,
    encode_record,
};
use crate::shared::{Action, Op};
use crate::stats::BatchStats;

impl Writer {
    /// Encodes the operation. Returns what it weighs in the queue.
    pub(crate) fn take(&mut self, op: Op) -> Result<usize, WalError> {
        let bytes = op.bytes();
        self.in_flight.push(op);
        self.place_last()?;
        Ok(bytes)
    }

    /// Encodes the operation that was taken last.
    fn place_last(&mut self) -> Result<(), WalError> {
        let Some(op) = self.in_flight.pop() else {
            return Ok(());
        };
        let group = op.group.id;
        let result = match &op.action {
            Action::Append { first, bodies } => (*first..)
                .zip(bodies)
                .try_for_each(|(index, body)| self.place(RecordKind::Entry, group, index, body)),
            Action::Mark {
                kind, index, body, ..
            } => self.place(*kind, group, *index, body),
            Action::Truncate { end, .. } => self.place(RecordKind::Truncate, group, *end, &[]),
            Action::Forget { .. } => self.place(RecordKind::Forget, group, 0, &[]),
            Action::Seal | Action::Close => {
                self.seal_asked = true;
                Ok(())
            }
        };
        self.in_flight.push(op);
        result
    }

    /// Adds a record to the batch; goes on to the next segment if this one cannot hold it.
    pub(super) fn place(
        &mut self,
        kind: RecordKind,
        group: GroupId,
        index: u64,
        body: &[u8],
    ) -> Result<(), WalError> {
        let needed = RECORD_HEADER_BYTES + body.len();
        let batch_bytes = |buffer: &Vec<u8>| aligned(buffer.len() + needed) as u64;
        while self.tail.position + batch_bytes(&self.buffer) > self.live.active().capacity {
            self.flush()?;
            self.rotate()?;
        }
        let segment = self.live.active();
        let offset = self.tail.position + self.buffer.len() as u64;
        self.placed.push(Location {
            segment: segment.sequence,
            offset: u32::try_from(offset).expect("segments are smaller than 4 GiB"),
            body_bytes: body.len() as u32,
        });
        encode_record(&mut self.buffer, segment.salt, kind, group.0, index, body);
        self.records += 1;
        Ok(())
    }

    /// Writes the batch and makes it durable.
    pub(crate) fn flush(&mut self) -> Result<(), WalError> {
        if self.records == 0 {
            return Ok(());
        }
        let segment = self.live.active();
        let header = BatchHeader {
            number: self.tail.next_batch,
            body_bytes: (self.buffer.len() - BATCH_HEADER_BYTES) as u32,
            records: self.records,
        };
        self.buffer[..BATCH_HEADER_BYTES].copy_from_slice(&header.encode(segment.salt));
        self.buffer.resize(aligned(self.buffer.len()), 0);
        let started = Instant::now();
        let end = self.tail.position + self.buffer.len() as u64;
        let padded = page_cache::padded_end(segment, end);
        self.buffer.resize((padded - self.tail.position) as usize, 0);
        self.zeros.write_after(segment, self.tail.position..end, padded)?;
        if planted(Bug::VoteUnsynced) && self.in_flight.iter().all(is_vote) {
            segment.write_unsynced(&self.buffer, self.tail.position)?;
        } else {
            segment.write(&self.buffer, self.tail.position)?;
        }
        let stats = BatchStats {
            records: u64::from(self.records),
            bytes: end - self.tail.position,
            took: started.elapsed(),
        };
        self.shared.counters.count(stats);
        if let Some(observer) = &self.shared.options.observer {
            observer(stats);
        }
        self.tail.position = end;
        self.tail.next_batch += 1;
        self.buffer.truncate(BATCH_HEADER_BYTES);
        self.records = 0;
        Ok(())
    }
}

fn is_vote(op: &Op) -> bool {
    matches!(
        op.action,
        Action::Mark {
            kind: RecordKind::Vote,
            ..
        }
    )
}

pub(crate) fn aligned(bytes: usize) -> usize {
    bytes.next_multiple_of(BATCH_ALIGNMENT)
}
