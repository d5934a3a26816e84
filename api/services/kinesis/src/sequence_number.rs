//! Sequence numbers of records: 56 decimal digits, which rise within a shard.
//!
//! AWS's programs extract the shard and the time from them, so they use AWS's layout. As 47
//! hexadecimal digits, a sequence number is
//!
//! ```text
//! 2  when the shard was born (9)  0  index (16)  00  when the record arrived (9)  shard (8)  2
//! ```
//!
//! where times are seconds since 1970. 9 digits are enough for 2100 years.
//!
//! Some numbers lie between records. They have an arrival time that no record has. Zero means
//! before the record with that index, and the maximum means after it.

use std::fmt;

use serde::ser::{Error, Serialize, Serializer};

use super::shard_id::ShardId;

/// Decimal digits of all sequence numbers.
pub(super) const DIGITS: usize = 56;
/// The number of digits in one part, for formatting and parsing.
const PART_DIGITS: usize = 19;
const PART: u64 = 10_u64.pow(PART_DIGITS as u32);
/// Bits of a time.
const SECONDS: u64 = (1 << 36) - 1;
/// The greatest index that AWS knows. No record has it.
const INDEX_MAX: u64 = i64::MAX as u64;
/// The difference between consecutive records of one second: 2 to the power of 80.
const STEP: &[u8] = b"1208925819614629174706176";

/// The position of a record in the stream. It sorts like the decimal numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SequenceNumber {
    /// The shard's creation time, in seconds since 1970.
    pub shard_created_seconds: u64,
    /// The number of earlier records in the shard.
    pub index: u64,
    /// When the record arrived, in seconds since 1970.
    pub arrived_seconds: u64,
    /// The number of the shard.
    pub shard: u32,
}

impl SequenceNumber {
    /// The start of a shard: its `StartingSequenceNumber`, which is before all its records.
    pub fn first(shard: ShardId, shard_created_seconds: u64) -> SequenceNumber {
        SequenceNumber { shard_created_seconds, index: 0, arrived_seconds: 0, shard: shard.0 }
    }

    /// A `ContinuationSequenceNumber`. Reading at it and after it both begin with index `next`.
    pub fn continuation(shard: ShardId, shard_created_seconds: u64, next: u64) -> SequenceNumber {
        let first = SequenceNumber::first(shard, shard_created_seconds);
        // It names the record before `next`, because older nodes look at the index only.
        next.checked_sub(1).map_or(first, |index| SequenceNumber {
            index,
            arrived_seconds: SECONDS,
            ..first
        })
    }

    /// The index of the first record whose number is this one or greater.
    pub fn index_at(self) -> u64 {
        self.index.saturating_add(u64::from(self.arrived_seconds == SECONDS))
    }

    /// The index of the first record whose number is greater.
    pub fn index_after(self) -> u64 {
        self.index.saturating_add(u64::from(self.arrived_seconds != 0))
    }

    /// The end of a closed shard: its `EndingSequenceNumber`, which is after all its records. Open
    /// shards have none.
    pub fn last(shard: ShardId, shard_created_seconds: u64, closed_seconds: u64) -> SequenceNumber {
        SequenceNumber {
            shard_created_seconds,
            index: INDEX_MAX,
            arrived_seconds: closed_seconds,
            shard: shard.0,
        }
    }

    /// Whether a shard that has had `records` records can have issued this number.
    pub fn is_within(self, records: u64) -> bool {
        self.is_last() || self.index_after() <= records
    }

    /// Whether the end of a closed shard has this number.
    pub fn is_last(self) -> bool {
        self.index == INDEX_MAX
    }

    /// Whether a decimal number without leading zeros is below all sequence numbers.
    pub(super) fn is_below_all(digits: &str) -> bool {
        let lowest = || SequenceNumber::first(ShardId(0), 0).to_string();
        digits.len() < DIGITS || (digits.len() == DIGITS && digits < lowest().as_str())
    }

    /// Parses the digits. Returns `None` unless they have the layout that Millrace generates.
    pub fn read(text: &str) -> Option<SequenceNumber> {
        let is_number = text.len() == DIGITS && text.bytes().all(|digit| digit.is_ascii_digit());
        let (high, rest) = text.split_at_checked(DIGITS - 2 * PART_DIGITS)?;
        let (middle, low) = rest.split_at_checked(PART_DIGITS)?;
        let mut limbs = [0; 3];
        for part in [high, middle, low] {
            add_part(&mut limbs, part.parse().ok().filter(|_| is_number)?);
        }
        let [high, middle, low] = limbs;
        let number = SequenceNumber {
            shard_created_seconds: high >> 20 & SECONDS,
            index: high << 48 | middle >> 16,
            arrived_seconds: (middle << 28 | low >> 36) & SECONDS,
            shard: u32::try_from(low >> 4 & u64::from(u32::MAX)).ok()?,
        };
        (number.limbs() == limbs).then_some(number)
    }

    /// The decimal digits.
    fn digits(self) -> [u8; DIGITS] {
        let mut limbs = self.limbs();
        let low = take_part(&mut limbs);
        let middle = take_part(&mut limbs);
        let mut text = [0; DIGITS];
        let parts = [low, middle, limbs[2]];
        for (part, digits) in parts.into_iter().zip(text.rchunks_mut(PART_DIGITS)) {
            crate::shard_id::write_digits(part, digits);
        }
        text
    }

    /// The number in three parts of 64 bits, the most significant first.
    fn limbs(self) -> [u64; 3] {
        let SequenceNumber { shard_created_seconds, index, arrived_seconds, shard } = self;
        [
            2 << 56 | (shard_created_seconds & SECONDS) << 20 | index >> 48,
            index << 16 | (arrived_seconds & SECONDS) >> 28,
            arrived_seconds << 36 | u64::from(shard) << 4 | 2,
        ]
    }
}

/// Formats the numbers of consecutive records. Adding to the previous digits needs no division.
#[derive(Default)]
pub(super) struct SequenceDigits(Option<(SequenceNumber, [u8; DIGITS])>);

impl SequenceDigits {
    /// The decimal digits of any number.
    pub(super) fn of(&mut self, number: SequenceNumber) -> [u8; DIGITS] {
        let before = number.index.checked_sub(1).map(|index| SequenceNumber { index, ..number });
        let digits = match self.0 {
            Some((last, digits)) if Some(last) == before => add_step(digits),
            _ => number.digits(),
        };
        self.0 = Some((number, digits));
        digits
    }
}

fn add_step(mut digits: [u8; DIGITS]) -> [u8; DIGITS] {
    let (high, low) = digits.split_at_mut(DIGITS - STEP.len());
    let add = |digit: &mut u8, more: u8| {
        let carry = u8::from(*digit + more > b'9');
        *digit = *digit + more - 10 * carry;
        carry
    };
    let mut carry = 0;
    for (digit, step) in low.iter_mut().zip(STEP).rev() {
        carry = add(digit, step - b'0' + carry);
    }
    for digit in high.iter_mut().rev() {
        if carry == 0 {
            break;
        }
        carry = add(digit, carry);
    }
    digits
}

/// Appends digits to a number. Any 56-digit number fits.
fn add_part(limbs: &mut [u64; 3], digits: u64) {
    let mut carry = digits;
    for limb in limbs.iter_mut().rev() {
        let product = u128::from(*limb) * u128::from(PART) + u128::from(carry);
        (*limb, carry) = halves(product);
    }
}

/// Removes and returns the last digits of a number.
fn take_part(limbs: &mut [u64; 3]) -> u64 {
    let mut rest = 0;
    for limb in limbs {
        let number = u128::from(rest) << 64 | u128::from(*limb);
        *limb = halves(number / u128::from(PART)).0;
        rest = halves(number % u128::from(PART)).0;
    }
    rest
}

/// The lower and the upper half.
fn halves(number: u128) -> (u64, u64) {
    (number as u64, (number >> 64) as u64)
}

impl fmt::Display for SequenceNumber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(str::from_utf8(&self.digits()).map_err(|_| fmt::Error)?)
    }
}

impl Serialize for SequenceNumber {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        // For CBOR, `collect_str` would allocate.
        serializer.serialize_str(str::from_utf8(&self.digits()).map_err(S::Error::custom)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::example::TestRng;

    fn any(random: &mut TestRng) -> SequenceNumber {
        SequenceNumber {
            shard_created_seconds: random.next() & SECONDS,
            index: random.next() >> (random.next() % 64),
            arrived_seconds: random.next() & SECONDS,
            shard: random.next() as u32,
        }
    }

    #[test]
    fn numbers_are_read_as_they_are_written_and_sort_as_their_digits_do() {
        let mut random = TestRng(1);
        for _ in 0..10_000 {
            let (one, other) = (any(&mut random), any(&mut random));
            let (text, others) = (one.to_string(), other.to_string());
            assert_eq!(text.len(), DIGITS, "{one:?}");
            assert_eq!(SequenceNumber::read(&text), Some(one));
            assert_eq!(one.cmp(&other), text.cmp(&others), "{one:?} {other:?}");
        }
    }

    #[test]
    fn consecutive_numbers_get_their_own_digits() {
        let (mut random, mut digits) = (TestRng(1), SequenceDigits::default());
        for _ in 0..20 {
            let first = any(&mut random);
            for step in (0..2_000).chain([5, 5]) {
                let number = SequenceNumber { index: first.index.wrapping_add(step), ..first };
                assert_eq!(digits.of(number), number.digits(), "{number:?}");
            }
        }
    }

    /// The event that AWS documents for functions: a record of shard 6, which arrived at
    /// 2018-12-17T22:10:50Z. Where this has 0, AWS has the shard's last digit.
    #[test]
    fn numbers_have_the_form_of_aws() {
        let record = SequenceNumber {
            shard_created_seconds: 0x5_bff_e7b,
            index: 1,
            arrived_seconds: 1_545_084_650,
            shard: 6,
        };
        let [high, middle, low] = record.limbs();
        let hex = format!("{high:x}{middle:016x}{low:016x}");
        assert_eq!(hex, "2005bffe7b000000000000000010005c181eea000000062");
        assert!(record.to_string().starts_with("49"));
    }

    #[test]
    fn a_shard_begins_before_its_records_and_ends_behind_them() {
        let (first, last) = (
            SequenceNumber::first(ShardId(3), 1_700_000_000),
            SequenceNumber::last(ShardId(3), 1_700_000_000, 1_700_000_000),
        );
        let record = SequenceNumber { index: 1 << 40, arrived_seconds: 1_800_000_000, ..first };
        assert!(first < record && record < last);
    }

    #[test]
    fn a_continuation_lies_between_two_records() {
        let before = |next| SequenceNumber::continuation(ShardId(3), 1_700_000_000, next);
        for index in 0..3 {
            let record = SequenceNumber { index, arrived_seconds: 1_700_000_000, ..before(0) };
            assert!(before(index) < record && record < before(index + 1));
            assert_eq!((record.index_at(), record.index_after()), (index, index + 1));
            let read = SequenceNumber::read(&before(index).to_string()).unwrap();
            assert_eq!((read.index_at(), read.index_after()), (index, index));
        }
    }

    #[test]
    fn numbers_of_another_form_are_rejected() {
        let number = SequenceNumber::first(ShardId(3), 1_700_000_000).to_string();
        let next = format!("{}{}", &number[..55], (number.as_bytes()[55] - b'0' + 1) % 10);
        for text in [
            "",
            "0",
            "5",
            &number[1..],
            &format!("{number}0"),
            &format!("+{}", &number[1..]),
            &next,
            &"9".repeat(56),
            &"é".repeat(28),
            // As AWS numbers them: this is one of its examples.
            "49590338271490256608559692538361571095921575989136588898",
        ] {
            assert_eq!(SequenceNumber::read(text), None, "{text}");
        }
    }
}
