//! Encodes the replies that a shard caches, so that an SDK's retry puts no record twice.
//!
//! A reply lists which of the call's records this shard accepted, and the index of the first. Each
//! call leaves one for minutes, so the encoding is compact: 18 bytes if all 500 records came here.

use bytes::{Buf, BufMut};
use prost::encoding::{decode_varint, encode_varint};

use crate::base::row::LoadError;
use crate::base::window::WindowValue;
use crate::command::shard::PlacedRecords;

/// The header holds the arrival time and the first index, both big-endian.
const HEADER_BYTES: usize = 16;

/// A varint follows the header. It counts the leading records that are numbered from 0, which are
/// usually all. Each further record is a varint: its distance from the previous one.
impl WindowValue for PlacedRecords {
    fn write(&self, bytes: &mut Vec<u8>) {
        bytes.put_u64(self.arrived_ms);
        bytes.put_u64(self.first);
        let counted = self.numbers.iter().zip(0..u16::MAX);
        let leading =
            counted.take_while(|(number, position)| **number == u32::from(*position)).count();
        encode_varint(leading as u64, bytes);
        let mut previous = leading as u32;
        for number in &self.numbers[leading..] {
            encode_varint(u64::from(number.wrapping_sub(previous)), bytes);
            previous = *number;
        }
    }

    fn read(bytes: &[u8]) -> Result<PlacedRecords, LoadError> {
        let damaged = || LoadError::Damaged(format!("a shard's reply of {} bytes", bytes.len()));
        let (mut header, mut rest) = bytes.split_at_checked(HEADER_BYTES).ok_or_else(damaged)?;
        let (arrived_ms, first) = (header.get_u64(), header.get_u64());
        let leading = decode_varint(&mut rest).ok().and_then(|count| u16::try_from(count).ok());
        let mut previous = u32::from(leading.ok_or_else(damaged)?);
        let mut numbers = Vec::from_iter(0..previous);
        while !rest.is_empty() {
            let distance = decode_varint(&mut rest).map_err(|_| damaged())?;
            previous = previous.wrapping_add(distance as u32);
            numbers.push(previous);
        }
        Ok(PlacedRecords { first, arrived_ms, numbers })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_takes_a_byte_unless_the_call_came_whole() {
        let (whole, scattered) = (Vec::from_iter(0..500), Vec::from_iter((3..500).step_by(5)));
        for (numbers, length) in [(whole, 18), (scattered, 117), (vec![0, 1, 9], 18), (vec![], 17)]
        {
            let placed = PlacedRecords { first: 7, arrived_ms: 1_000, numbers };
            let mut bytes = Vec::new();
            placed.write(&mut bytes);
            assert_eq!((bytes.len(), PlacedRecords::read(&bytes)), (length, Ok(placed)));
        }
    }
}
