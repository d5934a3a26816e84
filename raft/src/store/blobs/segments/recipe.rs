//! A recipe replaces a block's record in a payload file, so that the data is not written twice.
//!
//! The block's bytes are already in the write-ahead log. The recipe lists those pieces of log
//! segments, and the literal bytes between them. A read assembles the original record.
//!
//! ```text
//! recipe   length u32, CRC-32C u32, extents, 0, literal
//! extent   segment, offset, length, number of pieces, pieces
//! piece    literal, bytes to skip in the extent, bytes to take from it
//! literal  length, bytes
//! ```
//!
//! The first two numbers are little-endian, and the others are varints. The record's own checksum
//! is its first literal, and covers what comes from segments.

use std::io;

use prost::encoding::{decode_varint, encode_varint};

use crate::env::DiskFile;
use crate::machine::BlockOrigin;
use crate::wal::SegmentExtent;

const HEADER_BYTES: usize = 8;
/// No block is this long. A longer recipe or extent is damage.
const BYTES_MAX: u64 = 64 << 20;

/// Appends the recipe of a record, which consists of `checksum` and `payload`. Each extent is the
/// span of its origin.
pub(super) fn write(
    checksum: &[u8],
    payload: &[u8],
    kept: &[(&BlockOrigin, SegmentExtent)],
    to: &mut Vec<u8>,
) {
    let start = to.len();
    to.extend_from_slice(&[0; HEADER_BYTES]);
    let literal = |from: usize, end: usize, to: &mut Vec<u8>| {
        encode_varint((end - from) as u64, to);
        to.extend_from_slice(checksum.get(from..).unwrap_or_default());
        to.extend_from_slice(&payload[from.saturating_sub(checksum.len())..end - checksum.len()]);
    };
    let mut in_record = 0;
    for (origin, extent) in kept {
        let pieces = origin.pieces.len() as u64;
        for number in [extent.segment, extent.offset.into(), extent.bytes.into(), pieces] {
            encode_varint(number, to);
        }
        let mut in_entry = origin.span().start;
        for piece in &origin.pieces {
            literal(in_record, piece.in_record as usize, to);
            encode_varint((piece.in_entry - in_entry).into(), to);
            encode_varint(piece.bytes.into(), to);
            in_record = (piece.in_record + piece.bytes) as usize;
            in_entry = piece.in_entry + piece.bytes;
        }
    }
    to.push(0);
    literal(in_record, checksum.len() + payload.len(), to);
    let (header, body) = to[start..].split_at_mut(HEADER_BYTES);
    header[..4].copy_from_slice(&(body.len() as u32).to_le_bytes());
    header[4..].copy_from_slice(&crc32c::crc32c(body).to_le_bytes());
}

/// Fills `record` from the recipe at offset `at`. `read_segment` takes a segment and an offset.
pub(super) fn read(
    file: &dyn DiskFile,
    at: u64,
    mut record: &mut [u8],
    mut read_segment: impl FnMut(u64, u64, &mut [u8]) -> io::Result<()>,
) -> io::Result<()> {
    let mut header = [[0; 4]; 2];
    file.read_exact_at(header.as_flattened_mut(), at)?;
    let [length, checksum] = header.map(u32::from_le_bytes);
    let mut body = vec![0; bounded(length.into())?];
    file.read_exact_at(&mut body, at + HEADER_BYTES as u64)?;
    if crc32c::crc32c(&body) != checksum {
        return Err(damaged());
    }
    let (recipe, mut buffer) = (&mut &body[..], Vec::new());
    while let segment @ 1.. = decode_varint(recipe)? {
        let (offset, length) = (decode_varint(recipe)?, bounded(decode_varint(recipe)?)?);
        if length > buffer.len() {
            buffer = vec![0; length];
        }
        read_segment(segment, offset, &mut buffer[..length])?;
        let extent = &mut &buffer[..length];
        for _ in 0..decode_varint(recipe)? {
            fill(&mut record, take(decode_varint(recipe)?, recipe)?);
            take(decode_varint(recipe)?, extent)?;
            fill(&mut record, take(decode_varint(recipe)?, extent)?);
        }
    }
    fill(&mut record, take(decode_varint(recipe)?, recipe)?);
    record.is_empty().then_some(()).ok_or_else(damaged)
}

/// Moves past the next `bytes`, and returns them.
fn take<'a>(bytes: u64, from: &mut &'a [u8]) -> io::Result<&'a [u8]> {
    from.split_off(..bounded(bytes)?).ok_or_else(damaged)
}

/// Copies as much as fits, and moves past it.
fn fill(to: &mut &mut [u8], bytes: &[u8]) {
    let length = bytes.len().min(to.len());
    let (part, rest) = std::mem::take(to).split_at_mut(length);
    part.copy_from_slice(&bytes[..length]);
    *to = rest;
}

fn bounded(bytes: u64) -> io::Result<usize> {
    (bytes <= BYTES_MAX).then_some(bytes as usize).ok_or_else(damaged)
}

fn damaged() -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, "the recipe of a block is damaged")
}
