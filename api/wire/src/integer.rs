//! Integers in requests.

use std::fmt;

use serde::de::{self, Deserialize, Deserializer, Unexpected, Visitor};

/// An integer. JSON may write it as `5.0`. An empty form value counts as absent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WireInteger(Option<i64>);

impl WireInteger {
    /// The number, or `None` if a form left it empty.
    #[inline]
    pub(crate) fn get(self) -> Option<i64> {
        self.0
    }
}

impl<'de> Deserialize<'de> for WireInteger {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<WireInteger, D::Error> {
        struct Whole;
        impl Visitor<'_> for Whole {
            type Value = WireInteger;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an integer")
            }
            fn visit_i64<E: de::Error>(self, number: i64) -> Result<WireInteger, E> {
                Ok(WireInteger(Some(number)))
            }
            fn visit_u64<E: de::Error>(self, number: u64) -> Result<WireInteger, E> {
                Ok(WireInteger(Some(i64::try_from(number).unwrap_or(i64::MAX))))
            }
            fn visit_f64<E: de::Error>(self, number: f64) -> Result<WireInteger, E> {
                if number.fract() == 0.0 {
                    // Overflow saturates to the largest integer, which no member accepts.
                    Ok(WireInteger(Some(number as i64)))
                } else {
                    Err(E::invalid_type(Unexpected::Float(number), &self))
                }
            }
            fn visit_unit<E: de::Error>(self) -> Result<WireInteger, E> {
                Ok(WireInteger(None))
            }
        }
        deserializer.deserialize_i64(Whole)
    }
}

/// Checks that an optional number is within bounds. The error is the offending number.
#[inline]
pub fn in_range(value: Option<WireInteger>, min: u32, max: u32) -> Result<Option<u32>, i64> {
    let Some(WireInteger(Some(number))) = value else {
        return Ok(None);
    };
    let fits = u32::try_from(number).ok().filter(|n| (min..=max).contains(n));
    fits.map(Some).ok_or(number)
}
