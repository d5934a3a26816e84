//! Times on the wire. Each protocol has a form of its own: AWS JSON has seconds since 1970 with a
//! fraction, AWS's CBOR has tagged milliseconds, Smithy RPC v2 has tagged seconds, and forms and
//! XML have `2026-01-31T12:00:00.250Z`.

use std::cell::Cell;
use std::fmt;

use chrono::{DateTime, Datelike, NaiveDate, Timelike, Utc};
use ciborium::tag::{Captured, Required};
use serde::de::{self, Deserialize, Deserializer, Visitor};
use serde::ser::{Serialize, Serializer};

/// The name that a [`Timestamp`] passes to serializers, so that they can write dates.
pub(crate) const NAME: &str = "Timestamp";

/// The last millisecond of the year 9999. Dates have four digits for the year.
const MILLIS_MAX: u64 = 253_402_300_799_999;
/// The CBOR tag for times. AWS's tagged value is in milliseconds, not seconds.
const CBOR_TAG: u64 = 1;

thread_local! {
    static CBOR_HAS_SECONDS: Cell<bool> = const { Cell::new(false) };
}

/// While this lives, the thread reads and writes times in CBOR as seconds. serde has no other way
/// to tell a value which protocol it is in.
pub(crate) struct CborSeconds(());

impl CborSeconds {
    pub(crate) fn enter() -> CborSeconds {
        CBOR_HAS_SECONDS.set(true);
        CborSeconds(())
    }
}

impl Drop for CborSeconds {
    fn drop(&mut self) {
        CBOR_HAS_SECONDS.set(false);
    }
}

/// A time in milliseconds since 1970. One from a request may lie beyond the year 9999.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp(u64);

impl Timestamp {
    /// A time from 1970 to 9999.
    pub fn from_millis(millis: u64) -> Option<Timestamp> {
        (millis <= MILLIS_MAX).then_some(Timestamp(millis))
    }

    /// Milliseconds since 1970.
    pub fn as_millis(self) -> u64 {
        self.0
    }

    /// From seconds since 1970, rounded to the nearest millisecond. Any finite number is a time:
    /// the operation decides whether it is too late. A time before 1970 becomes 1970.
    pub(crate) fn from_seconds(seconds: f64) -> Option<Timestamp> {
        let millis = (seconds * 1000.0).round();
        seconds.is_finite().then_some(Timestamp(millis as u64))
    }

    /// Reads `2026-01-31T12:00:00Z`, with or without a fraction of the second.
    pub fn parse(text: &str) -> Option<Timestamp> {
        let (date, time) = text.strip_suffix('Z')?.split_once('T')?;
        let (time, fraction) = time.split_once('.').unwrap_or((time, "0"));
        let [year, month, day] = numbers(date, '-')?;
        let [hour, minute, second] = numbers(time, ':')?;
        let is_fraction = fraction.bytes().all(|digit| digit.is_ascii_digit());
        let millis = format!("{fraction:0<3}").get(..3).filter(|_| is_fraction)?.parse().ok()?;
        let date = NaiveDate::from_ymd_opt(year.try_into().ok()?, month, day)?;
        let time = date.and_hms_milli_opt(hour, minute, second, millis)?.and_utc();
        time.timestamp_millis().try_into().ok().map(Timestamp)
    }
}

/// Three numbers of digits only.
fn numbers(text: &str, separator: char) -> Option<[u32; 3]> {
    let number = |part: &str| {
        let is_number = (1..=4).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_digit());
        is_number.then(|| part.parse().ok()).flatten()
    };
    let numbers: Option<Vec<u32>> = text.split(separator).map(number).collect();
    numbers?.try_into().ok()
}

/// The date and time of a number of milliseconds since 1970. It saturates in the year 262142.
pub fn utc(millis: u64) -> DateTime<Utc> {
    let time = i64::try_from(millis).ok().and_then(DateTime::from_timestamp_millis);
    time.unwrap_or(DateTime::<Utc>::MAX_UTC)
}

impl fmt::Display for Timestamp {
    // Every notification has a time, so this avoids chrono's format strings, which allocate.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = utc(self.0).naive_utc();
        let (year, month, day) = (time.year(), time.month(), time.day());
        let (hour, minute, second) = (time.hour(), time.minute(), time.second());
        let millis = self.0 % 1000;
        write!(f, "{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{millis:03}Z")
    }
}

impl Serialize for Timestamp {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.serialize_newtype_struct(NAME, &(self.0 as f64 / 1000.0))
        } else if !CBOR_HAS_SECONDS.get() {
            Required::<u64, CBOR_TAG>(self.0).serialize(serializer)
        } else if self.0.is_multiple_of(1000) {
            // As a float this might be shortened to 32 bits, which clients would then round.
            Required::<u64, CBOR_TAG>(self.0 / 1000).serialize(serializer)
        } else {
            Required::<f64, CBOR_TAG>(self.0 as f64 / 1000.0).serialize(serializer)
        }
    }
}

/// The name under which a time asks for its form in CBOR.
pub(crate) const CBOR_TIME: &str = "CborTime";

impl Timestamp {
    /// Reads a time directly from ciborium's parser, which alone can read tags.
    pub(crate) fn from_cbor<'de, D: Deserializer<'de>>(parser: D) -> Result<Timestamp, D::Error> {
        if CBOR_HAS_SECONDS.get() {
            let Captured(_, crate::number::WireFloat(seconds)) = Captured::deserialize(parser)?;
            let invalid = || de::Error::invalid_value(de::Unexpected::Float(seconds), &"a time");
            return Timestamp::from_seconds(seconds).ok_or_else(invalid);
        }
        // AWS's own clients tag times. Others leave that out.
        let Captured(_, Millis(time)) = Captured::deserialize(parser)?;
        Ok(time)
    }
}

/// Takes ciborium's parser, or the milliseconds that [`crate::parsing`] has read from it.
struct CborTime;

impl<'de> Visitor<'de> for CborTime {
    type Value = Timestamp;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a time")
    }

    fn visit_u64<E: de::Error>(self, millis: u64) -> Result<Timestamp, E> {
        Ok(Timestamp(millis))
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, parser: D) -> Result<Timestamp, D::Error> {
        Timestamp::from_cbor(parser)
    }
}

impl<'de> Deserialize<'de> for Timestamp {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Timestamp, D::Error> {
        if !deserializer.is_human_readable() {
            return deserializer.deserialize_newtype_struct(CBOR_TIME, CborTime);
        }
        struct SecondsOrDate;
        impl Visitor<'_> for SecondsOrDate {
            type Value = Timestamp;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a time")
            }
            fn visit_u64<E: de::Error>(self, seconds: u64) -> Result<Timestamp, E> {
                self.visit_f64(seconds as f64)
            }
            fn visit_i64<E: de::Error>(self, seconds: i64) -> Result<Timestamp, E> {
                self.visit_f64(seconds as f64)
            }
            fn visit_f64<E: de::Error>(self, seconds: f64) -> Result<Timestamp, E> {
                let time = Timestamp::from_seconds(seconds);
                time.ok_or_else(|| E::invalid_value(de::Unexpected::Float(seconds), &self))
            }
            fn visit_str<E: de::Error>(self, text: &str) -> Result<Timestamp, E> {
                let time = Timestamp::parse(text);
                time.ok_or_else(|| E::invalid_value(de::Unexpected::Str(text), &self))
            }
        }
        deserializer.deserialize_any(SecondsOrDate)
    }
}

/// A time in CBOR: milliseconds, as a whole number or with a fraction.
struct Millis(Timestamp);

impl<'de> Deserialize<'de> for Millis {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Millis, D::Error> {
        struct Number;
        impl Visitor<'_> for Number {
            type Value = Millis;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("milliseconds since 1970")
            }
            fn visit_u64<E: de::Error>(self, millis: u64) -> Result<Millis, E> {
                Ok(Millis(Timestamp(millis)))
            }
            fn visit_i64<E: de::Error>(self, millis: i64) -> Result<Millis, E> {
                self.visit_u64(u64::try_from(millis).unwrap_or(0))
            }
            fn visit_f64<E: de::Error>(self, millis: f64) -> Result<Millis, E> {
                let time = Timestamp::from_seconds(millis / 1000.0).map(Millis);
                time.ok_or_else(|| E::invalid_value(de::Unexpected::Float(millis), &self))
            }
        }
        deserializer.deserialize_any(Number)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn from_cbor(bytes: &[u8]) -> Option<u64> {
        let time: Result<Timestamp, _> = ciborium::from_reader(bytes);
        time.ok().map(Timestamp::as_millis)
    }

    #[test]
    fn cbor_has_milliseconds_with_or_without_a_tag() {
        let whole = b"\x1b\x00\x00\x01\x9b\x76\xda\xa8\xfa";
        assert_eq!(from_cbor(whole), Some(1_767_225_600_250));
        assert_eq!(from_cbor(&[b"\xc1", &whole[..]].concat()), Some(1_767_225_600_250));
        // 1500.4 as a double, and 1500 as a half.
        let fraction = [&b"\xc1\xfb"[..], &1500.4_f64.to_be_bytes()].concat();
        assert_eq!(from_cbor(&fraction), Some(1500));
        assert_eq!(from_cbor(b"\xf9\x65\xdc"), Some(1500));
        // -1, and a time after the year 9999.
        assert_eq!(from_cbor(b"\x20"), Some(0));
        assert_eq!(from_cbor(b"\x1b\x01\0\0\0\0\0\0\0"), Some(1 << 56));
        for none in [&b"\xc1\x61x"[..], b"\xf6", b"\xfb\x7f\xf0\0\0\0\0\0\0", b"\xc1"] {
            assert_eq!(from_cbor(none), None, "{none:x?}");
        }
        let mut written = Vec::new();
        let time = Timestamp::from_millis(1_767_225_600_250).unwrap();
        ciborium::into_writer(&time, &mut written).unwrap();
        assert_eq!(written, [b"\xc1", &whole[..]].concat());
    }

    #[test]
    fn smithy_rpc_has_seconds() {
        let unit = CborSeconds::enter();
        let fraction = [&b"\xc1\xfb"[..], &1_767_225_600.25_f64.to_be_bytes()].concat();
        for (millis, bytes) in [(1_767_225_600_250, &fraction[..]), (2_000, b"\xc1\x02")] {
            assert_eq!(from_cbor(bytes), Some(millis));
            let mut written = Vec::new();
            ciborium::into_writer(&Timestamp(millis), &mut written).unwrap();
            assert_eq!(written, bytes);
        }
        drop(unit);
        assert_eq!(from_cbor(b"\xc1\x02"), Some(2));
    }

    #[test]
    fn dates_are_read_as_they_are_written() {
        for (millis, text) in [
            (0, "1970-01-01T00:00:00.000Z"),
            (951_782_400_000, "2000-02-29T00:00:00.000Z"),
            (1_767_225_599_999, "2025-12-31T23:59:59.999Z"),
            (4_107_542_400_000, "2100-03-01T00:00:00.000Z"),
            (MILLIS_MAX, "9999-12-31T23:59:59.999Z"),
        ] {
            let time = Timestamp::from_millis(millis).unwrap();
            assert_eq!(time.to_string(), text);
            assert_eq!(Timestamp::parse(text), Some(time));
        }
        let short = Timestamp::parse("2026-01-31T12:00:00Z");
        assert_eq!(short, Timestamp::parse("2026-01-31T12:00:00.0004Z"));
        assert_eq!(short.map(Timestamp::as_millis), Some(1_769_860_800_000));
        for text in [
            "2026-02-29T00:00:00Z",
            "2100-02-29T00:00:00Z",
            "1969-12-31T23:59:59Z",
            "2026-13-01T00:00:00Z",
            "2026-01-00T00:00:00Z",
            "2026-01-01T24:00:00Z",
            "2026-01-01T00:00:00.+1Z",
            "2026-01-01T00:00:00.é1Z",
            "2026-01-01",
            "TZ",
            "",
        ] {
            assert_eq!(Timestamp::parse(text), None, "{text}");
        }
    }
}
