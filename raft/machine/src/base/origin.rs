//! Records which parts of a shard's block were copied from which log entries.
//!
//! A record is already on disk in the log when a checkpoint stores its block. With these origins,
//! the store can refer to the log instead of writing the same bytes again. Origins are local to the
//! replica and not part of the state. A block without them is written whole.

use std::ops::Range;

use bytes::Bytes;
use raft_types::LogIndex;

/// Shorter data is not worth a reference.
const PIECE_BYTES_MIN: usize = 128;

/// A log entry, byte for byte as the log has it.
pub struct TracedEntry {
    pub index: LogIndex,
    /// The encoded entry. Data is traced to the entry only if it is a slice of this buffer.
    pub bytes: Bytes,
}

/// The parts of a block that came from one entry.
pub struct BlockOrigin {
    pub index: LogIndex,
    pub entry_bytes: usize,
    /// Never empty. They have the same order in the block and in the entry, and do not overlap.
    pub pieces: Vec<OriginPiece>,
}

/// Bytes that are in both a block and an entry.
#[derive(Clone, Copy)]
pub struct OriginPiece {
    /// The offset in the block's file record.
    pub in_record: u32,
    /// The offset in the log entry.
    pub in_entry: u32,
    /// The length of the piece.
    pub bytes: u32,
}

impl BlockOrigin {
    /// The range of the entry from the first piece to the last.
    pub fn span(&self) -> Range<u32> {
        let (first, last) = (self.pieces[0], self.pieces[self.pieces.len() - 1]);
        first.in_entry..last.in_entry + last.bytes
    }
}

/// The origins of a block, in the order of its bytes.
#[derive(Default)]
pub(crate) struct BlockOrigins(pub(crate) Vec<BlockOrigin>);

impl BlockOrigins {
    /// Records that `data` was copied to offset `in_body` of the block, if it is a slice of
    /// `entry`.
    pub(crate) fn record_copy(&mut self, entry: &TracedEntry, data: &[u8], in_body: usize) {
        let (all, part) = (entry.bytes.as_ptr_range(), data.as_ptr_range());
        if data.len() < PIECE_BYTES_MIN || part.start < all.start || part.end > all.end {
            return;
        }
        let short = |bytes| u32::try_from(bytes).expect("entries and blocks are below 4 GiB");
        let piece = OriginPiece {
            in_record: short(super::payload::BLOCK_BODY_AT + in_body),
            in_entry: short(part.start.addr() - all.start.addr()),
            bytes: short(data.len()),
        };
        match self.0.last_mut() {
            Some(last) if last.index == entry.index && last.span().end <= piece.in_entry => {
                last.pieces.push(piece);
            }
            _ => self.0.push(BlockOrigin {
                index: entry.index,
                entry_bytes: entry.bytes.len(),
                pieces: vec![piece],
            }),
        }
    }
}
