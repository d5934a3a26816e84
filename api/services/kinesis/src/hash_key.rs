//! Hash keys, which assign records to shards.

use std::fmt;

use md5::{Digest, Md5};
use serde::{Serialize, Serializer};

/// A 128-bit number. Each shard owns a range of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HashKey(pub u128);

impl HashKey {
    /// The smallest hash key.
    pub const MIN: HashKey = HashKey(0);
    /// The largest hash key.
    pub const MAX: HashKey = HashKey(u128::MAX);

    /// The hash key of a partition key: its MD5 digest, big-endian.
    pub fn of(partition_key: &str) -> HashKey {
        HashKey(u128::from_be_bytes(Md5::digest(partition_key).into()))
    }

    /// Reads decimal digits without a leading zero.
    pub fn read(text: &str) -> Option<HashKey> {
        let is_number = text.bytes().all(|digit| digit.is_ascii_digit());
        let has_zero = text.len() > 1 && text.starts_with('0');
        let number = text.parse().ok().filter(|_| is_number && !has_zero);
        number.map(HashKey)
    }

    /// 16 big-endian bytes, which sort like the keys.
    pub fn to_bytes(self) -> [u8; 16] {
        self.0.to_be_bytes()
    }

    /// The reverse of [`HashKey::to_bytes`]. None if these are not 16 bytes.
    pub fn from_bytes(bytes: &[u8]) -> Option<HashKey> {
        let bytes = bytes.try_into().ok()?;
        Some(HashKey(u128::from_be_bytes(bytes)))
    }
}

impl fmt::Display for HashKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl Serialize for HashKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partition_keys_are_hashed_with_md5() {
        let hash = HashKey(0x0cc1_75b9_c0f1_b6a8_31c3_99e2_6977_2661);
        assert_eq!(HashKey::of("a"), hash);
        assert_eq!(HashKey::from_bytes(&hash.to_bytes()), Some(hash));
        assert_eq!(HashKey::from_bytes(b"short"), None);
    }

    #[test]
    fn hash_keys_are_decimal_numbers_of_128_bits() {
        let greatest = "340282366920938463463374607431768211455";
        assert_eq!(HashKey::MAX.to_string(), greatest);
        assert_eq!(HashKey::read(greatest), Some(HashKey::MAX));
        assert_eq!(HashKey::read("0"), Some(HashKey::MIN));
        for text in ["", "00", "+1", "-1", "1e3", "340282366920938463463374607431768211456"] {
            assert_eq!(HashKey::read(text), None, "{text}");
        }
    }
}
