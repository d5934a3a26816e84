//! Ids of shards.

use std::fmt;

use serde::{Serialize, Serializer};

/// The largest shard number. AWS uses a signed integer.
const NUMBER_MAX: u32 = i32::MAX as u32;

/// A shard by its number within the stream, shown as `shardId-000000000007`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ShardId(pub u32);

impl ShardId {
    /// Parses a shard id. AWS reads only the number after the last hyphen, so `7` and `x-7` name
    /// the same shard.
    pub fn read(text: &str) -> Option<ShardId> {
        let digits = text.rsplit('-').next()?;
        let is_number = !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit());
        let number = digits.parse().ok().filter(|_| is_number)?;
        (number <= NUMBER_MAX).then_some(ShardId(number))
    }
}

impl fmt::Display for ShardId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = *b"shardId-000000000000";
        write_digits(self.0.into(), &mut text[8..]);
        f.write_str(str::from_utf8(&text).map_err(|_| fmt::Error)?)
    }
}

impl Serialize for ShardId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// Fills `digits` with a number. `write!` would pass each leading zero to the serializer alone.
pub(crate) fn write_digits(mut number: u64, digits: &mut [u8]) {
    for digit in digits.iter_mut().rev() {
        (*digit, number) = (b'0' + (number % 10) as u8, number / 10);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shard_is_known_by_its_number() {
        assert_eq!(ShardId(7).to_string(), "shardId-000000000007");
        for text in ["shardId-000000000007", "shardId-7", "7", "-7", "x-0007"] {
            assert_eq!(ShardId::read(text), Some(ShardId(7)), "{text}");
        }
        assert_eq!(ShardId::read("2147483647"), Some(ShardId(NUMBER_MAX)));
        for text in ["", "-", "shardId-", "shardId-x", "2147483648", "2.1E4", "shardId-+7"] {
            assert_eq!(ShardId::read(text), None, "{text}");
        }
    }
}
