//! Corrects one flipped bit in the head or in a record of a checkpoint file.
//!
//! Replicas take their checkpoints at different entries, so no peer has a copy of a record. But a
//! CRC-32C can locate a single wrong bit. Greater damage may look like one bit, so a correction
//! counts only when the next commit's digest confirms it.

use super::format::{self, FileId, FormatError, HEAD_BYTES, RECORD_HEAD_BYTES};

/// The generator of CRC-32C, with its bits in reverse.
const POLYNOMIAL: u32 = 0x82f6_3b78;
/// The bits of a record that hold its length. Its checksum is before them.
const LENGTH_BITS: std::ops::Range<usize> = 32..64;

/// Corrects a damaged head. Returns the offset of the byte that it has changed.
pub(super) fn head(head: &mut [u8; HEAD_BYTES]) -> Option<usize> {
    let is_damaged = |head: &[u8; _]| matches!(format::read_head(head), Err(FormatError::Damaged));
    let bit = (0..HEAD_BYTES * 8).take_while(|_| is_damaged(head)).find(|bit| {
        let mut other = *head;
        flip(&mut other, *bit);
        !is_damaged(&other)
    })?;
    Some(flip(head, bit))
}

/// Corrects the damaged record at the start of `bytes`. Returns the offset of the byte that it has
/// changed, and the record's length.
pub(super) fn record(bytes: &mut [u8], file: FileId, position: u64) -> Option<(usize, usize)> {
    bytes.get(..RECORD_HEAD_BYTES)?;
    let check = |bytes: &[u8]| {
        let length = format::record_bytes(bytes.first_chunk()?)?;
        Some((length, format::syndrome(bytes.get(..length)?, file, position)))
    };
    let located = check(bytes).and_then(|(length, syndrome)| locate(syndrome, length));
    for bit in located.into_iter().chain(LENGTH_BITS) {
        let at = flip(bytes, bit);
        if let Some((length, 0)) = check(bytes) {
            return Some((at, length));
        }
        flip(bytes, bit);
    }
    None
}

/// The bit of a record that would cause this syndrome.
fn locate(syndrome: u32, length: usize) -> Option<usize> {
    if syndrome.is_power_of_two() {
        return Some(syndrome.trailing_zeros() as usize);
    }
    // Each step computes how a flip of the next earlier bit would change the checksum.
    let mut effect = 1;
    (LENGTH_BITS.start..length * 8).rev().find(|_| {
        effect = (effect >> 1) ^ if effect & 1 == 1 { POLYNOMIAL } else { 0 };
        effect == syndrome
    })
}

/// Flips a bit, and returns the offset of its byte.
fn flip(bytes: &mut [u8], bit: usize) -> usize {
    bytes[bit / 8] ^= 1 << (bit % 8);
    bit / 8
}
