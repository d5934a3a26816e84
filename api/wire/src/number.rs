//! Floating-point numbers in requests.

use std::fmt;

use serde::de::{self, Deserialize, Deserializer, Unexpected, Visitor};

/// A floating-point number. JSON and CBOR may write an integer, and a form writes a string.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct WireFloat(pub f64);

impl<'de> Deserialize<'de> for WireFloat {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<WireFloat, D::Error> {
        struct Any;
        impl Visitor<'_> for Any {
            type Value = WireFloat;
            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a number")
            }
            fn visit_f64<E: de::Error>(self, number: f64) -> Result<WireFloat, E> {
                Ok(WireFloat(number))
            }
            fn visit_i64<E: de::Error>(self, number: i64) -> Result<WireFloat, E> {
                Ok(WireFloat(number as f64))
            }
            fn visit_u64<E: de::Error>(self, number: u64) -> Result<WireFloat, E> {
                Ok(WireFloat(number as f64))
            }
            fn visit_str<E: de::Error>(self, text: &str) -> Result<WireFloat, E> {
                let number = text.trim().parse().map(WireFloat);
                number.map_err(|_| E::invalid_value(Unexpected::Str(text), &self))
            }
        }
        deserializer.deserialize_any(Any)
    }
}
