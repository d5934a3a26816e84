//! Sequence numbers of the messages of FIFO queues and topics.

use std::fmt;

use serde::{Serialize, Serializer};

/// The first number. It gives all numbers 20 digits, so they sort correctly as strings.
const FIRST: u128 = 10_000_000_000_000_000_000;

/// A message's number within its queue, shown to clients as 20 digits. Strictly rises within a
/// message group, because a group never leaves its partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SequenceNumber(pub u128);

impl SequenceNumber {
    /// The first number of a resource, for any `seed` that distinguishes it from others. On AWS, a
    /// topic and a queue give a message unrelated numbers, so programs must not find them equal
    /// here.
    ///
    /// The result lies between 10^18 and 5 × 10^18. That leaves room for more than 2^64 messages.
    pub fn start(seed: u64) -> SequenceNumber {
        const LOWEST: u64 = 1_000_000_000_000_000_000;
        // Multiplying by 2^64 divided by the golden ratio moves neighbouring seeds far apart.
        let spread = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        SequenceNumber(u128::from(LOWEST + spread % (4 * LOWEST)))
    }

    /// The number that comes `count` after this one.
    pub fn plus(self, count: u128) -> SequenceNumber {
        SequenceNumber(self.0 + count)
    }
}

impl fmt::Display for SequenceNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", FIRST + self.0)
    }
}

impl Serialize for SequenceNumber {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
